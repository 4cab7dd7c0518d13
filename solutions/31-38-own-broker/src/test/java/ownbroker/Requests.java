package ownbroker;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;

/** Makes requests for the topic "readings", which has one partition, and for the group "alarms". */
final class Requests {
    /** A timeout that never ends during a test. */
    static final int HOUR_MS = 3_600_000;

    private Requests() {}

    /** Returns the request as the broker parses it, in the highest version that the broker serves. */
    static Request received(ApiMessage data) {
        var api = ApiKeys.forId(data.apiKey());
        var version = PrivateFields.<Map<ApiKeys, Integer>>read(new Versions(), "HIGHEST").get(api).shortValue();
        var header = new RequestHeader(api, version, "test", 1);
        return Request.parse(Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), data, version)));
    }

    static AbstractResponse ask(Broker broker, ApiMessage data) {
        var request = received(data);
        return AbstractResponse.parseResponse(ByteBuffer.wrap(broker.answer(request.bytes())), request.header());
    }

    static CreateTopicsRequestData createTopic() {
        var data = new CreateTopicsRequestData();
        data.topics().add(new CreatableTopic().setName("readings").setNumPartitions(1));
        return data;
    }

    static DeleteTopicsRequestData deleteTopic(String name) {
        return new DeleteTopicsRequestData().setTopicNames(List.of(name));
    }

    /** Returns a batch of two records. */
    static MemoryRecords batch(long producerId, int epoch, int sequence) {
        return MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, (short) epoch, sequence,
            new SimpleRecord(new byte[1]), new SimpleRecord(new byte[1]));
    }

    /** Returns a request with two records, always from the same producer. */
    static ProduceRequestData produce(int sequence) {
        var data = new ProduceRequestData().setAcks((short) -1);
        data.topicData().add(new TopicProduceData().setName("readings")
            .setPartitionData(List.of(new PartitionProduceData().setRecords(batch(7, 0, sequence)))));
        return data;
    }

    static FetchRequestData fetch() {
        var partition = new FetchPartition().setPartitionMaxBytes(1_000);
        return new FetchRequestData().setTopics(List.of(new FetchTopic().setTopic("readings").setPartitions(List.of(partition))));
    }

    static OffsetCommitRequestData commit(int partition, long offset) {
        var topic = new OffsetCommitRequestTopic().setName("readings");
        topic.partitions().add(new OffsetCommitRequestPartition().setPartitionIndex(partition).setCommittedOffset(offset));
        return new OffsetCommitRequestData().setGroupId("alarms").setTopics(List.of(topic));
    }

    static JoinGroupRequestData join(String memberId, String protocol) {
        var data = new JoinGroupRequestData().setGroupId("alarms").setMemberId(memberId);
        data.protocols().add(new JoinGroupRequestProtocol().setName(protocol));
        return data.setSessionTimeoutMs(HOUR_MS).setRebalanceTimeoutMs(HOUR_MS);
    }
}
