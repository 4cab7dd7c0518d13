package minibroker.topics;

import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.EligibleReplicas;
import minibroker.wire.ApiContext;
import minibroker.wire.ApiHandler;
import minibroker.wire.Responder;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponseTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Handles DescribeTopicPartitions (KIP-966), which {@code Admin} prefers to Metadata. It has the same facts, but in pages: topics
 * are sorted by name, and a response that is full has a cursor with which the next request continues. It never creates a topic.
 */
public final class DescribeTopicPartitionsHandler implements ApiHandler {
    /** Kafka's default for {@code max.request.partition.size.limit}. */
    private static final int MAX_PARTITIONS = 2_000;

    private final ClusterMetadata metadata;
    private final Set<TopicIdPartition> offline;

    /** @param offline partitions that are offline on this broker because of a disk error; the set may change later */
    public DescribeTopicPartitionsHandler(ClusterMetadata metadata, Set<TopicIdPartition> offline) {
        this.metadata = metadata;
        this.offline = offline;
    }

    @Override
    public void handle(ApiContext context, AbstractRequest body, Responder reply) {
        var request = ((DescribeTopicPartitionsRequest) body).data();
        var cursor = request.cursor();
        var all = request.topics().isEmpty();
        var names = new TreeSet<>(all ? metadata.image().topics().keySet()
                : request.topics().stream().map(DescribeTopicPartitionsRequestData.TopicRequest::name).toList());
        if (cursor != null && (cursor.partitionIndex() < 0 || !all && !names.contains(cursor.topicName()))) {
            reply.reply(body.getErrorResponse(0, Errors.INVALID_REQUEST.exception()));
            return;
        }
        var from = cursor == null ? new Cursor() : cursorAt(cursor.topicName(), cursor.partitionIndex());
        var allowed = names.tailSet(from.topicName(), true);
        var forbidden = allowed.stream().filter(name -> !context.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name))
                .toList();
        forbidden.forEach(allowed::remove);
        var page = page(context, allowed, from, Math.max(1, Math.min(request.responsePartitionLimit(), MAX_PARTITIONS)));
        if (!all) {                                             // a client must not learn that the other topics exist
            forbidden.forEach(name -> page.topics().add(failed(name, Errors.TOPIC_AUTHORIZATION_FAILED)));
        }
        reply.reply(new DescribeTopicPartitionsResponse(page));
    }

    private DescribeTopicPartitionsResponseData page(ApiContext context, NavigableSet<String> names, Cursor from, int limit) {
        var view = new ClusterView(metadata.image(), context, metadata.nodeId(), offline, ApiKeys.METADATA.latestVersion());
        var page = new DescribeTopicPartitionsResponseData();
        var room = limit;
        for (var name : names) {
            if (room == 0) {
                return page.setNextCursor(cursorAt(name, 0));
            }
            var first = name.equals(from.topicName()) ? from.partitionIndex() : 0;
            var count = metadata.image().topic(name).map(known -> known.partitions().size()).orElse(0);
            var topic = count == 0 ? missing(name) : existing(view, name, first, room);
            page.topics().add(topic.setIsInternal(Topic.isInternal(name))
                    .setTopicAuthorizedOperations(AuthorizedOperations.onTopic(context, name)));
            if (count - first > room) {
                return page.setNextCursor(cursorAt(name, first + room));
            }
            room -= topic.partitions().size();
        }
        return page;
    }

    private DescribeTopicPartitionsResponseTopic existing(ClusterView view, String name, int first, int limit) {
        var topic = view.topic(name);
        return new DescribeTopicPartitionsResponseTopic().setName(name).setTopicId(topic.topicId()).setPartitions(
                topic.partitions().stream().skip(first).limit(limit).map(each -> partition(name, each)).toList());
    }

    /** A partition without a leader is no error here. */
    private DescribeTopicPartitionsResponsePartition partition(String topic, MetadataResponsePartition known) {
        var state = metadata.image().topic(topic).orElseThrow().partitions().get(known.partitionIndex());
        var candidates = EligibleReplicas.in(metadata.image()).of(state).candidates();
        return new DescribeTopicPartitionsResponsePartition()
                .setPartitionIndex(known.partitionIndex())
                .setLeaderId(known.leaderId())
                .setLeaderEpoch(known.leaderEpoch())
                .setReplicaNodes(known.replicaNodes())
                .setIsrNodes(known.isrNodes())
                .setOfflineReplicas(known.offlineReplicas())
                .setEligibleLeaderReplicas(candidates.eligible())
                .setLastKnownElr(candidates.lastKnown());
    }

    private static DescribeTopicPartitionsResponseTopic missing(String name) {
        return failed(name, Topic.isValid(name) ? Errors.UNKNOWN_TOPIC_OR_PARTITION : Errors.INVALID_TOPIC_EXCEPTION);
    }

    private static DescribeTopicPartitionsResponseTopic failed(String name, Errors error) {
        return new DescribeTopicPartitionsResponseTopic().setName(name).setErrorCode(error.code());
    }

    private static Cursor cursorAt(String topic, int partition) {
        return new Cursor().setTopicName(topic).setPartitionIndex(partition);
    }
}
