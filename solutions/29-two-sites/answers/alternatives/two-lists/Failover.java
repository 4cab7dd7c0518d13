package workbook.twosites;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/** Begins at the first records, and goes through the old offsets instead of the new partitions. */
public record Failover(String from, String to, Map<TopicPartition, Long> offsets, List<OffsetSync> syncs) {
    public static OptionalLong translate(List<OffsetSync> syncs, long offset) {
        var downstream = new TreeMap<Long, Long>();
        syncs.forEach(sync -> downstream.put(sync.upstreamOffset(), sync.downstreamOffset()));
        var floor = downstream.floorEntry(offset);
        if (floor == null) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(floor.getKey() == offset ? floor.getValue() : floor.getValue() + 1);
    }

    public void resume(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        consumer.seekToBeginning(partitions);
        offsets.forEach((old, offset) -> {
            var wasOriginal = old.topic().equals("readings");
            var partition = new TopicPartition(wasOriginal ? from + ".readings" : "readings", old.partition());
            var fitting = new ArrayList<OffsetSync>();
            for (var sync : syncs) {
                if (sync.partition() == old.partition() && sync.site().equals(from) == wasOriginal) {
                    fitting.add(wasOriginal ? sync : sync.reversed());
                }
            }
            var next = translate(fitting, offset).orElse(-1);
            if (partitions.contains(partition) && next > consumer.position(partition)) {
                consumer.seek(partition, next);
            }
        });
    }
}
