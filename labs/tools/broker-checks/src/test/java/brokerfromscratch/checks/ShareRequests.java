package brokerfromscratch.checks;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestPartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData.AlterShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ShareFetchResponse;

/** Makes the requests of a share group about one partition. */
public record ShareRequests(String group, String topic, Uuid topicId, int partition) {
    /** The requests of share groups, including the two between brokers. */
    public static final List<ApiKeys> APIS = List.of(ApiKeys.SHARE_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_DESCRIBE,
            ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE, ApiKeys.READ_SHARE_GROUP_STATE, ApiKeys.WRITE_SHARE_GROUP_STATE,
            ApiKeys.DESCRIBE_SHARE_GROUP_OFFSETS, ApiKeys.ALTER_SHARE_GROUP_OFFSETS, ApiKeys.DELETE_SHARE_GROUP_OFFSETS);

    public ShareRequests(String group, String topic, Uuid topicId) {
        this(group, topic, topicId, 0);
    }

    public static AcknowledgementBatch batch(long first, long last, AcknowledgeType... types) {
        return new AcknowledgementBatch().setFirstOffset(first).setLastOffset(last)
                .setAcknowledgeTypes(Stream.of(types).map(type -> type.id).toList());
    }

    public ShareGroupHeartbeatRequestData heartbeat(String member, int epoch) {
        return new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId(member).setMemberEpoch(epoch)
                .setSubscribedTopicNames(epoch == 0 ? List.of(topic) : null);
    }

    /** Asks for exactly {@code records}, and waits for the first one. With 0, it only acknowledges. */
    public ShareFetchRequestData fetch(String member, int epoch, int records, List<AcknowledgementBatch> batches) {
        var wanted = new FetchTopic().setTopicId(topicId);
        wanted.partitions().add(new FetchPartition().setPartitionIndex(partition).setAcknowledgementBatches(batches));
        var request = new ShareFetchRequestData().setGroupId(group).setMemberId(member).setShareSessionEpoch(epoch)
                .setMaxRecords(records).setBatchSize(500).setShareAcquireMode((byte) 1)
                .setMaxWaitMs(records == 0 ? 0 : 20_000).setMaxBytes(records == 0 ? 0 : 1 << 20);
        request.topics().add(wanted);
        return request;
    }

    public ShareAcknowledgeRequestData acknowledge(String member, int epoch, List<AcknowledgementBatch> batches) {
        var done = new AcknowledgeTopic().setTopicId(topicId);
        done.partitions().add(new AcknowledgePartition().setPartitionIndex(partition).setAcknowledgementBatches(batches.stream()
                .map(each -> new ShareAcknowledgeRequestData.AcknowledgementBatch().setFirstOffset(each.firstOffset())
                        .setLastOffset(each.lastOffset()).setAcknowledgeTypes(each.acknowledgeTypes())).toList()));
        var request = new ShareAcknowledgeRequestData().setGroupId(group).setMemberId(member).setShareSessionEpoch(epoch);
        request.topics().add(done);
        return request;
    }

    public AlterShareGroupOffsetsRequestData reset(long startOffset) {
        var request = new AlterShareGroupOffsetsRequestData().setGroupId(group);
        request.topics().add(new AlterShareGroupOffsetsRequestTopic().setTopicName(topic).setPartitions(List.of(
                new AlterShareGroupOffsetsRequestPartition().setPartitionIndex(partition).setStartOffset(startOffset))));
        return request;
    }

    public DescribeShareGroupOffsetsRequestData describeOffsets() {
        return new DescribeShareGroupOffsetsRequestData()
                .setGroups(List.of(new DescribeShareGroupOffsetsRequestGroup().setGroupId(group).setTopics(null)));
    }

    public DeleteShareGroupOffsetsRequestData deleteOffsets() {
        return new DeleteShareGroupOffsetsRequestData().setGroupId(group)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName(topic)));
    }

    /** With the leader epoch -1, it only looks. */
    public ReadShareGroupStateRequestData readState(int leaderEpoch) {
        return new ReadShareGroupStateRequestData().setGroupId(group).setTopics(List.of(new ReadStateData().setTopicId(topicId)
                .setPartitions(List.of(new ReadShareGroupStateRequestData.PartitionData().setPartition(partition)
                        .setLeaderEpoch(leaderEpoch)))));
    }

    /** Returns each acquired record of a response as its offset, an "x", and its delivery count. */
    public static List<String> acquired(AbstractResponse response) {
        return ((ShareFetchResponse) response).data().responses().stream().flatMap(each -> each.partitions().stream())
                .flatMap(partition -> partition.acquiredRecords().stream())
                .flatMap(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset())
                        .mapToObj(offset -> offset + "x" + range.deliveryCount())).toList();
    }
}
