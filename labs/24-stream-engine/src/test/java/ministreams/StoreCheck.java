package ministreams;

import static brokerfromscratch.testkit.check.Expect.expect;
import static org.junit.platform.commons.support.HierarchyTraversalMode.TOP_DOWN;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.streams.MemoryTopics;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.platform.commons.support.ReflectionSupport;

@Step(2)
@DisplayName("Step 2: Log each change")
class StoreCheck {
    private final MemoryTopics topics = new MemoryTopics();
    private final Store store = new Store(new TopicPartition("changelog", 2), topics);

    @Test
    @DisplayName("put changes the row, and sends each change, even a deletion")
    @Must("store-put")
    void logs() {
        store.put("storm", "1");
        store.put("rain", "1");
        store.put("storm", "2");
        store.put("rain", null);
        var calls = "The calls of put were storm = 1, rain = 1, storm = 2 and rain = null. ";
        expectRows(calls + "The value null deletes a row.");
        topics.texts("changelog").ifGot(List.of("storm = 1", "rain = 1", "storm = 2"),
                "a deletion is not sent. Without a tombstone, the row is back after the next restore.")
            .toBe(List.of("storm = 1", "rain = 1", "storm = 2", "rain = null"), calls + "Each change is a record.");
    }

    @Test
    @DisplayName("a change goes to the store's own partition")
    @Must("store-partition")
    void namesPartition() {
        store.put("storm", "1");
        store.put("storm", null);
        topics.texts("changelog").toHaveKeys(Set.of("storm"), "The row of storm was set, and then deleted.");
        topics.sent("changelog").forEach(change -> expect("the partition of a change", change.partition())
            .ifGot(null, "the record names no partition, so the producer chooses one by the key.")
            .toBe(2, "The store has partition 2. From another partition, another task would restore this row."));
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
        expectRows("The store's partition has storm = 1, rain = 1, storm = 2 and rain = null. The last record of a key counts.");
        expect("records in the changelog", topics.sent("changelog").size())
            .ifGot(9, "restore calls put, so each restore writes the complete changelog again.")
            .toBe(5, "There were five before the restore, which sends nothing.");
    }

    @Test
    @DisplayName("restore does not return normally if the changelog cannot be read")
    @Must("store-restore")
    void passesFailuresOn() {
        topics.send(new ProducerRecord<>("changelog", 2, "storm", "1"));
        topics.expectTimeoutOf("what restore throws", () -> store.restore(topics),
            "replay has thrown it after one record. If restore returns normally, the task continues with half a table.");
    }

    @Test
    @DisplayName("put does not return normally if its change cannot be sent")
    @Must("store-put")
    void sendFails() {
        topics.expectTimeoutOf("what put throws", () -> store.put("rain", "1"),
            "delivery.send has thrown it. If put returns normally, the change is missing after the next restore.");
    }

    private void expectRows(String facts) {
        expect("the row of storm", store.get("storm")).toBe("2", facts);
        expect("the row of rain", store.get("rain")).toBe(null, facts);
        expect("whether rain is a key in the store", keepsKey("rain"))
            .ifGot(true, "the deleted key is still in the map, with the value null. So the store would only ever grow.")
            .toBe(false, facts);
    }

    /** For get, a key with the value null looks like a deleted one. */
    private boolean keepsKey(String key) {
        return ReflectionSupport.streamFields(Store.class, field -> field.getName().equals("rows"), TOP_DOWN)
            .map(field -> ReflectionSupport.tryToReadFieldValue(field, store).toOptional().orElse(null))
            .anyMatch(value -> value instanceof Map<?, ?> rows && rows.containsKey(key));
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(StoreCalls.class, 60);
    }
}
