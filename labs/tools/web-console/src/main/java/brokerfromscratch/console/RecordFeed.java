package brokerfromscratch.console;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the newest records of a topic for one page. The result depends only on the logs, and not on when the page was opened.
 *
 * <p>Reading everything each time would be too expensive, so the feed keeps copies of the logs' ends. It never repairs a copy:
 * when one may be wrong, the feed drops it and reads the log again, as it would for a new page.
 *
 * <pre>
 *   what happens to a log                      how the feed finds out
 *   it grows, or a transaction ends            the high watermark rises
 *   it's truncated, and perhaps grows again    the leader or its epoch changes, or the high watermark falls
 *   its topic or cluster is replaced           their ids change
 *   retention, DeleteRecords                   it asks for the log start offset every second
 *   compaction, or anything else               it fetches the records on the page again, slowly, and compares them
 * </pre>
 */
final class RecordFeed implements AutoCloseable {
    private static final int SHOWN = 100;
    private static final int LAST_OFFSETS = 2 * SHOWN;               // all may be in one partition, each with a marker after it
    private static final int OFFSETS_OF_ALL_PARTITIONS = 100_000;    // limits the memory
    private static final long READ_MS = 100;
    private static final long REFRESH_MS = 1_000;
    private static final long RECHECK_MS = 2_000;
    private static final long RECHECK_BYTES_PER_MS = 200;
    private static final Comparator<LogTail.Placed> NEWEST_FIRST = Comparator.comparingLong(LogTail.Placed::timeMs)
        .thenComparingLong(each -> each.entry().offset()).thenComparingInt(each -> each.entry().partition()).reversed();

    record Line(int partition, long offset, Preview key, Preview value, LogTail.Mark mark) {}

    /** @param problems why records may be missing */
    record Newest(List<Line> lines, List<String> problems) {
        /** Returns what to send to a page that shows these lines. */
        Update after(List<Line> shown) {
            return new Update(lines.stream().<Object>map(line -> shown.contains(line) ? shown.indexOf(line) : line).toList(),
                problems);
        }
    }

    /** @param lines each is a new {@link Line}, or the index of one in the previous update */
    record Update(List<Object> lines, List<String> problems) {}

    /** All copies belong to one topic, and have the length that its number of partitions allows. */
    private record Subject(Cluster.TopicId topic, int length) {}

    private final String topic;
    private final Supplier<Cluster> cluster;
    private final Login login;
    private final Map<String, LeaderFeed> leaders = new HashMap<>(); // by address
    private Subject subject;
    private Map<String, List<Cluster.Partition>> followed = Map.of();
    private List<Line> lines = List.of();
    private long refreshAtMs = Events.nowMs();
    private long recheckAtMs = Events.nowMs();

    RecordFeed(String topic, Supplier<Cluster> cluster, Login login) {
        this.topic = topic;
        this.cluster = cluster;
        this.login = login;
    }

    /** Reads for a moment, and returns all that the page should show. Large records can take several calls to arrive. */
    Newest read() {
        var now = cluster.get();
        var wanted = new Subject(now.topicId(topic).orElse(null),
            Math.clamp(OFFSETS_OF_ALL_PARTITIONS / Math.max(1, now.partitions(topic).size()), 2, LAST_OFFSETS));
        if (!wanted.equals(subject) || recheckFindsChange()) {
            subject = wanted;
            close();
        }
        var before = followed;
        followed = now.partitions(topic).stream().filter(partition -> isReadable(now, partition))
            .collect(Collectors.groupingBy(partition -> now.answeringLeader(partition).orElseThrow().address()));
        var isRefreshed = followLeaders();
        if (catchUp() || isRefreshed || !followed.equals(before)) {
            lines = newestLines();
        }
        return new Newest(lines, problems(now));
    }

    private static boolean isReadable(Cluster now, Cluster.Partition partition) {
        return partition.highWatermark() != null && now.answeringLeader(partition).isPresent();
    }

    private boolean recheckFindsChange() {
        if (Events.nowMs() >= recheckAtMs) {
            leaders.values().forEach(leader -> leader.recheck(lines));
            recheckAtMs = Events.nowMs() + RECHECK_MS;
        }
        var bytes = leaders.values().stream().mapToLong(LeaderFeed::takeRecheckedBytes).sum();
        recheckAtMs = Math.max(recheckAtMs, Events.nowMs() + bytes / RECHECK_BYTES_PER_MS);
        return leaders.values().stream().anyMatch(LeaderFeed::isOutdated);
    }

    /** Returns true if it has refreshed a leader's copies. */
    private boolean followLeaders() {
        leaders.keySet().stream().filter(address -> !followed.containsKey(address)).toList()
            .forEach(address -> leaders.remove(address).close());
        var isDue = Events.nowMs() >= refreshAtMs;
        for (var each : followed.entrySet()) {
            var leader = leaders.computeIfAbsent(each.getKey(),
                address -> new LeaderFeed(topic, new BrokerConnection(address, login)));
            isDue |= leader.follow(each.getValue(), subject.length());
        }
        if (isDue) {
            leaders.values().forEach(LeaderFeed::refresh);
            refreshAtMs = Events.nowMs() + REFRESH_MS;
        }
        return isDue;
    }

    /** Lets the leaders take turns, and returns true if one of them has sent something. */
    private boolean catchUp() {
        var untilMs = Events.nowMs() + READ_MS;
        var sending = leaders.values().stream().filter(LeaderFeed::catchUp).toList();
        var hasRead = !sending.isEmpty();
        while (!sending.isEmpty() && Events.nowMs() < untilMs) {
            sending = sending.stream().filter(LeaderFeed::catchUp).toList();
        }
        return hasRead;
    }

    private List<Line> newestLines() {
        var tails = new HashMap<Integer, LogTail>();
        followed.forEach((address, partitions) ->
            partitions.forEach(partition -> tails.put(partition.index(), leaders.get(address).tail(partition.index()))));
        return tails.values().stream().flatMap(tail -> tail.entries().stream()).sorted(NEWEST_FIRST).limit(SHOWN)
            .map(LogTail.Placed::entry).map(each -> new Line(each.partition(), each.offset(), each.key(), each.value(),
                tails.get(each.partition()).markOf(each))).toList();
    }

    private List<String> problems(Cluster now) {
        var silent = now.partitions(topic).stream().filter(partition -> now.answeringLeader(partition).isEmpty())
            .map(partition -> topic + "-" + partition.index()).toList();
        var missing = "The records of " + Events.listed(silent) + " can't be shown, because no leader answers.";
        return Stream.concat(silent.isEmpty() ? Stream.empty() : Stream.of(missing),
            leaders.values().stream().flatMap(LeaderFeed::problems).distinct().sorted()).toList();
    }

    /** Drops all copies, and closes their connections. */
    @Override
    public void close() {
        leaders.values().forEach(LeaderFeed::close);
        leaders.clear();
    }
}
