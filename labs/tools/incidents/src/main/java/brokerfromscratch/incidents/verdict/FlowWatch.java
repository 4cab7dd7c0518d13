package brokerfromscratch.incidents.verdict;

import brokerfromscratch.incidents.scene.Lag;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.scene.Subscriber;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;

/**
 * Watches whether readings flow from the ships to all subscribers. A backlog need not be gone, because the reader should not
 * wait for that: it is enough that it shrinks.
 */
final class FlowWatch {
    private static final long SHORTEST_WATCH_MS = 8_000;      // a group that was just moved to the end falls behind in this time
    private static final long ON_TIME_MS = 2_000;

    private final Scene scene;
    private final Map<Subscriber, TreeMap<Long, Lag>> lagsByTime = new HashMap<>();

    FlowWatch(Scene scene) {
        this.scene = scene;
    }

    /** Passes each finding on immediately, so that it is kept if a later question gets no answer. */
    void look(Consumer<Finding> findings) throws InterruptedException, ExecutionException {
        findings.accept(gateway());
        for (var subscriber : scene.subscribers()) {
            findings.accept(subscriber(subscriber));
        }
    }

    private Finding gateway() throws InterruptedException, ExecutionException {
        if (!scene.gateway().isRunning()) {
            return new Finding(false, "The gateway does not run.");
        }
        var now = System.currentTimeMillis();
        var late = scene.fleet().oldestWaiting().stream().filter(waiting -> now - waiting.takenMs() > ON_TIME_MS)
            .map(waiting -> waiting.reading().ship()).toList();
        if (!late.isEmpty()) {
            return new Finding(false, "Readings wait on board, and are not stored: " + String.join(", ", late) + ".");
        }
        // with acks=1, such a partition accepts records, but its high watermark stands still, so they do not count as lag
        var minimum = scene.minInSyncReplicas();
        var areVisible = scene.partitions().stream()
            .allMatch(partition -> partition.isr().size() >= Math.min(minimum, partition.replicas().size()));
        return Finding.of(areVisible, "The readings of all ships are stored.",
            "The readings are stored, but consumers cannot see those of some partitions.");
    }

    private Finding subscriber(Subscriber subscriber) throws InterruptedException, ExecutionException {
        var name = "The application " + subscriber.name();
        if (!subscriber.isRunning()) {
            return new Finding(false, name + " does not run.");
        }
        if (!subscriber.topic().equals(scene.gateway().topic())) {
            return new Finding(false, name + " does not read the topic to which the gateway writes.");
        }
        var lags = lagsByTime.computeIfAbsent(subscriber, first -> new TreeMap<>());
        var lag = Lag.of(scene.admin(), subscriber);
        var now = System.nanoTime() / 1_000_000;
        lags.put(now, lag);
        if (now - lags.firstKey() < SHORTEST_WATCH_MS) {
            return Finding.notJudged(name + " could not be watched for long enough.");
        }
        var growth = growthByMember(lags.firstEntry().getValue(), lags.floorEntry(now - ON_TIME_MS).getValue(), lag);
        var behind = "%s is %,d records behind, and ".formatted(name, lag.total());
        return Finding.of(growth.values().stream().allMatch(records -> records < 0),
            growth.isEmpty() ? name + " is up to date." : behind + "catches up.", behind + "does not catch up.");
    }

    /**
     * Returns how the lag has grown since {@code first}, in the partitions where a record of {@code recent} is not yet
     * committed. It is added up for each member, because a member works through its partitions one after the other.
     */
    static Map<String, Long> growthByMember(Lag first, Lag recent, Lag now) {
        var growth = new TreeMap<String, Long>();
        now.partitions().forEach((partition, position) -> {
            if (position.committed() < recent.at(partition).end()) {
                growth.merge(position.member(), position.lag() - first.at(partition).lag(), Long::sum);
            }
        });
        return growth;
    }
}
