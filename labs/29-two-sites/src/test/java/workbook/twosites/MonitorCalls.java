package workbook.twosites;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;

/** The random calls of step 3, for the containers c0 and c1. */
public final class MonitorCalls {
    private final Monitor monitor = new Monitor();
    private final long firstNumber;

    public MonitorCalls(@From(0) long firstNumber) {
        this.firstNumber = firstNumber;
    }

    public boolean add(@UpTo(1) int container, @UpTo(300) int afterFirstNumber) {
        return monitor.add(new Reading("c" + container, firstNumber + afterFirstNumber, -18));
    }

    public String countAndLatest(@UpTo(1) int container) {
        return monitor.count("c" + container) + ", " + monitor.latest("c" + container);
    }
}
