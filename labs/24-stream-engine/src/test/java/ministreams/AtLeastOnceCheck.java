package ministreams;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Commit in the right order")
class AtLeastOnceCheck {
    private static final Map<TopicPartition, OffsetAndMetadata> OFFSETS = Map.of(
        new TopicPartition("input", 0), new OffsetAndMetadata(7), new TopicPartition("words", 2), new OffsetAndMetadata(3));

    final List<String> events = new ArrayList<>();
    final Producer<String, String> producer = new SlowProducer();
    RuntimeException commitFailure;
    private final AtLeastOnce delivery = new AtLeastOnce(producer, new GroupMember());

    @Test
    @DisplayName("send does not wait for the broker")
    @Must("commit-send")
    void sends() {
        send("a", "b");
        expect("what has happened", events).toBe(List.of("sent a", "sent b"),
            "Pass each record to the producer, and return. If you wait for each one, the producer cannot make batches.");
    }

    @Test
    @DisplayName("the offsets are committed after all records are stored")
    @Must("commit-order")
    void storesFirst() {
        for (var value : List.of("a", "b")) {
            events.clear();
            send(value);
            delivery.commit(OFFSETS);
            expect("what has happened", events).toBe(List.of("sent " + value, "stored " + value, "committed"),
                "A record that was sent is only in the producer's memory. If you commit before it is stored, a crash loses it.");
        }
    }

    @Test
    @DisplayName("nothing is committed if one of the records was not stored")
    @Must("commit-failed")
    void noticesFailure() {
        send("a", "too large", "b");
        var thrown = commit();
        expect("what has happened", events).toSatisfy(!events.contains("committed"), "no commit",
            "flush returns normally even if a record has failed. Look at the failure after flush, and do not let a later "
                + "success overwrite it.");
        expect("what commit throws", thrown).toSatisfy(thrown != null, "a KafkaException",
            "If the engine continues, its next commit includes the input whose result is lost.");
    }

    @Test
    @DisplayName("a commit that is rejected because of a rebalance is no error, but other failures are")
    @Must("commit-rebalance")
    void survivesRebalance() {
        for (var rejection : List.of(new CommitFailedException("not a member"), new RebalanceInProgressException("rebalance"))) {
            commitFailure = rejection;
            expect("what commit throws", commit()).toBe(null, "A rebalance is normal. The next poll joins the group again.");
        }
        commitFailure = new FencedInstanceIdException("another instance has this name");
        var thrown = commit();
        expect("what commit throws", thrown).toSatisfy(thrown != null, "FencedInstanceIdException",
            "Catch only the two exceptions of a rebalance.");
    }

    void send(String... values) {
        Stream.of(values).forEach(value -> delivery.send(new ProducerRecord<>("output", value)));
    }

    /** Returns what the commit throws, or null. */
    KafkaException commit() {
        try {
            delivery.commit(OFFSETS);
            return null;
        } catch (KafkaException e) {
            return e;
        }
    }

    /** Stores records only when its caller waits for them. */
    private final class SlowProducer extends MockProducer<String, String> {
        private final ArrayDeque<Runnable> responses = new ArrayDeque<>();

        @Override
        public Future<RecordMetadata> send(ProducerRecord<String, String> record, Callback callback) {
            events.add("sent " + record.value());
            var failure = record.value().equals("too large") ? new RecordTooLargeException() : null;
            var result = new CompletableFuture<RecordMetadata>() {
                @Override
                public RecordMetadata get() throws InterruptedException, ExecutionException {
                    flush();
                    return super.get();
                }

                @Override
                public RecordMetadata get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException {
                    return get();
                }
            };
            responses.add(() -> {
                events.add((failure == null ? "stored " : "rejected ") + record.value());
                var place = new RecordMetadata(new TopicPartition(record.topic(), 0), -1, 0, -1, -1, -1);
                Optional.ofNullable(callback).ifPresent(present -> inOwnThread(() -> present.onCompletion(place, failure)));
                Optional.ofNullable(failure).ifPresentOrElse(result::completeExceptionally, () -> result.complete(place));
            });
            return result;
        }

        /** An exception of a callback never reaches the program: the producer's thread logs it, and continues. */
        private void inOwnThread(Runnable callback) {
            try {
                callback.run();
            } catch (RuntimeException e) {
                System.out.println("The producer's thread has logged and ignored this exception of your callback: " + e);
            }
        }

        @Override
        public void flush() {
            while (!responses.isEmpty()) {
                responses.remove().run();
            }
        }
    }

    private final class GroupMember extends MockConsumer<String, String> {
        GroupMember() {
            super("earliest");
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
            expect("the committed offsets", offsets).toBe(OFFSETS, "Commit the offsets of the parameter, unchanged.");
            if (commitFailure != null) {
                throw commitFailure;
            }
            events.add("committed");
        }

        @Override
        public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            throw new CheckFailure("the commit", "commitSync", "commitAsync", "The engine must know the result before it polls.");
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(AtLeastOnceCalls.class, 60);
    }
}
