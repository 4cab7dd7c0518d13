package brokerfromscratch.testkit.replication;

import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import minibroker.metadata.PartitionListener;
import minibroker.produce.Partitions;
import minibroker.simulator.Trace;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Notes what the leader's {@code InSyncReplicas} returns and learns, in the column of its broker. The high watermark is noted when
 * it has moved.
 */
final class DecisionNotes implements PartitionListener {
    private final Trace trace;
    private final String broker;
    private boolean isLeading;
    private long highWatermark;

    DecisionNotes(Trace trace, String broker, Partitions partitions) {
        this.trace = trace;
        this.broker = broker;
        partitions.onOffsetsMoved(partition -> partitions.find(partition)
                .ifPresent(hosted -> moved(hosted.log().offsets().highWatermark())));
    }

    /** Notes a proposal that {@code broker} sends to the controller. */
    static void proposed(Trace trace, String broker, Collection<Integer> isr) {
        trace.note(broker, "propose → " + set(isr));
    }

    private static String set(Collection<Integer> replicas) {
        return new TreeSet<>(replicas).stream().map(String::valueOf).collect(Collectors.joining(", ", "{", "}"));
    }

    private void moved(long now) {
        if (isLeading && now != highWatermark) {
            trace.note(broker, "highWatermark → " + now);
        }
        highWatermark = now;
    }

    @Override
    public void inSyncReplicasChanged(TopicIdPartition partition, List<Integer> isr) {
        trace.note(broker, "changed(" + set(isr) + ")");
    }

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        isLeading = true;
    }

    @Override
    public void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        isLeading = false;
    }

    @Override
    public void gone(TopicIdPartition partition) {
        isLeading = false;
    }
}
