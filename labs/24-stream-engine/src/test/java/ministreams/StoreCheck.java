package ministreams;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.MemoryTopics;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Log each change")
class StoreCheck {
    private final MemoryTopics topics = new MemoryTopics();
    private final Store store = new Store(new TopicPartition("changelog", 2), topics);

    @Test
    @DisplayName("put changes the row, and sends each change, also a deletion")
    @Must("store-put")
    void logs() {
        store.put("storm", "1");
        store.put("rain", "1");
        store.put("storm", "2");
        store.put("rain", null);
        expectRows("put changes the row in memory, too. The value null deletes it.");
        topics.texts("changelog").ifNothing("Send each change to changelog.topic().").ifWrongKey("Use the key of the row.")
            .toBe(List.of("storm = 1", "rain = 1", "storm = 2", "rain = null"),
                "Each change is a record. Without a tombstone, a deleted row is back after the next restore.");
    }

    @Test
    @DisplayName("a change goes to the store's own partition")
    @Must("store-partition")
    void namesPartition() {
        store.put("storm", "1");
        store.put("storm", null);
        topics.texts("changelog").ifNothing("Send each change to changelog.topic().").toHaveKeys(Set.of("storm"), "One row.");
        topics.sent("changelog").forEach(change -> expect("the partition of a change", change.partition()).toBe(2,
            "Name the partition. If the producer chooses it by the key, another task may restore this row."));
    }

    @Test
    @DisplayName("restore brings back the last value of each key, and sends nothing")
    @Must("store-restore")
    void restores() {
        topics.send(new ProducerRecord<>("changelog", 2, "storm", "1"));
        topics.send(new ProducerRecord<>("changelog", 2, "rain", "1"));
        topics.send(new ProducerRecord<>("changelog", 2, "storm", "2"));
        topics.send(new ProducerRecord<>("changelog", 2, "rain", null));
        topics.send(new ProducerRecord<>("changelog", 0, "storm", "9"));
        store.restore(topics);
        expectRows("The last record of a key in the store's partition counts, also if it is a tombstone.");
        expect("records in the changelog", topics.sent("changelog").size()).toBe(5,
            "Does restore call put? Then each restore writes the complete changelog again.");
    }

    private void expectRows(String advice) {
        expect("the row of storm", store.get("storm")).toBe("2", advice);
        expect("the row of rain", store.get("rain")).toBe(null, advice);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(StoreCalls.class, 60);
    }
}
