package minibroker.transaction;

import brokerfromscratch.testkit.random.From;
import org.apache.kafka.common.protocol.Errors;

/** The random calls of step 2. */
public final class LateMarkerCalls {
    private final PartitionTransactions.Producer known;

    /** What the log has of the producer. Each number is -1 if there is none. */
    public LateMarkerCalls(@From(-1) short epoch, @From(-1) int coordinatorEpoch, @From(-1) long openSinceOffset) {
        known = new PartitionTransactions.Producer(7, epoch, epoch < 0 ? -1 : coordinatorEpoch, -1,
            epoch < 0 ? -1 : openSinceOffset, 0);
    }

    /** If both epochs of a marker are too old, each of the two errors is right. */
    public String markerError(@From(0) short epoch, @From(0) int coordinatorEpoch, boolean hasNextEpoch) {
        var error = known.markerError(epoch, coordinatorEpoch, hasNextEpoch);
        var isOld = epoch < known.epoch() || hasNextEpoch && known.isOpenIn(epoch);
        return isOld && coordinatorEpoch < known.coordinatorEpoch() && error != Errors.NONE ? "an error" : error.name();
    }
}
