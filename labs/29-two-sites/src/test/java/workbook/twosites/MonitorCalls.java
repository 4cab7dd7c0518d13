package workbook.twosites;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;

/** The random calls of step 3, for two containers whose names have the same hash code. */
public final class MonitorCalls {
    private final Monitor monitor = new Monitor();
    private final long firstNumber;

    public MonitorCalls(@From(0) long firstNumber) {
        this.firstNumber = firstNumber;
    }

    public boolean add(@OneOf({"Aa", "BB"}) String container, @UpTo(300) int afterFirstNumber) {
        return monitor.add(new Reading(new String(container), firstNumber + afterFirstNumber, afterFirstNumber % 7 - 20));
    }

    public String countAndLatest(@OneOf({"Aa", "BB"}) String container) {
        return monitor.count(container) + ", " + monitor.latest(container);
    }
}
