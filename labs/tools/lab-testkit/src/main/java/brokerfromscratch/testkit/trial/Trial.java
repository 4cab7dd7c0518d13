package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.LinkedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A new broker, on which one test starts one kind of monitor. */
final class Trial implements AutoCloseable {
    private static final Map<String, String> BROKER = Map.of("group.initial.rebalance.delay.ms", "0",
        "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1");
    /** How much longer the patience is while a client waits for a response. */
    private static final int WHILE_OPEN = 10;
    private static final int WHILE_DELAYED = 100;
    /** A monitor that retries never rests while a rule goes on refusing it. So the test gets its turn after so many faults. */
    private static final int FAULTS_IN_A_TURN = 12;
    private static final int MOST_FAULTS = 150;

    private final Contestant contestant;
    private final Duration patience;
    private final Story story = new Story();
    private final Ledger ledger = new Ledger(story);
    private final Traffic traffic = new Traffic(ledger, story);
    private final ThreadGroup threads = new ThreadGroup("trial");       // the monitors' and the broker's
    private final Stillness stillness = new Stillness(story, threads);
    private final List<MonitorThread> monitors = new CopyOnWriteArrayList<>();
    private final LinkedCluster cluster = CompletableFuture
        .supplyAsync(() -> LinkedCluster.inThisJvm(1, 0, BROKER), start -> new Thread(threads, start).start()).join();
    private final TrialTopics topics = new TrialTopics(this);
    private volatile boolean hasSilentEnd;
    private volatile boolean hasStalled;

    /** @param patience longer than any pause of this kind of monitor */
    Trial(Contestant contestant, Duration patience) {
        this.contestant = contestant;
        this.patience = patience;
        cluster.observe(traffic);
        cluster.observe(new Expulsions(cluster));
    }

    LinkedCluster cluster() {
        return cluster;
    }

    TrialTopics topics() {
        return topics;
    }

    Story story() {
        return story;
    }

    Ledger ledger() {
        return ledger;
    }

    Traffic traffic() {
        return traffic;
    }

    MonitorThread start() {
        return start(new ClientSettings(cluster.bootstrapServers()));
    }

    MonitorThread start(ClientSettings settings) {
        return start(contestant, settings);
    }

    MonitorThread start(Contestant kind, ClientSettings settings) {
        var monitor = new MonitorThread(this, threads, kind, settings);
        story.tell("monitor", monitors.isEmpty() ? "starts" : "number " + (monitors.size() + 1) + " starts");
        monitors.add(monitor);
        monitor.start();
        return monitor;
    }

    boolean hasStartedMonitor() {
        return !monitors.isEmpty();
    }

    void noteSilentEnd() {
        hasSilentEnd = true;
        story.tell("monitor", "is still up, but its listener has stopped");
    }

    /** True if a monitor has lost a reading, or has ended or stalled although no dead letter was refused. */
    boolean hasBrokenPromise() {
        var hasEnded = hasSilentEnd || hasStalled || monitors.stream().anyMatch(MonitorThread::hasCrashed);
        var hasEndedWithoutReason = hasEnded && !ledger.hasRefusedDeadLetter();
        return hasCommittedTooEarly() || hasEndedWithoutReason;
    }

    private boolean hasCommittedTooEarly() {
        if (ledger.committedTooEarly().isEmpty()) {
            return false;
        }
        return traffic.faults() > 0 || !ledger.lost().isEmpty();
    }

    /** Waits until the monitors have done all that they can. */
    void settle() {
        var faultsBefore = traffic.faults();
        while (!isSettled() && traffic.faults() - faultsBefore < FAULTS_IN_A_TURN) {
            stillness.tick();
        }
        hasStalled |= !ledger.uncommitted().isEmpty() && !traffic.hasDelayedRequest() && stillness.hasLasted(patience)
            && !monitors.stream().allMatch(MonitorThread::hasEnded);
    }

    private boolean isSettled() {
        return monitors.stream().allMatch(MonitorThread::hasEnded) || ledger.isClosed() || waitsOnlyForDelayedRequest()
            || stillness.hasLasted(patience.multipliedBy(traffic.hasOpenRequest() ? WHILE_OPEN : 1));
    }

    private boolean waitsOnlyForDelayedRequest() {
        return traffic.hasDelayedRequest() && ledger.uncommitted().isEmpty();
    }

    /** Returns false if the condition is false, and nothing will happen any more. */
    boolean await(BooleanSupplier condition) {
        return await(condition, patience);
    }

    boolean await(BooleanSupplier condition, Duration longestPause) {
        var wasOver = false;
        while (!condition.getAsBoolean()) {
            if (wasOver) {
                return false;
            }
            stillness.tick();
            wasOver = isOver(longestPause);
        }
        return true;
    }

    /** Waits for the next event, and settles. Returns false if there will be none. */
    boolean advance() {
        var before = story.events();
        var hasAdvanced = await(() -> story.events() != before);
        settle();
        return hasAdvanced && traffic.faults() < MOST_FAULTS;
    }

    private boolean isOver(Duration longestPause) {
        var factor = traffic.hasDelayedRequest() ? WHILE_DELAYED : traffic.hasOpenRequest() ? WHILE_OPEN : 1;
        return stillness.hasLasted(longestPause.multipliedBy(factor)) || traffic.faults() >= MOST_FAULTS;
    }

    /** Returns a heading, and the events below it. */
    String told(String heading) {
        var lost = ledger.lost().stream().map(reading -> Story.line("lost", reading + " is committed, but "
            + (Ledger.isBad(reading) ? "it's not among the dead letters" : "it was never processed")));
        return Stream.of(Stream.of(heading), story.lines().stream(), lost.limit(3)).flatMap(lines -> lines)
            .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        var wasInterrupted = Thread.interrupted();
        try (cluster; topics) {
            cluster.repair();
            for (var monitor : monitors) {
                end(monitor);
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A monitor that doesn't end here stays behind, as a daemon. */
    private static void end(MonitorThread monitor) throws InterruptedException {
        monitor.stop();
        monitor.join(Duration.ofSeconds(1));
        monitor.interrupt();
        monitor.join(Duration.ofMillis(200));
    }
}
