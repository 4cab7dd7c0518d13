package ownbroker.checks.lab36;

import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Quorum;

/** Only {@code ./lab check 36 --challenge} runs these checks. */
@OnBrokers(3)
@DisplayName("Lab 36, the challenge: A node that holds no election without a chance")
class LoneNodeChallenge {
    /** Several election timeouts, so that a node which still holds elections can't be quiet for that long. */
    private static final Duration QUIET = Duration.ofSeconds(6);

    @Test
    @DisplayName("steps down when it's alone, keeps its term, and elects a leader when another node is back")
    void alone(Brokers brokers, Caller caller) {
        var quorum = new Quorum(brokers, caller);
        var last = quorum.awaitAgreement("Three new nodes must still elect a leader.").leader();

        brokers.othersThan(last).forEach(brokers::kill);

        brokers.await("the leader that node " + last + " names", "no leader", () -> quorum.viewOf(last).equals(Quorum.View.NONE),
            () -> quorum.viewOf(last), "A leader without a majority must still step down, or its clients never look elsewhere.");
        var firstTerm = quorum.termOf(last);
        brokers.await("the term of node " + last + ", which is alone", "the same one for " + QUIET.toSeconds() + " s", () -> {
            var term = quorum.termOf(last);
            return !brokers.happensWithin(QUIET, () -> quorum.termOf(last) > term);
        }, () -> "it has grown from " + firstTerm + " to " + quorum.termOf(last),
            "It can't win, but it writes each term to disk, and the last one would unseat a healthy leader when it returns.");

        brokers.start(List.of(brokers.othersThan(last).getFirst()));
        quorum.awaitAgreement("Two nodes are a majority, so the wait must end.");
    }
}
