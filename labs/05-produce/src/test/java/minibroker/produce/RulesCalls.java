package minibroker.produce;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;

/** The random calls of step 3. Each one changes some fields of a header that is valid. */
public final class RulesCalls {
    public String offsets(long baseOffset, int recordCount, int lastOffsetDelta) {
        return verdict(RulesCheck.header(baseOffset, recordCount, lastOffsetDelta, 0, -1, -1, -1));
    }

    /** The last offset delta fits the number of records, unless {@code more} is added to it. */
    public String records(@From(-1) @UpTo(2) long baseOffset, int recordCount, @From(-1) @UpTo(2) int more) {
        return verdict(RulesCheck.header(baseOffset, recordCount, recordCount - 1 + more, 0, -1, -1, -1));
    }

    public String producer(@From(-1) long producerId, short epoch, int sequence, boolean isTransactional, boolean isControl) {
        var attributes = (isControl ? BatchFormat.CONTROL_BIT : 0)
            | (isTransactional && producerId >= 0 ? BatchFormat.TRANSACTIONAL_BIT : 0);
        return verdict(RulesCheck.header(0, 1, 0, attributes, producerId, epoch, sequence));
    }

    private static String verdict(BatchHeader header) {
        return ClientRules.headerProblem(header).isPresent() ? "rejected" : "accepted";
    }
}
