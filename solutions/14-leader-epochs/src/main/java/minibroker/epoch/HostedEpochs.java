package minibroker.epoch;

import org.apache.kafka.common.TopicIdPartition;

/**
 * Gives higher layers the leader epochs of the logs on this broker. They cannot call {@link EpochComparison#of}, because a
 * learner's copy of that class may replace ours, and there the method is package-private.
 */
public final class HostedEpochs {
    private HostedEpochs() {}

    /** Returns the epochs in the log of a partition that this broker hosts. */
    public static LeaderEpochs of(EpochComparison comparison, TopicIdPartition partition) {
        return comparison.of(partition);
    }
}
