package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.SplittableRandom;
import minibroker.runtime.Clock;
import org.apache.kafka.common.errors.UnknownServerException;

/**
 * Makes handlers fail when they reply, in whichever timer or callback that is. A broker that measures its requests reads the
 * clock at each reply, so a clock that throws reaches every handler, and the broker needs no code for this test.
 */
final class PlantedFailures {
    /** These run the steps of many requests, so a step's own guard must come after them. */
    private static final Set<String> DISPATCHERS = Set.of("Timers.runDue", "Mailbox.runEvents", "Purgatory.wake",
            "PeerConnection.frame", "ClusterMetadata.answered", "ReadBarrier.endRound", "CoordinatedGroup.perform");
    private static final Set<String> GUARDS = Set.of("RequestGuard.begin", "RequestGuard.guard");
    private static final String REPLY = "MeasuredHandler$Measurement.answered";
    private static final int ONE_IN_THIS_MANY = 8;

    private final SplittableRandom random;
    private boolean isOn;
    private int planted;

    PlantedFailures(SplittableRandom random) {
        this.random = random;
    }

    /** Switches the failures on or off while {@code scenario} runs. */
    void during(boolean on, Runnable scenario) {
        var wasOn = isOn;
        isOn = on;
        scenario.run();
        isOn = wasOn;
    }

    int planted() {
        return planted;
    }

    Clock around(Clock clock) {
        return new Clock() {
            @Override
            public long wallMs() {
                return clock.wallMs();
            }

            @Override
            public long nanos() {
                if (isOn && isReplying()) {
                    assertIsGuarded();
                    failNowAndThen();
                }
                return clock.nanos();
            }
        };
    }

    private static boolean isReplying() {
        return StackWalker.getInstance().walk(frames -> frames.limit(4).map(PlantedFailures::nameOf).anyMatch(REPLY::equals));
    }

    /** Without a guard of its own, a step would stop the broker, or fail the request that has woken it. */
    private static void assertIsGuarded() {
        var nearest = StackWalker.getInstance().walk(frames -> frames.map(PlantedFailures::nameOf)
                .filter(name -> GUARDS.contains(name) || DISPATCHERS.contains(name)).findFirst());
        assertThat(nearest).as("the code that runs this reply; wrap the callback in Responder.guarded").get().isIn(GUARDS);
    }

    /** An {@code ApiException} takes the same way as any other, but doesn't fill the test's output with stack traces. */
    private void failNowAndThen() {
        if (random.nextInt(ONE_IN_THIS_MANY) == 0) {
            planted++;
            throw new UnknownServerException("planted by the test");
        }
    }

    private static String nameOf(StackWalker.StackFrame frame) {
        return frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1) + "." + frame.getMethodName();
    }
}
