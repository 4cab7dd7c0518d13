package brokerfromscratch.monitoring;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/**
 * Asks leaders where their logs end. A group's offset often seems to be beyond the end, just because the end was read first. It
 * really is, as after an unclean election, only if it's also beyond an end that was read after it.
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
