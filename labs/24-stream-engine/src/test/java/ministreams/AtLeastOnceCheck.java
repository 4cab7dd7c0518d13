package ministreams;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.BufferedProducer;
import brokerfromscratch.testkit.streams.Failures;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Commit in the right order")
class AtLeastOnceCheck {
    final List<String> events = new ArrayList<>();
    final BufferedProducer<String> producer = new SlowProducer();
    RuntimeException commitFailure;
    private final AtLeastOnce delivery = new AtLeastOnce(producer, new GroupMember());
    private final Map<TopicPartition, OffsetAndMetadata> uncommitted = new HashMap<>();
    private int turns;
    private int attempts;

    @Test
    @DisplayName("send does not wait for the broker")
    @Must("commit-send")
    void sends() {
        send("a", "b");
        expect("what has happened", events).toBe(List.of("sent a", "sent b"),
            "send was called with a and b. This producer stores a record only when somebody waits for it.");
    }

    @Test
    @DisplayName("the offsets are committed after all records are stored")
    @Must("commit-order")
    void storesFirst() {
        send("a");
        expectCommit(List.of("sent a", "stored a", "committed"), "The first turn sends a.");
        send("b", "c");
        expectCommit(List.of("sent b", "sent c", "stored b", "stored c", "committed"), "The second turn sends b and c.");
        expectCommit(List.of("committed"), "The third turn has offsets, but no results.");
        producer.respondAfter(119_000);
        send("d");
        expectCommit(List.of("sent d", "stored d", "committed"), "The broker needs 119 seconds for d, and the producer waits.");
    }

    private void expectCommit(List<String> expected, String turn) {
        delivery.commit(nextOffsets());
        List<String> happened = new ArrayList<>(events);
        happened.subList(0, Math.max(0, happened.indexOf("committed"))).sort(null);         // partitions respond in any order
        expect("what has happened", happened)
            .ifGot(List.of("sent a", "committed"), "commit does not wait for the producer before it commits the offsets.")
            .toBe(expected, turn + " Until it is stored, a record is only in the producer's memory, and a crash loses it.");
        expect("the partitions whose offsets were not committed", uncommitted.keySet()).toBe(Set.of(), "The turn had two.");
        events.clear();
    }

    @Test
    @DisplayName("nothing is committed if one of the records was not stored")
    @Must("commit-failed")
    void noticesFailure() {
        new AtLeastOnceCheck().expectNoCommit("times out", "Its callback and its future get a TimeoutException after the "
            + "producer's last retry. flush returns normally even if a record has failed.");
        new AtLeastOnceCheck().expectNoCommit("too large", "Its callback gets a RecordTooLargeException before send returns.");
        new AtLeastOnceCheck().expectNoCommit("send throws", "producer.send throws a KafkaException, and calls no callback.");
    }

    private void expectNoCommit(String failing, String how) {
        KafkaException thrown;
        try {
            send("a", failing, "b");
            thrown = commit();
        } catch (KafkaException permitted) {
            thrown = permitted;
        }
        var facts = "The second of three records is not stored. " + how;
        expect("what has happened", events).toSatisfy(!events.contains("committed"), "no commit", facts);
        expect("what commit throws", thrown).toSatisfy(thrown != null, "a KafkaException",
            facts + " If the engine continues, its next commit includes the input whose result is lost.");
    }

    @Test
    @DisplayName("nothing is committed too early if the wait is interrupted")
    @Must("commit-order")
    void interrupted() {
        send("a");
        producer.interruptNextWait();
        try {
            delivery.commit(nextOffsets());
        } catch (RuntimeException permitted) {
            // the program ends
        } finally {
            Thread.interrupted();
        }
        expect("what has happened", events).toSatisfy(!List.of("sent a", "committed").equals(events),
            "no commit before a is stored", "The first flush or get was interrupted, so a is still in the buffer.");
    }

    @Test
    @DisplayName("a commit that is rejected because of a rebalance is no error, but other failures are")
    @Must("commit-rebalance")
    void survivesRebalance() {
        for (var rejection : List.of(new CommitFailedException("not a member"), new RebalanceInProgressException("rebalance"))) {
            commitFailure = rejection;
            expect("what commit throws", commit()).toBe(null, "commitSync throws a " + rejection.getClass().getSimpleName()
                + ". A rebalance is normal, and the next poll joins the group again.");
        }
        for (var failure : List.of(new FencedInstanceIdException("another instance has this name"),
                new GroupAuthorizationException("no permission"), new TimeoutException("no response"))) {
            var other = new AtLeastOnceCheck();
            other.commitFailure = failure;
            Failures.expectPassedOn("what commit throws", failure, () -> other.delivery.commit(other.nextOffsets()),
                "commitSync throws it, and it is not caused by a rebalance.");
        }
    }

    void send(String... values) {
        Stream.of(values).forEach(value -> delivery.send(new ProducerRecord<>("output", value, value)));
    }

    /** Returns what the commit throws, or null. */
    KafkaException commit() {
        try {
            delivery.commit(nextOffsets());
            return null;
        } catch (KafkaException e) {
            return e;
        }
    }

    /** Each turn has other partitions than the one before. */
    private Map<TopicPartition, OffsetAndMetadata> nextOffsets() {
        attempts = 0;
        uncommitted.clear();
        uncommitted.put(new TopicPartition("input", ++turns % 3), new OffsetAndMetadata(5_000_000_000L + turns));
        uncommitted.put(new TopicPartition("words", 2), new OffsetAndMetadata(turns));
        return Map.copyOf(uncommitted);
    }

    private final class SlowProducer extends BufferedProducer<String> {
        @Override
        protected RuntimeException refusal(ProducerRecord<String, String> record) {
            events.add("sent " + record.value());
            if (record.value().equals("send throws")) {
                throw new KafkaException("the producer has failed");
            }
            return record.value().equals("too large") ? new RecordTooLargeException() : null;
        }

        @Override
        protected RuntimeException response(ProducerRecord<String, String> record) {
            var isLost = record.value().equals("times out");
            events.add((isLost ? "gave up " : "stored ") + record.value());
            return isLost ? new TimeoutException("not acknowledged within delivery.timeout.ms") : null;
        }
    }

    private final class GroupMember extends MockConsumer<String, String> {
        GroupMember() {
            super("earliest");
        }

        @Override
        public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
            expect("the offsets that commitSync gets", texts(offsets)).toSatisfy(
                !offsets.isEmpty() && texts(uncommitted).containsAll(texts(offsets)), texts(uncommitted).toString(),
                "These are the offsets that commit has got in this turn. Other partitions may have a new owner.");
            expect("calls of commitSync in one turn", ++attempts).toSatisfy(attempts < 100, "a few", "Each of them has failed.");
            if (commitFailure != null) {
                throw commitFailure;
            }
            uncommitted.keySet().removeAll(offsets.keySet());
            if (!events.contains("committed")) {                    // an answer may commit partition by partition
                events.add("committed");
            }
        }

        private static List<String> texts(Map<TopicPartition, OffsetAndMetadata> offsets) {
            return offsets.entrySet().stream().map(each -> each.getKey() + " = " + each.getValue().offset()).sorted().toList();
        }

        @Override
        public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
            throw new CheckFailure("the commit", "commitSync", "commitAsync",
                "commit waits for the result, and commitAsync does not.");
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(AtLeastOnceCalls.class, 100);
    }
}
