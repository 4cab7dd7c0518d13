package brokerfromscratch.console;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Chooses which broker's metadata to believe, so that the page never goes back in time. A broker that was paused or cut off still
 * answers with what it knew then. Not thread-safe.
 */
final class NewestMetadata {

    /** @param sinceMs since when its broker has answered all requests */
    record Answer(MetadataResponse metadata, long sinceMs) {}

    private Map<TopicIdPartition, Integer> leaderEpochs = Map.of();
    private long acceptedMs = Long.MAX_VALUE;

    /**
     * Returns the answer to believe, or empty if all may be older than the last one.
     *
     * @param hasMajority true if most brokers answer, so that one that returns catches up
     */
    Optional<MetadataResponse> choose(List<Answer> answers, boolean hasMajority, long nowMs) {
        var chosen = answers.stream().filter(answer -> isRecent(answer, hasMajority))
            .min(Comparator.comparing((Answer answer) -> !has(answer, 1)).thenComparingLong(Answer::sinceMs))
            .map(Answer::metadata);
        chosen.ifPresent(metadata -> {
            leaderEpochs = leaderEpochsIn(metadata);
            acceptedMs = nowMs;
        });
        return chosen;
    }

    /** The same epochs prove nothing, because topics and in-sync replicas change without them. */
    private boolean isRecent(Answer answer, boolean hasMajority) {
        if (has(answer, -1)) {
            return false;
        }
        var wasAway = answer.sinceMs() > acceptedMs;
        return !wasAway || hasMajority || has(answer, 1);
    }

    /** Returns true if a partition has a lower (-1) or a higher (1) leader epoch than it had in the last accepted answer. */
    private boolean has(Answer answer, int sign) {
        return leaderEpochsIn(answer.metadata()).entrySet().stream().anyMatch(each ->
            Integer.signum(each.getValue() - leaderEpochs.getOrDefault(each.getKey(), each.getValue())) == sign);
    }

    /** A topic that is created again has a new id, so its epochs may begin at 0. */
    private static Map<TopicIdPartition, Integer> leaderEpochsIn(MetadataResponse metadata) {
        var epochs = new HashMap<TopicIdPartition, Integer>();
        for (var topic : metadata.data().topics()) {
            topic.partitions().stream().filter(each -> each.leaderEpoch() >= 0).forEach(each ->
                epochs.put(new TopicIdPartition(topic.topicId(), each.partitionIndex(), topic.name()), each.leaderEpoch()));
        }
        return epochs;
    }
}
