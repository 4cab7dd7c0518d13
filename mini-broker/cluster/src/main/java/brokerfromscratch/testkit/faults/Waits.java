package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.admin.DirectRequests;
import brokerfromscratch.brokers.admin.Groups;
import brokerfromscratch.brokers.admin.Topics;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import minibroker.testing.StoredRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;

/** One wait of a test. If it fails, it says what was there at its last look. Not thread-safe. */
final class Waits {
    private static final Duration INTERVAL = Duration.ofMillis(25);
    private static final Set<String> SETTLED = Set.of("Stable", "Empty");
    private static final int VALUES_SHOWN = 10;
    private static final int LETTERS_SHOWN = 80;
    private static final String STREAMS_ADVICE = "Kafka Streams holds back offsets and the updates of tables "
        + "until it commits, by default every 30 s. If you haven't yet, set commit.interval.ms=100 in this test";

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

    /** Returns the records from {@code since} on. */
    List<StoredRecord> records(String topic, int count, LogEnds since) {
        if (count < 0) {
            throw new IllegalArgumentException("a topic cannot have " + count + " records");
        }
        since.require(topic);
        var readers = new HashMap<TopicIdPartition, PartitionReader>();
        var all = new ArrayList<StoredRecord>();
        await(topic + " does not have " + records(count) + (since == LogEnds.NONE ? "" : " of this test"), found -> {
            all.clear();
            var leaders = topics.leaders(topic);
            for (var each : leaders.entrySet()) {
                var reader = readers.computeIfAbsent(each.getKey(),
                    partition -> new PartitionReader(brokers, partition.topicPartition(), since.of(partition)));
                var records = reader.readOn(each.getValue());
                all.addAll(records);
                found.add(each.getKey().topicPartition() + " has " + words(records)
                    + (reader.openTransactions().isEmpty() ? "" : "; a transaction is open")
                    + (reader.isReplicated() ? "" : "; more are not replicated yet"));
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
                for (var each : topics.leaders(topic).entrySet()) {
                    lag(group, each.getKey().topicPartition(), each.getValue()).ifPresent(found::add);
                }
            }
            var isDone = found.isEmpty() && SETTLED.contains(group.state());
            found.add("its state is " + group.state() + "; members: " + group.members());
            return isDone;
        });
    }

    /** A commit returns before its markers are written. So a transaction counts as open only if its coordinator says so. */
    private Optional<String> lag(Groups.Group group, TopicPartition partition, int leader) throws IOException {
        var offset = group.committed().get(partition);
        var reader = new PartitionReader(brokers, partition, offset == null ? 0 : offset);
        var rest = reader.readOn(leader);
        var ongoing = Set.<Long>of();
        if (rest.isEmpty() && !reader.openTransactions().isEmpty()) {
            ongoing = ongoingTransactions();
            rest = reader.readOn(leader);                       // the producer may have begun its next transaction
        }
        if (!rest.isEmpty()) {
            var position = offset == null ? "not committed" : "committed at " + offset;
            return Optional.of(group.isShareGroup() ? partition + " has, from its first unfinished job on, " + words(rest)
                : "%s is %s, and has a lag of %s".formatted(partition, position, words(rest)));
        }
        if (!ongoing.containsAll(reader.openTransactions())) {
            return Optional.of(partition + " waits for the marker of a transaction");
        }
        return reader.isReplicated() ? Optional.empty() : Optional.of(partition + " has records that are not replicated yet");
    }

    /** Returns the ids of their producers. */
    private Set<Long> ongoingTransactions() throws IOException {
        var ids = new HashSet<Long>();
        for (var id : brokers.working()) {
            var response = brokers.ask(id, 0, new ListTransactionsRequestData().setStateFilters(List.of("Ongoing")));
            ((ListTransactionsResponseData) response.data()).transactionStates().forEach(each -> ids.add(each.producerId()));
        }
        return ids;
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
        if (!timeout.isZero() && hasStreamsApplication()) {
            found.add(STREAMS_ADVICE);
        }
        throw new AssertionError(failure + " after " + timeout.toMillis() + " ms:\n  " + String.join("\n  ", found));
    }

    private boolean hasStreamsApplication() {
        var groups = new Groups(brokers);
        try {
            for (var name : groups.names()) {
                if (groups.isStreamsApplication(name)) {
                    return true;
                }
            }
        } catch (IOException | RuntimeException cannotLook) {
            // the wait's own failure matters more than this advice
        }
        return false;
    }

    private static String words(List<StoredRecord> values) {
        var shown = values.stream().limit(VALUES_SHOWN).map(each -> quoted(each.valueText())).collect(Collectors.joining(", "));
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
