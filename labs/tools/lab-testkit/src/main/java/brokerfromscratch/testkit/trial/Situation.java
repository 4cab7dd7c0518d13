package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.Observer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.apache.kafka.common.protocol.ApiKeys;

/** One of our tests for a fixed monitor. Each counts requests and not seconds, so it plays the same on a busy computer. */
public final class Situation {
    /** More than the ten attempts after which error handlers usually give up. */
    static final int MANY = 11;
    private static final int MOST_ATTEMPTS = 50;

    interface Script {
        void run(Play play) throws Exception;
    }

    private final String title;
    private final Script script;

    Situation(String title, Script script) {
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
            var attempts = new AtomicInteger();
            play.trial().beforeWork((container, _) -> attempts.addAndGet(container.equals("broken") ? 1 : 0));
            play.trial().topics().send(0, "c1=-18", "c2=sensor error", "broken=-17");
            play.trial().topics().send(1, "c4=-16");
            play.start();
            play.runUntil(() -> play.trial().ledger().isClosed() || attempts.get() > MOST_ATTEMPTS);
            if (attempts.get() > MOST_ATTEMPTS) {
                throw play.failure("a reading whose work always fails becomes a dead letter",
                    "it's still trying broken=-17 after " + MOST_ATTEMPTS + " attempts", null);
            }
            play.finish();
        });
    }

    /** Three in a row reach each place that commits: after either partition, and after the poll. */
    public static Situation rejectedCommits(String error) {
        return new Situation("three commits are rejected", play -> refuse(play, 3, "OffsetCommit", error));
    }

    public static Situation commitTimesOut() {
        return new Situation("the coordinator is away until " + MANY + " commits have timed out", play -> {
            sendToBothPartitions(play);
            play.trial().consumerCalls().timeOutCommits(MANY);
            survive(play, MANY, play.trial().consumerCalls()::timedOutCommits);
        });
    }

    public static Situation missingPermission(String request, String error) {
        return new Situation("a permission is missing for a moment", play -> refuse(play, 2, request, error));
    }

    /** No monitor has to survive this error, but it must lose nothing. */
    public static Situation seriousError(String request) {
        var error = request.equals("Fetch") ? "CORRUPT_MESSAGE" : "UNKNOWN_SERVER_ERROR";
        return new Situation(request + " fails with an unusual error", play -> {
            play.allowStops(2);
            refuse(play, 2, request, error);
        });
    }

    private static void refuse(Play play, int count, String request, String error) throws Exception {
        sendToBothPartitions(play);
        survive(play, count, play.trial().cluster().next(count, request).failWith(error)::hits);
    }

    private static void sendToBothPartitions(Play play) throws Exception {
        play.trial().topics().send(0, "c1=-18");
        play.trial().topics().send(1, "c2=-17");
    }

    /** A monitor can be done before the last fault, because an asynchronous commit doesn't time out. */
    private static void survive(Play play, int count, IntSupplier faults) throws Exception {
        var ledger = play.trial().ledger();
        play.start();
        play.runUntil(() -> faults.getAsInt() > 0 || ledger.isClosed());
        while (faults.getAsInt() < count && !ledger.isClosed()) {
            var before = faults.getAsInt();
            play.feedUntil(() -> faults.getAsInt() > before || faults.getAsInt() == count || ledger.isClosed());
        }
        play.feedUntil(ledger::isClosed);
        play.finish();
    }

    public static Situation slowService() {
        return new Situation("the work times out twice", play -> {
            play.trial().topics().send(0, "c1=-18", "flaky=-17", "c3=-16");
            play.start();
            play.finish();
        });
    }

    /** Whichever partition comes second, its work isn't done when a commit after the first one reaches the broker. */
    public static Situation slowServiceInBothPartitions() {
        return new Situation("the work times out in both partitions of one poll", play -> {
            play.trial().topics().send(0, "flaky=-18");
            play.trial().topics().send(1, "flaky=-17");
            play.start();
            play.finish();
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
            started.complete(play.start());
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
                var monitor = play.start(kind, trial.settings());
                play.runUntil(() -> fault.hits() > 0);
                play.feedUntil(trial.ledger()::isClosed);
                play.finish();
                monitor.stop();
                trial.await(monitor::hasEnded);
                System.out.printf("%s survives %s, processes %s, and hands over at offset %d%n", kind.name(), error,
                    monitor.processed().getFirst(), trial.ledger().committed(0));
            }
        });
    }
}
