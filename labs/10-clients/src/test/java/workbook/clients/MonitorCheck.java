package workbook.clients;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Commit before or after the work")
class MonitorCheck {
    private static List<String> missingIn(List<String> processed) {
        return SmallTopic.ALL.stream().filter(name -> !processed.contains(name)).toList();
    }

    private static void expectEachOnce(BiConsumer<Consumer<String, Reading>, Monitor.Work> monitor) {
        var topic = new SmallTopic();
        expect("the readings that were processed (container and time)", topic.run(monitor).stream().sorted().toList())
            .toBe(SmallTopic.ALL, "Nothing has failed. Process each record of the poll once.");
        expect("what the next monitor processes", topic.run(monitor)).toBe(List.of(),
            "Commit for each partition the offset of the next record, and not that of the last one.");
    }

    @Test
    @DisplayName("atMostOnce processes each reading once if nothing fails")
    @Must("at-most")
    void atMostWithoutCrash() {
        expectEachOnce(Monitor::atMostOnce);
    }

    @Test
    @DisplayName("atMostOnce repeats nothing, after whichever reading the monitor crashes")
    @Must("at-most")
    void repeatsNothing() {
        for (var last : SmallTopic.ALL) {
            var topic = new SmallTopic();
            var twice = topic.crashAfter(last, Monitor::atMostOnce);
            twice.retainAll(topic.run(Monitor::atMostOnce));
            expect("the readings that are processed twice, with a crash after " + last, twice).toBe(List.of(),
                "The broker must have the commit before the work begins. commitAsync does not wait for that.");
        }
    }

    @Test
    @DisplayName("atMostOnce repeats nothing if its commit fails")
    @Must("at-most")
    void commitFails() {
        for (var failure : List.of(new CommitFailedException(), new RebalanceInProgressException(), new TimeoutException())) {
            var topic = new SmallTopic();
            var consumer = topic.consumer();
            List<String> twice = new ArrayList<>();
            consumer.commitFailure = failure;
            try {
                Monitor.atMostOnce(consumer, reading -> twice.add(SmallTopic.name(reading)));
            } catch (RuntimeException permitted) {
                // the program ends, and another monitor gets its partitions
            }
            twice.retainAll(topic.run(Monitor::atMostOnce));
            expect("the readings that are processed twice, if commitSync throws a " + failure.getClass().getSimpleName(), twice)
                .toBe(List.of(), "The broker does not have the offsets, so the next monitor gets the same records. Do the work "
                    + "only after a commit that has succeeded.");
        }
    }

    @Test
    @DisplayName("atLeastOnce processes each reading once if nothing fails")
    @Must("at-least")
    void atLeastWithoutCrash() {
        expectEachOnce(Monitor::atLeastOnce);
    }

    @Test
    @DisplayName("atLeastOnce skips nothing, after whichever reading the monitor crashes")
    @Must("at-least")
    void skipsNothing() {
        for (var last : SmallTopic.ALL) {
            var topic = new SmallTopic();
            var processed = topic.crashAfter(last, Monitor::atLeastOnce);
            processed.remove(last);                        // the work for it has not returned
            processed.addAll(topic.run(Monitor::atLeastOnce));
            expect("the readings that nobody has finished, with a crash during " + last, missingIn(processed)).toBe(List.of(),
                "They were committed before their work was done. commitSync() commits all records of the poll, also if you "
                    + "call it inside of your loop.");
        }
    }

    @Test
    @DisplayName("atLeastOnce skips nothing if the work throws, and the same consumer continues")
    @Must("again")
    void readsAgain() {
        for (var failing : SmallTopic.ALL) {
            var thrown = new ArrayList<RuntimeException>();
            var missing = missingIn(new SmallTopic().failOnceAt(failing, thrown));
            expect("the readings that were skipped after an exception for " + failing, missing).toBe(List.of(),
                missing.contains(failing) ? "A poll continues at the position, and not at the committed offset. Move it back."
                    : "The poll had records of other partitions, too. Their positions have also moved.");
            expect("the exceptions that the caller has seen", thrown.size()).toBe(1,
                "Throw the exception again, so that the caller can report it, and wait.");
        }
    }

    @Test
    @DisplayName("atLeastOnce skips nothing if the work throws, and the program ends")
    @Must("again")
    void commitsNoFailure() {
        var topic = new SmallTopic();
        try {
            Monitor.atLeastOnce(topic.consumer(), reading -> {
                throw new IllegalStateException("the alarm cannot be sent now");
            });
        } catch (RuntimeException planned) {
            // the program ends
        }
        expect("the readings that the next monitor skips", missingIn(topic.run(Monitor::atLeastOnce))).toBe(List.of(),
            "The work has failed, but its offsets were committed. Is the commit in a finally block?");
    }

    @Test
    @DisplayName("only your code commits, and a new group begins with the oldest reading")
    @Must("consumer")
    void settings() {
        var settings = new HashMap<>(Monitor.settings());
        settings.putAll(Map.of("bootstrap.servers", "127.0.0.1:0", "group.id", "monitors",
            "key.deserializer", StringDeserializer.class, "value.deserializer", StringDeserializer.class));
        var config = new ConsumerConfig(settings);
        expect("enable.auto.commit", config.getBoolean("enable.auto.commit")).toBe(false,
            "Otherwise poll and close commit the position, whether the work is done or not.");
        expect("auto.offset.reset", config.getString("auto.offset.reset")).toBe("earliest",
            "By default, a new group skips all readings that were sent before it began.");
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(MonitorCalls.class, 40);
    }
}
