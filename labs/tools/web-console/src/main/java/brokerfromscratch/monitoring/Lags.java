package brokerfromscratch.monitoring;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;

/**
 * Sums the lag of each group for its graph. An offset beyond a log's end has a negative lag. Those are summed in a line of their
 * own, because in one sum, a partition's -3 and another's 3 would look like a group that has caught up. Not thread-safe.
 */
final class Lags {
    private final Consumer<String> marks;
    private final Set<String> beyondTheEnd = new HashSet<>();        // groups that have been marked

    Lags(Consumer<String> marks) {
        this.marks = marks;
    }

    /**
     * Returns the values by the name of their line, and marks the groups that are newly beyond an end.
     *
     * @param ends      were read before the commits
     * @param readAgain returns current ends, as {@link LogEnds} does
     */
    Map<String, Long> measure(Map<String, Map<TopicPartition, Long>> commits, Map<TopicPartition, Long> ends,
            Function<Collection<TopicPartition>, Map<TopicPartition, Long>> readAgain) {
        var doubtful = new HashSet<TopicPartition>();
        commits.values().forEach(offsets -> offsets.keySet().stream()
            .filter(each -> offsets.get(each) > ends.getOrDefault(each, Long.MAX_VALUE)).forEach(doubtful::add));
        var current = readAgain.apply(doubtful);
        var lines = new HashMap<String, Long>();
        commits.forEach((group, offsets) -> {
            var lags = new HashMap<TopicPartition, Long>();
            offsets.forEach((partition, offset) -> {
                var end = offset > ends.getOrDefault(partition, Long.MAX_VALUE) ? current.get(partition) : ends.get(partition);
                if (end != null) {
                    lags.put(partition, end - offset);
                }
            });
            lags.values().forEach(lag -> lines.merge(lag < 0 ? group + ", beyond the end" : group, lag, Long::sum));
            mark(group, lags);
        });
        return lines;
    }

    /** The mark stays when the log grows past the offset. The lag looks normal then, although the group may skip records. */
    private void mark(String group, Map<TopicPartition, Long> lags) {
        var partitions = new TreeSet<String>();
        lags.keySet().stream().filter(each -> lags.get(each) < 0).forEach(each -> partitions.add(each.toString()));
        if (partitions.isEmpty()) {
            beyondTheEnd.remove(group);
        } else if (beyondTheEnd.add(group)) {
            marks.accept("Group " + group + " is beyond the end of "
                + (partitions.size() > 1 ? partitions.size() + " partitions" : partitions.first()) + ".");
        }
    }
}
