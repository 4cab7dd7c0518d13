package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.faults.Call;
import brokerfromscratch.testkit.faults.Observer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The situations in which a dead letter or the work goes through an {@link Outage}. Each fails with the error of the lab's story,
 * fails with other errors, and hangs. A monitor may wait, retry or set the reading aside, but it must not lose it.
 */
public final class Outages {
    private static final String SLOW = "slow=-17";

    private interface Cause {
        /** Starts the monitor, too. Returns what ends the fault. */
        Runnable begin(Play play, Outage outage);
    }

    private Outages() {}

    /** A monitor writes dead letters in two places, so each fault meets both kinds of bad reading. */
    public static List<Situation> ofDeadLetters() {
        return Stream.of(
            forBothKinds("for a while, it may not write dead letters", refusal("TOPIC_AUTHORIZATION_FAILED")),
            forBothKinds("a dead letter gets no response for hours", Outages::holdDeadLetters),
            forBothKinds("the producer gives a dead letter up with a timeout", refusal("REQUEST_TIMED_OUT")),
            forBothKinds("for a while, the broker finds dead letters too large", refusal("MESSAGE_TOO_LARGE")))
            .flatMap(situations -> situations).toList();
    }

    private static Stream<Situation> forBothKinds(String title, Cause cause) {
        return Stream.of("c2=sensor error", "broken=-17").map(reading -> situation(title, reading, true, cause));
    }

    /** With a single retry, the producer soon fails as it otherwise does after {@code delivery.timeout.ms}. */
    private static Cause refusal(String error) {
        return (play, outage) -> {
            var cluster = play.trial().cluster();
            var rule = cluster.next(Integer.MAX_VALUE, "Produce").failWith(error);
            cluster.observe(new Observer() {
                @Override
                public void fault(Call call, String what) {
                    outage.countFailure();
                }
            });
            play.start(new ClientSettings(cluster.bootstrapServers(), 1));
            return rule::cancel;
        };
    }

    private static Runnable holdDeadLetters(Play play, Outage outage) {
        play.trial().cluster().observe(new Observer() {
            @Override
            public void request(Call call) {
                if (call.header().apiKey() == ApiKeys.PRODUCE && !outage.isOver()) {
                    try {
                        outage.hang("Produce");
                    } catch (InterruptedIOException _) {
                        // the broker is being closed
                    }
                }
            }
        });
        play.countLateDeadLettersIf(outage::hasHung);
        play.start();
        return () -> {};
    }

    public static List<Situation> ofWork() {
        return List.of(
            situation("the work times out again and again", SLOW, false, work((outage, story) -> {
                outage.countFailure();
                story.tell("fault", "the work times out for " + SLOW);
                throw new SocketTimeoutException("the alarm service is slow");
            })),
            situation("the work fails with an unchecked exception", SLOW, true, work((outage, story) -> {
                outage.countFailure();
                story.tell("fault", "the work throws an IllegalStateException for " + SLOW);
                throw new IllegalStateException("the alarm service has no free connection");
            })),
            situation("the work hangs for hours", SLOW, true, work((outage, _) -> {
                outage.hang("the work for " + SLOW);
                throw new SocketTimeoutException("the alarm service is slow");
            })));
    }

    private interface FailingWork {
        void run(Outage outage, Story story) throws IOException;
    }

    private static Cause work(FailingWork work) {
        return (play, outage) -> {
            play.trial().beforeWork((container, celsius) -> {
                if (SLOW.equals(container + "=" + celsius) && !outage.isOver()) {
                    work.run(outage, play.trial().story());
                }
            });
            play.start();
            return () -> {};
        };
    }

    /** @param mayStop true if the monitor may stop once, and leave the reading to its successor */
    private static Situation situation(String title, String reading, boolean mayStop, Cause cause) {
        return new Situation(title, play -> {
            var trial = play.trial();
            trial.topics().send(0, "c1=-18", reading, "c3=-16");
            play.allowStops(mayStop ? 1 : 0);
            try (var outage = new Outage(trial)) {
                var end = cause.begin(play, outage);
                trial.await(play.orFailure(() -> trial.ledger().isClosed() || outage.hasLastedLongEnough()));
                play.requireNothingLost();
                if (outage.hasHung()) {
                    play.requireKnownWaits();
                }
                end.run();
            }
            play.finish(reading);
        });
    }
}
