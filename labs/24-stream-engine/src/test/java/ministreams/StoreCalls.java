package ministreams;

import brokerfromscratch.testkit.random.OneOf;
import brokerfromscratch.testkit.random.UpTo;
import brokerfromscratch.testkit.streams.MemoryTopics;
import org.apache.kafka.common.TopicPartition;

/** The random calls of step 2. */
public final class StoreCalls {
    private final MemoryTopics topics = new MemoryTopics();
    private final TopicPartition changelog;
    private Store store;

    public StoreCalls(@UpTo(300) int partition) {
        changelog = new TopicPartition("changelog", partition);
        store = new Store(changelog, topics);
    }

    public void put(@OneOf({"a", "A", ""}) String key, @OneOf({"x", "null", "X", "0", ""}) String value) {
        store.put(key, value);
    }

    /** Replaces the store with one that is restored from the changelog. Returns how many records it has sent. */
    public int restore() {
        var before = topics.sent("changelog").size();
        store = new Store(changelog, topics);
        store.restore(topics);
        return topics.sent("changelog").size() - before;
    }

    @Override
    public String toString() {
        return "a = " + store.get("a") + ", A = " + store.get("A") + ", the empty key = " + store.get("");
    }
}
