package brokerfromscratch.monitoring;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Asks leaders where their logs end. If we read a log's end before a group's offset, the offset can seem to be beyond it. So
 * callers read the end again, and report a negative lag only if the offset is still beyond it.
 */
public final class LogEnds {
    private LogEnds() {}

    /** Returns the current high watermarks, as {@code kafka-consumer-groups} reads them, except those without an answer. */
    public static Map<TopicPartition, Long> read(Admin admin, Collection<TopicPartition> partitions) {
        var ends = new HashMap<TopicPartition, Long>();
        if (!partitions.isEmpty()) {
            var asked = partitions.stream().distinct().collect(Collectors.toMap(each -> each, each -> OffsetSpec.latest()));
            var result = admin.listOffsets(asked);
            asked.keySet().forEach(partition ->
                Recorder.answer(result.partitionResult(partition)).ifPresent(end -> ends.put(partition, end.offset())));
        }
        return ends;
    }
}
