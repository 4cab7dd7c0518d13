package brokerfromscratch.testkit.faults;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchRequest;

/**
 * Keeps the last lines of a trace, for a test that fails. {@link #accept} adds a heading, and {@link #toString} returns the
 * text since the last heading of the same thread. Both are methods of the JDK, so that the other side of the class loader can
 * call them. Thread-safe.
 */
public final class Transcript implements Consumer<String> {
    private static final int LINES_KEPT = 5_000;
    private static final int EXCHANGES_SHOWN = 60;
    private static final String HEADING = "---- ";

    private record Fetched(Call call, AbstractResponse response) {}

    private final LinkedCluster cluster;
    private final Deque<String> lines = new ArrayDeque<>();                 // guarded by this, like the next two
    private final Map<String, Fetched> lastFetches = new TreeMap<>();       // by client and broker, since the last heading
    private long added;
    private final ThreadLocal<Long> addedBeforeHeading = ThreadLocal.withInitial(() -> 0L);

    private Transcript(LinkedCluster cluster) {
        this.cluster = cluster;
    }

    /** Begins to keep what the clients of this cluster say. */
    public static Transcript of(LinkedCluster cluster) {
        var transcript = new Transcript(cluster);
        cluster.observe(new TracePrinter(cluster, EnumSet.allOf(ApiKeys.class), EnumSet.noneOf(ApiKeys.class), transcript::add));
        cluster.observe(new Observer() {
            @Override
            public void response(Call call, AbstractResponse response) {
                if (call.request() instanceof FetchRequest fetch && !fetch.data().topics().isEmpty()) {
                    transcript.fetched(new Fetched(call, response));
                }
            }
        });
        return transcript;
    }

    private synchronized void add(String line) {
        lines.addLast(line);
        added++;
        if (lines.size() > LINES_KEPT) {
            lines.removeFirst();
        }
    }

    /** A trace leaves out a Fetch that gets nothing, but that one shows where a consumer waits in vain. */
    private synchronized void fetched(Fetched fetched) {
        lastFetches.put(fetched.call().header().clientId() + " " + fetched.call().broker(), fetched);
    }

    @Override
    public synchronized void accept(String heading) {
        addedBeforeHeading.set(added);
        add(HEADING + heading);
        lastFetches.clear();
    }

    @Override
    public synchronized String toString() {
        var older = Math.max(0, lines.size() - (added - addedBeforeHeading.get()));
        var exchanges = withoutRepetitions(String.join("\n", lines.stream().skip(older).toList()));
        var text = new ArrayList<>(exchanges.subList(Math.max(0, exchanges.size() - EXCHANGES_SHOWN), exchanges.size()));
        if (!lastFetches.isEmpty()) {
            text.add(HEADING + "the last Fetch of each consumer");
            var printer = new TracePrinter(cluster, EnumSet.of(ApiKeys.FETCH), EnumSet.of(ApiKeys.FETCH), text::add);
            lastFetches.values().forEach(each -> {
                printer.request(each.call());
                printer.response(each.call(), each.response());
            });
        }
        return String.join("\n", text);
    }

    /** A client that retries would push out all else. So below each heading, equal exchanges are shown once. */
    private static List<String> withoutRepetitions(String trace) {
        var exchanges = new ArrayList<String>();
        for (var section : trace.split("\n(?=" + HEADING + ")")) {
            var counts = new LinkedHashMap<String, Integer>();
            List.of(section.split("\n(?! )")).forEach(exchange -> counts.merge(exchange, 1, Integer::sum));
            counts.forEach((exchange, count) -> exchanges.add(count == 1 ? exchange : exchange + "   (" + count + " times)"));
        }
        return exchanges;
    }
}
