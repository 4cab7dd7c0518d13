package minibroker.log;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Looks into a data directory that need not be open, and changes nothing. For a broker that has several of them. */
public record DirectoryContents(Storage storage) {
    /** Returns true if the directory exists, and has its {@code meta.properties}. */
    public boolean hasId() {
        return storage.exists(MetaProperties.FILE);
    }

    /** Returns the {@code directory.id} in {@code meta.properties}; empty if the directory is new or missing. */
    public Optional<Uuid> directoryId() throws IOException {
        var text = new AtomicFile(storage, MetaProperties.FILE).read();
        return text.isEmpty() ? Optional.empty() : Optional.of(MetaProperties.parse(storage, text.get()).directoryId());
    }

    /** Returns the partitions that have a log here, each with the id of its topic, unless a power loss has destroyed that. */
    public Map<TopicPartition, Optional<Uuid>> logs() throws IOException {
        var logs = new LinkedHashMap<TopicPartition, Optional<Uuid>>();
        for (var name : storage.exists("") ? storage.list("") : List.<String>of()) {
            var directory = new PartitionDirectory(storage, name);
            if (directory.partition().isPresent()) {
                logs.put(directory.partition().get(), directory.topicId());
            }
        }
        return logs;
    }
}
