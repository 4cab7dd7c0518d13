package brokerfromscratch.testkit.trial;

import static brokerfromscratch.testkit.trial.ClientSettings.DEAD_LETTERS;
import static brokerfromscratch.testkit.trial.ClientSettings.READINGS;
import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.testkit.faults.Call;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;

/** Fills a trial's ledger from the requests and their responses. Thread-safe. */
final class Bookkeeper {
    private final Ledger ledger;
    private final boolean isOfFix;
    private final Map<Uuid, String> topics = new HashMap<>();
    private final Map<String, Transaction> transactions = new HashMap<>();          // the open ones, by transactional id

    /** The entries that wait for the end of a transaction. Its records are entered before its offsets. */
    private record Transaction(List<Runnable> records, List<Runnable> offsets) {}

    /** @param isOfFix true if all other clients are the monitor's. A learner's test may have clients of its own */
    Bookkeeper(Ledger ledger, boolean isOfFix) {
        this.ledger = ledger;
        this.isOfFix = isOfFix;
    }

    synchronized void enter(Call call, AbstractResponse response) {
        var isSuccess = response.errorCounts().keySet().equals(Set.of(Errors.NONE));
        switch (call.request().data()) {
            case ProduceRequestData produce -> produced(call, produce, (ProduceResponseData) response.data());
            case OffsetCommitRequestData commit when isSuccess && (isOfFix || commit.groupId().equals(ClientSettings.GROUP)) ->
                commit.topics().forEach(topic -> topic.partitions().forEach(each ->
                    committed(nameOf(topic.name(), topic.topicId()), each.partitionIndex(), each.committedOffset())));
            case TxnOffsetCommitRequestData commit when isSuccess && isOfFix ->
                transaction(commit.transactionalId()).offsets().add(() -> commit.topics().forEach(topic -> topic.partitions()
                    .forEach(each -> committed(nameOf(topic.name(), topic.topicId()), each.partitionIndex(),
                        each.committedOffset()))));
            case EndTxnRequestData end when isSuccess -> ended(transactions.remove(end.transactionalId()), end.committed());
            default -> {
                if (response.data() instanceof MetadataResponseData metadata) {
                    metadata.topics().forEach(topic -> topics.put(topic.topicId(), String.valueOf(topic.name())));
                }
            }
        }
    }

    /** Newer requests name a topic by its id, which the client has from a Metadata response. */
    private String nameOf(String nameOrEmpty, Uuid id) {
        return nameOrEmpty == null || nameOrEmpty.isEmpty() ? topics.getOrDefault(id, id.toString()) : nameOrEmpty;
    }

    private Transaction transaction(String id) {
        return transactions.computeIfAbsent(id, _ -> new Transaction(new ArrayList<>(), new ArrayList<>()));
    }

    private static void ended(Transaction transactionOrNull, boolean isCommitted) {
        if (transactionOrNull != null && isCommitted) {
            transactionOrNull.records().forEach(Runnable::run);
            transactionOrNull.offsets().forEach(Runnable::run);
        }
    }

    /** Spring's retry topics come with a listener for the dead letters, whose commits don't matter. */
    private void committed(String topic, int partition, long offset) {
        if (!topic.equals(DEAD_LETTERS)) {
            ledger.committed(new TopicPartition(topic, partition), offset);
        }
    }

    private void produced(Call call, ProduceRequestData request, ProduceResponseData response) {
        var isOfMonitor = isOfFix && !TrialTopics.CLIENT_ID.equals(call.header().clientId());
        for (var topic : request.topicData()) {
            for (var data : topic.partitionData()) {
                var partition = new TopicPartition(nameOf(topic.name(), topic.topicId()), data.index());
                response.responses().stream().filter(each -> each.topicId().equals(topic.topicId()))
                    .flatMap(each -> each.partitionResponses().stream()).filter(each -> each.index() == data.index())
                    .forEach(result -> produced(partition, (MemoryRecords) data.records(), result, request.transactionalId(),
                        isOfMonitor || partition.topic().equals(DEAD_LETTERS)));
            }
        }
    }

    private void produced(TopicPartition partition, MemoryRecords records, PartitionProduceResponse result,
            String transactionOrNull, boolean isOfMonitor) {
        var next = result.baseOffset();
        for (var record : records.records()) {
            var reading = text(record.key()) + "=" + text(record.value());
            var offset = next++;
            if (result.errorCode() != Errors.NONE.code()) {
                if (isOfMonitor) {
                    ledger.refused(reading);
                }
            } else if (transactionOrNull == null) {
                stored(partition, offset, reading, isOfMonitor);
            } else {
                transaction(transactionOrNull).records().add(() -> stored(partition, offset, reading, isOfMonitor));
            }
        }
    }

    private void stored(TopicPartition partition, long offset, String reading, boolean isOfMonitor) {
        if (partition.topic().equals(DEAD_LETTERS)) {
            ledger.deadLetter(reading);
        } else if (isOfMonitor) {
            ledger.forwarded(partition, offset, reading);
        } else if (partition.topic().equals(READINGS)) {
            ledger.sent(partition, offset, reading);
        }
    }

    private static String text(ByteBuffer bytes) {
        return bytes == null ? null : UTF_8.decode(bytes).toString();
    }
}
