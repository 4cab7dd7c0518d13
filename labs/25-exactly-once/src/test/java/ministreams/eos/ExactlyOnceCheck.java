package ministreams.eos;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.MemoryTopics;
import brokerfromscratch.testkit.streams.StreamOutput;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Make each turn a transaction")
class ExactlyOnceCheck {
    private static final TopicPartition INPUT = new TopicPartition("input", 2);
    private static final TopicPartition OTHER = new TopicPartition("repartition", 0);

    private final StrictProducer producer = new StrictProducer();
    private final GroupMember consumer = new GroupMember();

    @Test
    @DisplayName("the constructor prepares the producer")
    @Must("once-init")
    void initializes() {
        new ExactlyOnce(producer, consumer);
        expect("initTransactions was called", producer.transactionInitialized()).toBe(true,
            "It must come before the engine reads anything, because it ends the open transaction of a killed process.");
    }

    @Test
    @DisplayName("all records of a turn become visible together, turn after turn")
    @Must("once-together")
    void commitsTogether() {
        var delivery = new ExactlyOnce(producer, consumer);
        var expected = new ArrayList<String>();
        for (int turn = 1; turn <= 3; turn++) {
            delivery.send(new ProducerRecord<>("output", "fishery", "" + turn));
            delivery.send(new ProducerRecord<>("output", "dairy", "" + turn));
            committedOutput().toBe(expected, "The turn is not committed yet, so none of its records may be visible.");
            delivery.commit(offsets(turn));
            expected.addAll(List.of("fishery = " + turn, "dairy = " + turn));
            committedOutput().toBe(expected, "After commit, each record of the turn is visible once.");
            expect("committed transactions", producer.commitCount()).toBe((long) turn,
                "One turn is one transaction. With two, a crash can come between them.");
        }
    }

    @Test
    @DisplayName("a commit that fails throws its exception")
    @Must("once-together")
    void passesFailureOn() {
        var delivery = new ExactlyOnce(producer, consumer);
        delivery.send(new ProducerRecord<>("output", "fishery", "1"));
        producer.commitTransactionException = new TimeoutException("no response");
        producer.abortTransactionException = new IllegalStateException("after a timeout, a commit cannot be aborted");
        try {
            delivery.commit(offsets(1));
        } catch (KafkaException expected) {
            return;
        }
        throw new CheckFailure("what commit throws", "TimeoutException", "nothing",
            "Do not catch it. The stores contain this turn already, so the engine must not continue.");
    }

    @Test
    @DisplayName("the offsets are part of the transaction, also in a turn without results")
    @Must("once-offsets")
    void sendsOffsets() {
        var delivery = new ExactlyOnce(producer, consumer);
        delivery.send(new ProducerRecord<>("output", "fishery", "1"));
        delivery.commit(offsets(1));
        delivery.commit(offsets(2));
        expect("offsets in the transactions", producer.consumerGroupOffsetsHistory())
            .toBe(List.of(Map.of("energy", offsets(1)), Map.of("energy", offsets(2))),
                "Pass the offsets unchanged to sendOffsetsToTransaction. The second turn had no results, but it has offsets.");
    }

    @Test
    @DisplayName("the offsets are sent with the current generation of the group")
    @Must("once-member")
    void namesGeneration() {
        var delivery = new ExactlyOnce(producer, consumer);
        for (var generation : List.of(4, 5)) {
            consumer.generation = generation;
            delivery.send(new ProducerRecord<>("output", "fishery", "1"));
            delivery.commit(offsets(generation));
        }
        expect("generations in two commits", producer.generations).toBe(List.of(4, 5),
            "Call consumer.groupMetadata() for each commit. It changes with each rebalance.");
    }

    private static Map<TopicPartition, OffsetAndMetadata> offsets(int turn) {
        return Map.of(INPUT, new OffsetAndMetadata(5_000_000_000L + turn), OTHER, new OffsetAndMetadata(turn));
    }

    private StreamOutput committedOutput() {
        var topics = new MemoryTopics();
        producer.history().forEach(topics::send);
        return topics.texts("output").ifNothing("A record is visible after producer.send and producer.commitTransaction.");
    }

    /** Explains the calls that a real producer rejects. */
    static final class StrictProducer extends MockProducer<String, String> {
        final List<Integer> generations = new ArrayList<>();

        StrictProducer() {
            super(true, null, new StringSerializer(), new StringSerializer());
        }

        @Override
        public void beginTransaction() {
            expect("initTransactions was called", transactionInitialized()).toBe(true, "It comes before the first transaction.");
            expect("a transaction is open at beginTransaction", transactionInFlight()).toBe(false,
                "send is called many times in a turn, but the turn has only one transaction.");
            super.beginTransaction();
        }

        @Override
        public Future<RecordMetadata> send(ProducerRecord<String, String> record, Callback callback) {
            expect("a transaction is open at send", transactionInFlight()).toBe(true,
                "Each turn needs its own beginTransaction, also the second one.");
            return super.send(record, callback);
        }

        @Override
        public void sendOffsetsToTransaction(Map<TopicPartition, OffsetAndMetadata> offsets, ConsumerGroupMetadata member) {
            expect("a transaction is open at sendOffsetsToTransaction", transactionInFlight()).toBe(true,
                "The offsets come before commitTransaction. If the nodes drop all records, commit is called without a send.");
            generations.add(member.generationId());
            super.sendOffsetsToTransaction(offsets, member);
        }
    }

    static final class GroupMember extends MockConsumer<String, String> {
        int generation = -1;

        GroupMember() {
            super("earliest");
        }

        @Override
        @SuppressWarnings("removal")            // applications should not create it, but a consumer has to
        public ConsumerGroupMetadata groupMetadata() {
            return new ConsumerGroupMetadata("energy", generation, "member", Optional.empty());
        }

        /** All other commit methods of the mock call this one. */
        @Override
        public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            throw new CheckFailure("who commits the offsets", "the producer", "the consumer",
                "A commit of the consumer is not part of the transaction, so a crash can come between the two.");
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(ExactlyOnceCalls.class, 20);
    }
}
