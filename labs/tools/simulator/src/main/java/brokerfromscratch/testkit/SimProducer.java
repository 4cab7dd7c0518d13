package brokerfromscratch.testkit;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import minibroker.runtime.Environment;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceDataCollection;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.InitProducerIdResponse;
import org.apache.kafka.common.requests.ProduceResponse;

/**
 * An idempotent producer for one partition, in virtual time. It has up to five batches in flight, each with a sequence
 * number. After any failure, all batches that are not acknowledged are sent again, in order and with the same sequence
 * numbers.
 *
 * <p>The first batch is sent alone. A broker that does not know a producer accepts any sequence number, as Kafka does
 * ({@code ProducerAppendInfo.checkSequence}). So if it rejected the first batch because of a full disk and then accepted the
 * second one, the order would be wrong.
 *
 * <p>Invariant: a batch always keeps its first sequence number, so the broker recognises it whatever happened to earlier
 * attempts. An error that a retry cannot solve stops the producer ({@link #fatalError}), because the broker should never
 * cause one. It remembers no leader epochs, like a Java producer that has bootstrapped again, so it also believes a leader that
 * was replaced. Kafka's counterpart is {@code TransactionManager} with {@code Sender}. Only the event-loop thread may call this
 * class.
 */
public final class SimProducer {
    private static final int MAX_IN_FLIGHT = 5;
    private static final short ACKS_ALL = -1;
    private static final short PRODUCE_VERSION = 12;             // the newest that contains topic names instead of ids
    private static final short INIT_PRODUCER_ID_VERSION = 4;

    /** A record that the broker has acknowledged, and its offset. */
    public record Acknowledged(long offset, String value) {}

    private record Batch(int baseSequence, List<String> values, long timestampMs) {}

    private final SimClient client;
    private final Environment env;
    private final TopicPartition partition;
    private final Deque<Batch> unsent = new ArrayDeque<>();
    private final Deque<Batch> inFlight = new ArrayDeque<>();
    private final List<Acknowledged> acknowledged = new ArrayList<>();
    private InitProducerIdResponse identity;                     // null until the broker has assigned an id
    private int nextSequence;
    private boolean retryPlanned;
    private Errors fatalError = Errors.NONE;

    public SimProducer(SimClient client, Environment env, TopicPartition partition) {
        this.client = client;
        this.env = env;
        this.partition = partition;
        var body = new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000);
        client.askUntil(ApiKeys.INIT_PRODUCER_ID, INIT_PRODUCER_ID_VERSION, body, InitProducerIdResponse.class::cast,
                answer -> answer.error() == Errors.NONE, this::begin);
    }

    private void begin(InitProducerIdResponse given) {
        identity = given;
        sendNext();
    }

    /** Sends these values as one batch, after all earlier batches. */
    public void send(List<String> values) {
        unsent.add(new Batch(nextSequence, List.copyOf(values), env.clock().wallMs()));
        nextSequence += values.size();
        sendNext();
    }

    /** Returns the records that the broker has acknowledged so far, in the order of sending. */
    public List<Acknowledged> acknowledged() {
        return List.copyOf(acknowledged);
    }

    /** Returns the number of records that the broker has acknowledged so far. */
    public int acknowledgedCount() {
        return acknowledged.size();
    }

    /** Returns the error that stopped this producer, or NONE. */
    public Errors fatalError() {
        return fatalError;
    }

    private void sendNext() {
        var maySend = identity != null && !retryPlanned && fatalError == Errors.NONE;
        var maxInFlight = acknowledged.isEmpty() ? 1 : MAX_IN_FLIGHT;
        while (maySend && inFlight.size() < maxInFlight && !unsent.isEmpty()) {
            var batch = unsent.remove();
            inFlight.add(batch);
            client.ask(ApiKeys.PRODUCE, PRODUCE_VERSION, request(batch), received -> answered(batch, received));
        }
    }

    private ProduceRequestData request(Batch batch) {
        var records = batch.values().stream()
                .map(value -> new SimpleRecord(batch.timestampMs(), null, value.getBytes(StandardCharsets.UTF_8)))
                .toArray(SimpleRecord[]::new);
        var bytes = MemoryRecords.withIdempotentRecords(Compression.NONE, identity.data().producerId(),
                identity.data().producerEpoch(), batch.baseSequence(), records);
        return request(partition, bytes);
    }

    /** Returns a Produce request for one partition, with {@code acks=all}. */
    public static ProduceRequestData request(TopicPartition partition, MemoryRecords bytes) {
        var topic = new TopicProduceData().setName(partition.topic())
                .setPartitionData(List.of(new PartitionProduceData().setIndex(partition.partition()).setRecords(bytes)));
        return new ProduceRequestData().setAcks(ACKS_ALL).setTimeoutMs(3_000)
                .setTopicData(new TopicProduceDataCollection(List.of(topic).iterator()));
    }

    private void answered(Batch batch, Optional<AbstractResponse> received) {
        if (retryPlanned) {
            return;                                              // a retry is scheduled, and it includes this batch
        }
        var answer = received.map(ProduceResponse.class::cast)
                .map(response -> response.data().responses().iterator().next().partitionResponses().get(0));
        var error = answer.map(PartitionProduceResponse::errorCode).map(Errors::forCode).orElse(Errors.NETWORK_EXCEPTION);
        if (error == Errors.NONE) {
            acknowledge(batch, answer.orElseThrow().baseOffset());
        } else if (error.exception() instanceof RetriableException) {
            retryAll();
        } else {
            fatalError = error;
        }
    }

    private void acknowledge(Batch batch, long baseOffset) {
        inFlight.remove(batch);
        for (int i = 0; i < batch.values().size(); i++) {
            acknowledged.add(new Acknowledged(baseOffset + i, batch.values().get(i)));
        }
        sendNext();
    }

    private void retryAll() {
        retryPlanned = true;
        while (!inFlight.isEmpty()) {
            unsent.addFirst(inFlight.removeLast());
        }
        client.disconnect("unacknowledged batches are sent again");          // so responses to the old requests are not used
        client.later(() -> {
            retryPlanned = false;
            sendNext();
        });
    }
}
