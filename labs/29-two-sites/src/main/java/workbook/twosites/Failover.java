package workbook.twosites;

import static minibroker.runtime.TodoError.todo;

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
        throw todo("Lab 29, step 2: which sync helps, and what does it prove?");
    }

    /**
     * Sets the positions of a consumer at the site {@code to}. If an offset cannot be translated, or the record there is deleted
     * already, the partition continues at its first record.
     *
     * @param partitions assigned to the consumer; of {@code readings}, and of the copy that comes from the site {@code from}
     */
    public void resume(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        throw todo("Lab 29, step 2: what was each partition called at the other site, and which syncs belong to it?");
    }
}
