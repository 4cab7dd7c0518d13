package minibroker.reconciliation;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 2. A set of partitions is a text for {@link Examples#of}, and null stands for no report. */
public final class HeartbeatFencingCalls {
    /** Both epochs count from the previous one. */
    public Errors error(@From(1) @UpTo(1_000_000) int previousEpoch, @From(1) @UpTo(3) int currentEpoch,
            @From(-1) @UpTo(4) int heartbeatEpoch, @OneOf({"0", "", "01"}) String assigned, @OneOf({"", "2"}) String revoking,
            @OneOf({"null", "", "0", "01", "2", "02", "a"}) String report) {
        var current = new Assignment(previousEpoch + currentEpoch, Examples.of(assigned), Examples.of(revoking));
        return HeartbeatFencing.error(current, previousEpoch, Math.max(1, previousEpoch + heartbeatEpoch),
            Optional.ofNullable(report).map(Examples::of));
    }
}
