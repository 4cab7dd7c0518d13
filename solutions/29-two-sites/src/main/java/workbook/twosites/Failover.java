package workbook.twosites;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves a consumer of readings from one site to the other. It may read some records again, but it skips none.
 *
 * @param from    the site that it leaves, for example {@code east}
 * @param to      the site at which it continues
 * @param offsets of the next record to read, for the partitions at {@code from}. One that it has never read is missing
 * @param syncs   of both directions and all partitions, the oldest one first
 */
public record Failover(String from, String to, Map<TopicPartition, Long> offsets, List<OffsetSync> syncs) {
    /**
     * Returns the downstream offset at which a consumer can continue: the latest one of which the syncs prove that it skips
     * nothing. Returns an empty result if they prove this of none.
     *
     * @param syncs  of one partition, the oldest one first
     * @param offset upstream, of the next record that the consumer would have read
     */
    public static OptionalLong translate(List<OffsetSync> syncs, long offset) {
        // lesson::step2[todo="which sync helps, and what does it prove?"]
        // tag::translate[]
        return syncs.stream()
            .filter(sync -> sync.upstreamOffset() <= offset)
            .mapToLong(sync -> sync.downstreamOffset() + (sync.upstreamOffset() < offset ? 1 : 0))
            .max();
        // end::translate[]
        // end::step2
    }

    /**
     * Sets the positions of a consumer at the site {@code to}. If an offset cannot be translated, or the record there is deleted
     * already, the partition continues at its first record.
     *
     * @param partitions assigned to the consumer; of {@code readings}, and of the copy that comes from the site {@code from}
     */
    public void resume(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        // lesson::step2[todo="what was each partition called at the other site, and which syncs belong to it?"]
        // tag::resume[]
        consumer.beginningOffsets(partitions).forEach((partition, beginning) ->
            consumer.seek(partition, Math.max(beginning, translated(partition).orElse(beginning))));
        // end::resume[]
        // end::step2
    }
    // lesson-member::step2[]

    // tag::translated[]
    private OptionalLong translated(TopicPartition partition) {
        var isCopy = !partition.topic().equals(Reading.TOPIC);
        var before = new TopicPartition(isCopy ? Reading.TOPIC : Reading.copyFrom(to), partition.partition());
        var itsSyncs = syncs.stream()
            .filter(sync -> sync.site().equals(isCopy ? from : to))
            .filter(sync -> sync.partition() == partition.partition())
            .map(sync -> isCopy ? sync : sync.reversed())
            .toList();
        return offsets.containsKey(before) ? translate(itsSyncs, offsets.get(before)) : OptionalLong.empty();
    }
    // end::translated[]
    // end::step2
}
