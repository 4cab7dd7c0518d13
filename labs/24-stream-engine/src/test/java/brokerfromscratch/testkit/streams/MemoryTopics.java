package brokerfromscratch.testkit.streams;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.CheckFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import ministreams.Changelogs;
import ministreams.Delivery;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.streams.KeyValue;

/** Takes the place of the broker for tasks and stores of lab 24: a list of the records that were sent. */
public final class MemoryTopics implements Delivery, Changelogs {
    private final List<ProducerRecord<String, String>> sent = new ArrayList<>();
    private RuntimeException failure;                   // null while the broker responds

    /** Returns a record as a consumer would. */
    public static ConsumerRecord<String, String> input(int partition, long offset, long timestampMs, String key, String value) {
        return new ConsumerRecord<>("input", partition, offset, timestampMs, TimestampType.CREATE_TIME, -1, -1, key, value,
                new RecordHeaders(), Optional.empty());
    }

    /** Lets each later send and replay time out, and fails unless {@code call} passes that on. */
    public void expectTimeoutOf(String what, Runnable call, String facts) {
        failure = new TimeoutException("no response from the broker");
        Failures.expectPassedOn(what, failure, call, facts);
    }

    @Override
    public void send(ProducerRecord<String, String> record) {
        if (failure != null) {
            throw failure;
        }
        sent.add(record);
    }

    @Override
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        throw new CheckFailure("calls of delivery.commit", "none", "one",
                "The engine commits, once for all tasks of a turn. A task or a store only sends.");
    }

    @Override
    public void replay(TopicPartition changelog, BiConsumer<String, String> change) {
        expect("the changelog that is read", changelog).toSatisfy(changelog.topic() != null, "none",
                "This sub-topology has no changelog, so its task has no store to restore.");
        sent(changelog.topic()).stream().filter(record -> Objects.equals(record.partition(), changelog.partition()))
                .forEach(record -> change.accept(record.key(), record.value()));
        if (failure != null) {
            throw failure;
        }
    }

    public List<ProducerRecord<String, String>> sent(String topic) {
        return sent.stream().filter(record -> record.topic().equals(topic)).toList();
    }

    public StreamOutput texts(String topic) {
        return new StreamOutput(topic, sent(topic).stream().map(each -> KeyValue.pair(each.key(), each.value())).toList(), false);
    }

    /** Prints all records in the order in which they were sent. */
    public void print() {
        sent.forEach(record -> System.out.printf("  %-34s partition %-7s %s = %s%n", record.topic(),
                Objects.toString(record.partition(), "by key"), record.key(), record.value()));
    }
}
