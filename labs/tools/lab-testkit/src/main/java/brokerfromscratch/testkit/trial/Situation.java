package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.Observer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.ApiKeys;

/** One of our tests for a fixed monitor. Each counts requests and not seconds, so it plays the same on a busy computer. */
public final class Situation {
    /** More than the ten attempts after which error handlers usually give up. */
    private static final int REFUSALS = 11;
    private static final Duration COMMIT_TIMEOUT = Duration.ofMillis(3 * ClientSettings.RETRY_BACKOFF_MS);
    /** The client shortens a pause by at most a fifth, so one {@code commitSync} has no time for more. */
    private static final int ATTEMPTS_OF_COMMIT = 4;

    interface Script {
        void run(Play play) throws Exception;
    }

    private final String title;
    private final Script script;

    private Situation(String title, Script script) {
        this.title = title;
        this.script = script;
    }

    String title() {
        return title;
    }

    Script script() {
        return script;
    }

    public static Situation ordinary() {
        return new Situation("the broker doesn't fail", play -> {
            play.trial().topics().send(0, "c1=-18", "c2=sensor error", "broken=-17");
            play.trial().topics().send(1, "c4=-16");
            play.finish(play.trial().start());
        });
    }

    /** Three in a row reach each place that commits: after either partition, and after the poll. */
    public static Situation rejectedCommits(String error) {
        return new Situation("three commits are rejected", play -> refuse(play, 3, "OffsetCommit", error, null));
    }

    public static Situation commitTimesOut() {
        return new Situation("the coordinator is away until three commits have timed out",
            play -> refuse(play, 3 * ATTEMPTS_OF_COMMIT, "OffsetCommit", "COORDINATOR_LOAD_IN_PROGRESS", COMMIT_TIMEOUT));
    }

    public static Situation missingPermission(String request, String error) {
        return new Situation("a permission is missing for a moment", play -> refuse(play, 2, request, error, null));
    }

    private static void refuse(Play play, int count, String request, String error, Duration timeoutOrNull) throws Exception {
        var trial = play.trial();
        trial.topics().send(0, "c1=-18");
        trial.topics().send(1, "c2=-17");
        var fault = trial.cluster().next(count, request).failWith(error);
        var monitor = timeoutOrNull == null ? trial.start()
            : trial.start(new ClientSettings(trial.cluster().bootstrapServers(), timeoutOrNull));
        play.runUntil(monitor, () -> fault.hits() > 0);
        for (var hits = 2; hits <= count; hits++) {
            var wanted = hits;
            play.feedUntil(monitor, () -> fault.hits() >= wanted);
        }
        play.feedUntil(monitor, trial.ledger()::isClosed);
        play.finish(monitor);
    }

    /** The monitor may stop, and is then started again, as Kubernetes would do. */
    public static Situation refusedDeadLetter(String reading) {
        return new Situation("for a while, it may not write dead letters", play -> {
            var trial = play.trial();
            trial.topics().send(0, "c1=-18", reading, "c3=-16");
            var fault = trial.cluster().next(REFUSALS, "Produce").failWith("TOPIC_AUTHORIZATION_FAILED");
            var monitor = trial.start();
            trial.await(() -> monitor.hasCrashed() || play.isAnythingLost() || trial.ledger().isClosed());
            play.requireNothingLost();
            fault.cancel();
            var hasGivenWay = monitor.hasCrashed() && trial.ledger().hasRefusedDeadLetter();
            if (hasGivenWay) {
                monitor.stop();
                trial.await(monitor::hasEnded);
            }
            play.finish(hasGivenWay ? trial.start() : monitor);
        });
    }

    /** A reading that times out again and again may become a dead letter, but it must not be skipped. */
    public static Situation slowService() {
        return new Situation("the work times out", play -> {
            var trial = play.trial();
            trial.topics().send(0, "c1=-18", "flaky=-17", "c3=-16");
            var monitor = trial.start();
            play.finish(monitor);
            trial.topics().send(0, "slow=-15", "c5=-14");
            play.runUntil(monitor, trial.ledger()::isClosed);
        });
    }

    /** Whichever partition comes second, its work isn't done when a commit after the first one reaches the broker. */
    public static Situation slowServiceInBothPartitions() {
        return new Situation("the work times out in both partitions of one poll", play -> {
            play.trial().topics().send(0, "flaky=-18");
            play.trial().topics().send(1, "flaky=-17");
            play.finish(play.trial().start());
        });
    }

    /** The call comes before the commit's response, so it's that commit which throws the WakeupException. */
    public static Situation stopDuringCommit() {
        return new Situation("it's stopped while it commits", play -> {
            var trial = play.trial();
            var started = new CompletableFuture<MonitorThread>();
            var isStopped = new AtomicBoolean();
            trial.topics().send(0, "c1=-18");
            trial.cluster().observe(new Observer() {
                @Override
                public void request(Call call) {
                    if (call.header().apiKey() == ApiKeys.OFFSET_COMMIT && !isStopped.getAndSet(true)) {
                        trial.story().tell("test", "calls stop during the commit");
                        started.join().stop();
                    }
                }
            });
            started.complete(trial.start());
            if (!trial.await(started.join()::hasEnded)) {
                throw play.failure("the monitor stops", "it goes on. Does a catch swallow the WakeupException?", null);
            }
        });
    }

    /** Each monitor handles a good reading and a bad one, meets this fault, and hands the group over to the next. */
    public static Situation deployments(List<Contestant> monitors, String request, String error) {
        return new Situation("the other two follow it in the same group", play -> {
            var trial = play.trial();
            for (var number = 1; number <= monitors.size(); number++) {
                var fault = trial.cluster().next(request).failWith(error);
                trial.topics().send(0, "c" + number + "=sensor error", "c" + number + "=-18");
                var kind = monitors.get(number - 1);
                var monitor = trial.start(kind, new ClientSettings(trial.cluster().bootstrapServers()));
                play.runUntil(monitor, () -> fault.hits() > 0);
                play.feedUntil(monitor, trial.ledger()::isClosed);
                play.finish(monitor);
                monitor.stop();
                trial.await(monitor::hasEnded);
                System.out.printf("%s survives %s, processes %s, and hands over at offset %d%n", kind.name(), error,
                    monitor.processed().getFirst(), trial.ledger().committed(0));
            }
        });
    }
}
