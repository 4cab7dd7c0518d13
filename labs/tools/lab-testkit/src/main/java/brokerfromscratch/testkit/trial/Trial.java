package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.LinkedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A new broker, on which one test starts one kind of monitor. The test's thread creates it, and closes it. */
final class Trial implements AutoCloseable {
    /** A learner's monitor that does nothing for this long has given up. By then, hours have passed on its clock. */
    static final Duration PATIENCE_WITH_FIX = Duration.ofSeconds(3);
    /** Our monitors pause for at most a quarter of this. */
    static final Duration PATIENCE_WITH_OURS = Duration.ofMillis(500);
    private static final Map<String, String> BROKER = Map.of("group.initial.rebalance.delay.ms", "0",
        "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1");
    /** How much longer the patience is while a client waits for a response. */
    private static final int WHILE_OPEN = 10;
    private static final int WHILE_DELAYED = 100;
    private static final Duration TO_END = Duration.ofSeconds(1);

    private final boolean isOfFix;
    private final Story story = new Story();
    private final Ledger ledger = new Ledger(story);
    private final ThreadGroup threads = new ThreadGroup("trial");       // the monitors' and the broker's
    private final Stillness stillness = new Stillness(story, threads);
    private final TrialClock clock = new TrialClock(this);
    private final ConsumerCalls consumerCalls = new ConsumerCalls(this);
    private final Gate gate = new Gate(this);
    private final TrialTopics topics = new TrialTopics(this);
    private final List<MonitorThread> monitors = new CopyOnWriteArrayList<>();
    private final Traffic traffic;
    private final LinkedCluster cluster;
    private volatile Contestant.Work beforeWork = gate::beforeWork;
    private volatile boolean hasSilentEnd;

    /** @param isOfFix true for our test with the learner's monitor, and false for the learner's test with ours */
    Trial(boolean isOfFix) {
        this.isOfFix = isOfFix;
        if (isOfFix) {
            clock.adoptThread();
        }
        traffic = new Traffic(story, new Bookkeeper(ledger, isOfFix));
        cluster = CompletableFuture
            .supplyAsync(() -> LinkedCluster.inThisJvm(1, 0, BROKER), start -> new Thread(threads, start).start()).join();
        List.of(gate, traffic, new Expulsions(cluster)).forEach(cluster::observe);
        clock.start(threads);
    }

    boolean isOfFix() {
        return isOfFix;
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

    Stillness stillness() {
        return stillness;
    }

    TrialClock clock() {
        return clock;
    }

    ConsumerCalls consumerCalls() {
        return consumerCalls;
    }

    Gate gate() {
        return gate;
    }

    Contestant.Work beforeWork() {
        return beforeWork;
    }

    /** Lets a situation count the work, delay it, or make it fail. */
    void beforeWork(Contestant.Work action) {
        beforeWork = action;
    }

    ClientSettings settings() {
        return new ClientSettings(cluster.bootstrapServers());
    }

    MonitorThread start(Contestant kind, ClientSettings settings) {
        var monitor = new MonitorThread(this, threads, kind, settings);
        story.tell("monitor", monitors.isEmpty() ? "starts" : "number " + (monitors.size() + 1) + " starts");
        monitors.add(monitor);
        monitor.start();
        return monitor;
    }

    boolean hasRunningMonitor() {
        return !monitors.stream().allMatch(MonitorThread::hasEnded);
    }

    void noteSilentEnd() {
        hasSilentEnd = true;
        story.tell("monitor", "is still up, but its listener has stopped");
    }

    boolean hasCrashedMonitor() {
        return hasSilentEnd || monitors.stream().anyMatch(MonitorThread::hasCrashed);
    }

    /** Returns false if the condition is false, and nothing will happen any more. */
    boolean await(BooleanSupplier condition) {
        return await(condition, isOfFix ? PATIENCE_WITH_FIX : PATIENCE_WITH_OURS);
    }

    boolean await(BooleanSupplier condition, Duration longestPause) {
        while (!condition.getAsBoolean()) {
            if (traffic.hasDelayedRequest() ? stillness.hasLasted(longestPause.multipliedBy(WHILE_DELAYED))
                    : isStill(longestPause)) {
                return condition.getAsBoolean();
            }
            pause();
        }
        return true;
    }

    /** True if nothing has happened for this long, or for much longer if a client waits for a response. */
    boolean isStill(Duration time) {
        return stillness.hasLasted(withOpenRequest(time));
    }

    /** The same, if that time must also have passed since the mark. */
    boolean isStill(Duration time, Stillness.Mark since) {
        return isStill(time) && stillness.hasIdled(withOpenRequest(time), since);
    }

    private Duration withOpenRequest(Duration time) {
        return traffic.hasOpenRequest() ? time.multipliedBy(WHILE_OPEN) : time;
    }

    /** Waits for a moment. */
    static void pause() {
        LockSupport.parkNanos(Stillness.TICK.toNanos());
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException();
        }
    }

    /** Returns a heading, and the events below it. */
    String told(String heading) {
        var lost = ledger.lost().stream().map(reading -> Story.line("lost", reading + " is committed, but "
            + (Ledger.isBad(reading) ? "it's not among the dead letters" : "it was never processed")));
        return Stream.of(Stream.of(heading), story.lines().stream(), lost.limit(3)).flatMap(lines -> lines)
            .collect(Collectors.joining("\n"));
    }

    /** If a monitor doesn't stop, we leave it running. Its thread is a daemon, so the JVM can still exit. */
    @Override
    public void close() {
        var wasInterrupted = Thread.interrupted();
        try (clock; cluster; topics) {
            gate.open();
            cluster.repair();
            monitors.forEach(MonitorThread::stop);
            wasInterrupted |= awaitMonitors();
            monitors.forEach(MonitorThread::interrupt);
            wasInterrupted |= awaitMonitors();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Returns whether this thread was interrupted meanwhile. */
    private boolean awaitMonitors() {
        var began = stillness.mark();
        var wasInterrupted = false;
        while (monitors.stream().anyMatch(MonitorThread::isAlive) && !stillness.hasIdled(TO_END, began)) {
            LockSupport.parkNanos(Stillness.TICK.toNanos());
            wasInterrupted |= Thread.interrupted();
        }
        return wasInterrupted;
    }
}
