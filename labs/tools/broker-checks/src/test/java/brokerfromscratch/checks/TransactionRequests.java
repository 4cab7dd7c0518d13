package brokerfromscratch.checks;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AddPartitionsToTxnRequest;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.common.requests.TransactionResult;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest;
import org.apache.kafka.common.requests.WriteTxnMarkersRequest.TxnMarkerEntry;

/** Builds the requests of a transactional producer with this id and epoch. Its group has the name of its transactional id. */
public record TransactionRequests(String name, long id, short epoch) {
    /** Returns a producer that has not started yet. */
    public static TransactionRequests of(String name) {
        return new TransactionRequests(name, -1, (short) -1);
    }

    /** Returns the producer with the id and the epoch of a successful response, if that has them. */
    public TransactionRequests after(AbstractResponse response) {
        if (response.data() instanceof InitProducerIdResponseData data) {
            return new TransactionRequests(name, data.producerId(), data.producerEpoch());
        }
        return response.data() instanceof EndTxnResponseData data && data.producerId() >= 0
                ? new TransactionRequests(name, data.producerId(), data.producerEpoch()) : this;
    }

    /** Returns the error of a response about one partition or transaction. */
    public static Errors errorOf(AbstractResponse response) {
        return response.errorCounts().keySet().stream().max(Comparator.comparing(error -> error != Errors.NONE))
                .orElse(Errors.NONE);
    }

    public ApiMessage find(CoordinatorType type) {
        return new FindCoordinatorRequestData().setKey(name).setKeyType(type.id());
    }

    public ApiMessage init(int timeoutMs) {
        return new InitProducerIdRequestData().setTransactionalId(name).setTransactionTimeoutMs(timeoutMs)
                .setProducerId(id).setProducerEpoch(epoch);
    }

    public ApiMessage add(TopicPartition partition, int version) {
        var request = AddPartitionsToTxnRequest.Builder.forClient(name, id, epoch, List.of(partition)).build();
        return version < 4 ? request.data() : request.normalizeRequest().data();
    }

    public ApiMessage produce(TopicPartition partition, int sequence, String value) {
        var records = MemoryRecords.withTransactionalRecords(Compression.NONE, id, epoch, sequence,
                new SimpleRecord(value.getBytes(StandardCharsets.UTF_8)));
        var data = new ProduceRequestData().setTransactionalId(name).setAcks((short) -1).setTimeoutMs(3_000);
        data.topicData().add(new TopicProduceData().setName(partition.topic())
                .setPartitionData(List.of(new PartitionProduceData().setIndex(partition.partition()).setRecords(records))));
        return data;
    }

    public ApiMessage addOffsets() {
        return new AddOffsetsToTxnRequestData().setTransactionalId(name).setProducerId(id).setProducerEpoch(epoch)
                .setGroupId(name);
    }

    public ApiMessage commitOffset(TopicPartition partition, Uuid topicId, long offset) {
        var topic = new TxnOffsetCommitRequestTopic().setName(partition.topic()).setTopicId(topicId).setPartitions(List.of(
                new TxnOffsetCommitRequestPartition().setPartitionIndex(partition.partition()).setCommittedOffset(offset)));
        return new TxnOffsetCommitRequestData().setTransactionalId(name).setProducerId(id).setProducerEpoch(epoch)
                .setGroupId(name).setTopics(List.of(topic));
    }

    /** Returns an OffsetFetch request up to version 7 that accepts only a stable offset. */
    public ApiMessage fetchOffset(TopicPartition partition) {
        return new OffsetFetchRequestData().setGroupId(name).setRequireStable(true).setTopics(List.of(
                new OffsetFetchRequestTopic().setName(partition.topic()).setPartitionIndexes(List.of(partition.partition()))));
    }

    public ApiMessage end(boolean commit) {
        return new EndTxnRequestData().setTransactionalId(name).setProducerId(id).setProducerEpoch(epoch).setCommitted(commit);
    }

    public ApiMessage abortMarker(TopicPartition partition, int coordinatorEpoch, int transactionVersion) {
        return new WriteTxnMarkersRequest.Builder(List.of(new TxnMarkerEntry(id, epoch, coordinatorEpoch, TransactionResult.ABORT,
                List.of(partition), (short) transactionVersion))).build().data();
    }
}
