package minibroker.replication;

import brokerfromscratch.testkit.random.From;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 3. */
public final class AcksAllCalls {
    public Optional<Errors> answer(@From(1) long requiredOffset, boolean isLeading, @From(0) long highWatermark,
            boolean hasEnoughReplicas) {
        return AcksAll.answer(requiredOffset, isLeading, highWatermark, hasEnoughReplicas);
    }
}
