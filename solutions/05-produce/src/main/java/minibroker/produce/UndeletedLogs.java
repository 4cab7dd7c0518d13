package minibroker.produce;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.log.Logs;
import minibroker.runtime.Pacer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Spreads the deletion of many logs over several turns, because each one closes files and renames a folder. Loop thread only. */
final class UndeletedLogs {
    private static final Logger LOG = LoggerFactory.getLogger(UndeletedLogs.class);

    private final Logs logs;
    private final Pacer pacer;
    private final Map<TopicPartition, TopicIdPartition> waiting = new LinkedHashMap<>();       // by the name of the folder

    UndeletedLogs(Logs logs) {
        this.logs = logs;
        this.pacer = logs.newPacer();
    }

    void deleteSoon(TopicIdPartition partition) {
        waiting.put(partition.topicPartition(), partition);
        pacer.run(() -> deleteNow(partition.topicPartition()));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Deletes the log with this name if it is waiting for that, so that a new log can have its folder. */
    void deleteNow(TopicPartition name) {
        var partition = waiting.remove(name);
        if (partition == null) {
            return;
        }
        try {
            logs.delete(partition);
        } catch (IOException e) {
            LOG.warn("cannot delete the log of {} in {}: {}", partition, logs.locationOf(partition), e.getMessage());
        }
    }

    void deleteAllNow() {
        List.copyOf(waiting.keySet()).forEach(this::deleteNow);
    }
}
