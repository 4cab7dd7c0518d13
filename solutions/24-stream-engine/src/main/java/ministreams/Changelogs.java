package ministreams;

import java.util.List;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Reads changelog topics. */
public interface Changelogs {
    /** Passes on the key and value of each record of a partition, oldest first, and returns after the last one. */
    void replay(TopicPartition changelog, BiConsumer<String, String> change);

    /** Returns the loop of lab 12, for a consumer without a group. */
    static Changelogs readBy(Consumer<String, String> reader) {
        return (changelog, change) -> {
            reader.assign(List.of(changelog));
            reader.seekToBeginning(List.of(changelog));
            var end = reader.endOffsets(List.of(changelog)).get(changelog);
            while (reader.position(changelog) < end) {
                reader.poll(Engine.POLL).forEach(record -> change.accept(record.key(), record.value()));
            }
        };
    }
}
