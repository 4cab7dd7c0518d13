package minibroker.replication;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.requests.FetchMetadata;

/**
 * The follower's side of a fetch session (KIP-227): remembers which positions the leader knows, and sends only the changes.
 *
 * <pre>
 *   Fetch, epoch 0: all 1,000 partitions ──▶        ◀── session 7
 *   Fetch, session 7, epoch 1: nothing ────▶        ◀── readings-3 has a record
 *   Fetch, session 7, epoch 2: readings-3 from its new end ──▶
 * </pre>
 *
 * <p>If the leader offers no session, an object of this class lasts for one request. Kafka: {@code FetchSessionHandler}.
 *
 * @param <T> what the caller wants back with a partition's answer
 */
final class FollowerSession<T> {
    /** Up to this many partitions are cheap enough to name in each request, which is then easier to read in a trace. */
    private static final int FEW_PARTITIONS = 16;

    private record Sent<T>(T owner, FetchPartition position) {}

    private final Map<TopicIdPartition, Sent<T>> sent = new LinkedHashMap<>();
    private final long endMs;
    private List<FetchTopic> changed = new ArrayList<>();
    private List<ForgottenTopic> forgotten = new ArrayList<>();
    private int id = FetchMetadata.INVALID_SESSION_ID;         // also while a response is missing
    private int epoch = FetchMetadata.INITIAL_EPOCH;

    FollowerSession(long endMs) {
        this.endMs = endMs;
    }

    /** Returns true if the leader has confirmed the last request, and the session's time is not over. */
    boolean canContinue(long nowMs) {
        return id != FetchMetadata.INVALID_SESSION_ID && nowMs < endMs;
    }

    boolean isEmpty() {
        return sent.isEmpty();
    }

    /** Adds a position to the next request, unless the leader knows it. */
    void put(TopicIdPartition partition, T owner, FetchPartition position) {
        var before = sent.put(key(partition.topicId(), partition.partition()), new Sent<>(owner, position));
        if (before == null || before.owner() != owner || !before.position().equals(position)) {
            if (changed.isEmpty() || !changed.get(changed.size() - 1).topicId().equals(partition.topicId())) {
                changed.add(new FetchTopic().setTopicId(partition.topicId()));
            }
            changed.get(changed.size() - 1).partitions().add(position);
        }
    }

    /** Tells the leader with the next request to send no more of this partition. */
    void remove(TopicIdPartition partition) {
        if (sent.remove(key(partition.topicId(), partition.partition())) != null) {
            forgotten.add(new ForgottenTopic().setTopicId(partition.topicId()).setPartitions(List.of(partition.partition())));
        }
    }

    /** Moves the changes since the last request into {@code request}. */
    void drainTo(FetchRequestData request) {
        request.setTopics(changed).setForgottenTopicsData(forgotten);
        if (epoch != FetchMetadata.INITIAL_EPOCH || sent.size() > FEW_PARTITIONS) {
            request.setSessionId(id).setSessionEpoch(epoch++);
        }
        changed = new ArrayList<>();
        forgotten = new ArrayList<>();
        id = FetchMetadata.INVALID_SESSION_ID;
    }

    void confirmed(int sessionId) {
        id = sessionId;
    }

    /** Returns the owner of the position that an answer refers to; null if the partition is not in the session. */
    T ownerOf(Uuid topicId, int partition) {
        var found = sent.get(key(topicId, partition));
        return found == null ? null : found.owner();
    }

    /** Responses do not contain the names of topics. */
    private static TopicIdPartition key(Uuid topicId, int partition) {
        return new TopicIdPartition(topicId, partition, "");
    }
}
