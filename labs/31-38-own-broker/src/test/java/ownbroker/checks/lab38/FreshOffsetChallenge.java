package ownbroker.checks.lab38;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Requests;
import ownbroker.checks.Topic;

/** Only {@code ./lab check 38 --challenge} runs these checks. */
@OnBrokers(3)
@DisplayName("Lab 38, the challenge: A cluster whose offsets are never stale")
class FreshOffsetChallenge {
    /** A leader that is asked later than this may have stepped down by itself, so its refusal would prove nothing. */
    private static final Duration IN_TIME = Duration.ofSeconds(1);

    @Test
    @DisplayName("answers OffsetFetch with one follower, but not without any")
    void isolated(Brokers brokers, Caller caller) {
        var readings = Topic.create(brokers, caller, "readings", 1);
        readings.commit("monitors", 0, 7);
        brokers.kill(brokers.othersThan(readings.coordinator("monitors")).getFirst());
        caller.expect("the offset of monitors", readings.committed("monitors", 0), 7L, "Two nodes are a majority.");
        var coordinator = readings.coordinator("monitors");

        var beforeKill = System.nanoTime();
        brokers.awake().stream().filter(node -> node != coordinator).forEach(brokers::kill);
        var fetch = caller.send(coordinator, Requests.committed("monitors", "readings", 0));
        var delay = Duration.ofNanos(System.nanoTime() - beforeKill);

        caller.expectNoSuccess("the answer to OffsetFetch just after the last follower has died", fetch, Duration.ofSeconds(4),
            "For all this node knows, the other two have a new leader and a newer commit. The consumer would repeat records.");
        Assumptions.assumeTrue(delay.compareTo(IN_TIME) < 0, "the computer is busy, so the check asked too late");
    }
}
