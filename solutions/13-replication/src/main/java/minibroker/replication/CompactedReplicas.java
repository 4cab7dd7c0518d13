package minibroker.replication;

import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import minibroker.fetch.FetchAnnotator;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FetchRole;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.PartitionListener;
import minibroker.wire.ApiHandler;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Finds out how far the other replicas of a partition are compacted. Compaction keeps tombstones and markers until all of them
 * have passed them, so that no replica can miss one. Kafka does not wait, and its replicas can differ for ever.
 *
 * <pre>
 *   follower 2 ── Fetch: I am compacted up to 300 ──▶ leader, compacted up to 400 ◀── Fetch: 200 ── follower 3
 *              ◀──────── the others: at least 200 ───                             ── at least 300 ──▶
 * </pre>
 *
 * <p>The offset is a tagged field of our own, an int64. It is left out if it is 0, as for most logs. Nothing is stored: a
 * replica that has not reported in this leader epoch counts as not compacted at all. Loop thread only.
 */
public final class CompactedReplicas implements PartitionListener, FetchAnnotator {
    private static final int TAG = 10_000;                     // Kafka numbers its own tags from 0

    private final ClusterMetadata metadata;
    private final ToLongFunction<TopicIdPartition> own;
    private final Map<TopicIdPartition, Map<Integer, Long>> ofFollowers = new LinkedHashMap<>();    // where this broker leads
    private final Map<TopicIdPartition, Long> fromLeader = new LinkedHashMap<>();                   // where it follows

    /** @param own returns how far this broker has compacted a log, or 0 */
    public CompactedReplicas(ClusterMetadata metadata, ToLongFunction<TopicIdPartition> own) {
        this.metadata = metadata;
        this.own = own;
    }

    /** Returns the offset up to which all other replicas are compacted, or {@code Long.MAX_VALUE} if there are none. */
    public long othersUpTo(TopicIdPartition partition) {
        return metadata.image().partition(partition).filter(state -> state.leader() == metadata.nodeId())
                .map(state -> allExcept(metadata.nodeId(), partition, state))
                .orElseGet(() -> fromLeader.getOrDefault(partition, 0L));
    }

    private long allExcept(int asker, TopicIdPartition partition, PartitionRecord state) {
        var reports = ofFollowers.getOrDefault(partition, Map.of());
        return state.replicas().stream().filter(replica -> replica != asker)
                .mapToLong(replica -> replica == state.leader() ? own.applyAsLong(partition) : reports.getOrDefault(replica, 0L))
                .min().orElse(Long.MAX_VALUE);
    }

    // ---- as a follower ----

    void addTo(FetchPartition request, TopicIdPartition partition) {
        write(own.applyAsLong(partition), request);
    }

    void answered(TopicIdPartition partition, PartitionData answer) {
        var offset = read(answer);
        if (offset > 0) {
            fromLeader.put(partition, offset);
        } else {
            fromLeader.remove(partition);
        }
    }

    // ---- as the leader ----

    /** Returns a handler that notes what followers report, and then passes each request on to {@code fetch}. */
    public ApiHandler before(ApiHandler fetch) {
        return (context, body, reply) -> {
            var request = (FetchRequest) body;
            if (request.isFromFollower()
                    && context.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, Resource.CLUSTER_NAME)) {
                request.data().topics().forEach(topic -> topic.partitions().forEach(asked -> {
                    if (read(asked) > 0 || !ofFollowers.isEmpty()) {
                        metadata.image().partition(topic.topicId(), asked.partition())
                                .ifPresent(partition -> reported(request.replicaId(), partition, asked));
                    }
                }));
            }
            fetch.handle(context, body, reply);
        };
    }

    /** A report can be lower than the one before: the follower may have a new disk, and copy old values again. */
    private void reported(int follower, TopicIdPartition partition, FetchPartition asked) {
        var offset = read(asked);
        if (offset == 0 && !ofFollowers.containsKey(partition)) {
            return;
        }
        var state = metadata.image().partition(partition).orElseThrow();
        if (state.leader() == metadata.nodeId() && state.leaderEpoch() == asked.currentLeaderEpoch()
                && state.replicas().contains(follower)) {
            ofFollowers.computeIfAbsent(partition, first -> new TreeMap<>()).put(follower, offset);
        }
    }

    @Override
    public void annotate(FetchRequestView request, PartitionData answer) {
        var partition = request.partition();
        if (request.role() == FetchRole.FOLLOWER && ofFollowers.containsKey(partition)) {
            write(allExcept(request.replicaId(), partition, metadata.image().partition(partition).orElseThrow()), answer);
        }
    }

    // ---- each leader epoch begins without reports ----

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        gone(partition);
    }

    @Override
    public void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        gone(partition);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        ofFollowers.remove(partition);
        fromLeader.remove(partition);
    }

    // ---- the tagged field ----

    private static void write(long offset, Message message) {
        if (offset > 0) {
            message.unknownTaggedFields().add(new RawTaggedField(TAG, ByteBuffer.allocate(Long.BYTES).putLong(offset).array()));
        }
    }

    private static long read(Message message) {
        for (var field : message.unknownTaggedFields()) {
            if (field.tag() == TAG && field.size() == Long.BYTES) {
                return ByteBuffer.wrap(field.data()).getLong();
            }
        }
        return 0;
    }
}
