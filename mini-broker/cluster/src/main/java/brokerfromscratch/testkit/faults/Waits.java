package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.admin.Groups;
import brokerfromscratch.brokers.admin.Topics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** One wait of a test. If it fails, it says what was there at its last look. Not thread-safe. */
final class Waits {
    private static final Duration INTERVAL = Duration.ofMillis(25);
    private static final Set<String> SETTLED = Set.of("Stable", "Empty");
    private static final int VALUES_SHOWN = 10;
    private static final int LETTERS_SHOWN = 80;

    private interface Look {
        /** Returns true if the wait is over, and otherwise adds lines about what is there. */
        boolean isDone(List<String> found) throws IOException;
    }

    private final DirectRequests brokers;
    private final Topics topics;
    private final Duration timeout;

    Waits(DirectRequests brokers, Duration timeout) {
        this.brokers = brokers;
        this.topics = new Topics(brokers);
        this.timeout = timeout;
    }

    List<String> records(String topic, int count) {
        if (count < 0) {
            throw new IllegalArgumentException("a topic cannot have " + count + " records");
        }
        var readers = new HashMap<TopicPartition, PartitionReader>();
        var all = new ArrayList<String>();
        await(topic + " does not have " + records(count), found -> {
            all.clear();
            var leaders = leaders(topic);
            for (var each : leaders.entrySet()) {
                var reader = readers.computeIfAbsent(each.getKey(), partition -> new PartitionReader(brokers, partition, 0));
                var values = reader.readOn(each.getValue());
                all.addAll(values);
                found.add(each.getKey() + " has " + words(values)
                    + (reader.hasOpenTransaction() ? "; a transaction is open" : ""));
            }
            if (all.isEmpty()) {
                found.add((leaders.isEmpty() ? "there is no such topic; " : "") + "the topics are "
                    + topics.names(brokers.working().get(0)));
            }
            return !leaders.isEmpty() && all.size() >= count;
        });
        return all;
    }

    /** A group that has no topics yet, or is rebalancing, may still get some. So it is not done. */
    void noLag(String name) {
        var groups = new Groups(brokers);
        await("the group " + name + " has not caught up", found -> {
            var group = groups.describe(name);
            if (group.topics().isEmpty()) {
                found.add("it has neither partitions nor offsets; the groups are " + groups.names());
                return false;
            }
            for (var topic : group.topics()) {
                for (var each : leaders(topic).entrySet()) {
                    var offset = group.committed().get(each.getKey());
                    var rest = new PartitionReader(brokers, each.getKey(), offset == null ? 0 : offset).readOn(each.getValue());
                    if (!rest.isEmpty()) {
                        found.add("%s is %s, and has a lag of %s".formatted(each.getKey(),
                            offset == null ? "not committed" : "committed at " + offset, words(rest)));
                    }
                }
            }
            var isDone = found.isEmpty() && SETTLED.contains(group.state());
            found.add("its state is " + group.state() + "; members: " + group.members());
            return isDone;
        });
    }

    /** A broker that is cut off has an old view, so the answer with the highest leader epoch counts. */
    private Map<TopicPartition, Integer> leaders(String topic) throws IOException {
        var leaders = new LinkedHashMap<TopicPartition, Integer>();
        var epochs = new HashMap<Integer, Integer>();
        for (var id : brokers.working()) {
            for (var each : topics.partitions(id, topic)) {
                if (epochs.merge(each.partitionIndex(), each.leaderEpoch(), Math::max) == each.leaderEpoch()) {
                    leaders.put(new TopicPartition(topic, each.partitionIndex()), each.leaderId());
                }
            }
        }
        return leaders;
    }

    private void await(String failure, Look look) {
        var deadline = System.nanoTime() + timeout.toNanos();
        var found = new ArrayList<String>();
        do {
            found.clear();
            try {
                if (look.isDone(found)) {
                    return;
                }
            } catch (IOException | IllegalStateException cannotLook) {
                found.add(cannotLook.getMessage());
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        } while (deadline - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted());
        throw new AssertionError(failure + " after " + timeout.toMillis() + " ms:\n  " + String.join("\n  ", found));
    }

    private static String words(List<String> values) {
        var shown = values.stream().limit(VALUES_SHOWN).map(Waits::quoted).collect(Collectors.joining(", "));
        return records(values.size()) + (values.isEmpty() ? "" : ": " + shown) + (values.size() > VALUES_SHOWN ? ", ..." : "");
    }

    private static String quoted(String value) {
        if (value == null) {
            return "null";
        }
        var start = value.length() > LETTERS_SHOWN ? value.substring(0, LETTERS_SHOWN) + "..." : value;
        return '"' + start.replaceAll("\\p{Cc}", "?") + '"';
    }

    private static String records(int count) {
        return count + (count == 1 ? " record" : " records");
    }
}
