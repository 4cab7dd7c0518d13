package ministreams;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** The table of one task. It is in memory, and each change is also sent to one partition of a changelog topic. */
public final class Store {
    private final Map<String, String> rows = new HashMap<>();
    private final TopicPartition changelog;
    private final Delivery delivery;

    /** Creates an empty store. */
    public Store(TopicPartition changelog, Delivery delivery) {
        this.changelog = changelog;
        this.delivery = delivery;
    }

    /** Returns the value of a key, or null if it has none. */
    public String get(String key) {
        return rows.get(key);
    }

    /** Changes a row, and sends the change to the changelog. The value null deletes the row. */
    // tag::changes[]
    public void put(String key, String value) {
        // lesson::step2[todo="change the row, and send the change"]
        apply(key, value);
        delivery.send(new ProducerRecord<>(changelog.topic(), changelog.partition(), key, value));
        // end::step2
    }

    /** Fills the empty store from its changelog, and sends nothing. */
    public void restore(Changelogs changelogs) {
        // lesson::step2[todo="fill the rows from the changelog"]
        changelogs.replay(changelog, this::apply);
        // end::step2
    }
    // end::changes[]

    // lesson-member::step2[]
    private void apply(String key, String value) {
        rows.compute(key, (same, old) -> value);            // null removes the row
    }
    // end::step2
}
