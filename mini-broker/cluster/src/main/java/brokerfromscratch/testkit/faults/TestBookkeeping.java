package brokerfromscratch.testkit.faults;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import minibroker.testing.TestCluster;

/**
 * Knows what each of a cluster's tests has done to it: where the logs ended when it began, which rules it has made, and whether
 * it has broken a broker. So when a test ends, those that run beside it keep their faults.
 *
 * <p>Any thread may call it. It uses the cluster's lock, because no new fault may slip into a repair.
 */
final class TestBookkeeping {
    private static final Duration ELECTION_POLL = Duration.ofMillis(25);

    private final LinkedCluster cluster;
    private final RunningTests tests = new RunningTests();
    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final Set<Thread> breakers = new HashSet<>();           // have made faults other than rules

    TestBookkeeping(LinkedCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the live list of all tests' rules, the oldest first. */
    List<Rule> rules() {
        return rules;
    }

    void add(Rule rule) {
        rules.removeIf(each -> each.isOver() && !each.isMissed());
        rule.setAuthor(tests.thread());
        rules.add(rule);
    }

    /** Notes that the caller's test has made a fault other than a rule. */
    void needsRepair() {
        synchronized (cluster) {
            breakers.add(tests.thread());
        }
    }

    void begin() {
        despiteInterrupt(() -> tests.begin(awaitLogEnds()));
    }

    /** Returns where the logs ended when the caller's test began. */
    LogEnds beginning() {
        return tests.beginning();
    }

    private LogEnds awaitLogEnds() {
        var ends = LogEnds.of(cluster.direct());
        var deadline = System.nanoTime() + TestCluster.TIMEOUT.toNanos();
        while (!ends.isComplete() && isRepaired() && deadline - System.nanoTime() > 0) {
            LockSupport.parkNanos(ELECTION_POLL.toNanos());
            ends = LogEnds.of(cluster.direct());
        }
        return ends;
    }

    private boolean isRepaired() {
        synchronized (cluster) {
            return breakers.isEmpty() && !cluster.isClosed();
        }
    }

    /** See {@link LinkedCluster#finishTest}. */
    List<String> finish(boolean isAlone) {
        synchronized (cluster) {
            var missed = endRules(isAlone);
            tests.end();
            if (isAlone ? !breakers.isEmpty() : breakers.remove(Thread.currentThread()) && breakers.isEmpty()) {
                repairBrokers();
            }
            return missed;
        }
    }

    /** Does the same for the rules alone. */
    List<String> endRules(boolean isAlone) {
        synchronized (cluster) {
            var own = rules.stream().filter(rule -> isAlone || rule.author() == Thread.currentThread()).toList();
            var missed = own.stream().filter(Rule::isMissed).map(rule -> "a rule has never matched: " + rule.explanation()
                + "\nCreate it before its request is sent, and await() it. If it need not match, call optional() on it.")
                .toList();
            own.forEach(Rule::cancel);
            return missed;
        }
    }

    /** Ends the faults of all tests. A rule that has never matched still fails its own. */
    void repair() {
        synchronized (cluster) {
            rules.forEach(Rule::end);
            if (!breakers.isEmpty()) {
                repairBrokers();
            }
        }
    }

    private void repairBrokers() {
        if (!cluster.isClosed()) {
            needsRepair();                                          // again, if this fails
            despiteInterrupt(cluster::repairBrokers);
            breakers.clear();
        }
    }

    static void requireNone(List<String> missed) {
        if (!missed.isEmpty()) {
            throw new AssertionError(String.join("\n", missed));
        }
    }

    /** A test may leave its thread interrupted, as Kafka's InterruptException does. That must not end our own waits. */
    static void despiteInterrupt(Runnable work) {
        var wasInterrupted = Thread.interrupted();
        try {
            work.run();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
