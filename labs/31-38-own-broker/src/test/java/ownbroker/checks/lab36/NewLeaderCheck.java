package ownbroker.checks.lab36;

import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.outside.Brokers;
import brokerfromscratch.testkit.outside.Caller;
import brokerfromscratch.testkit.outside.OnBrokers;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import ownbroker.checks.Quorum;

@Step(3)
@OnBrokers(3)
@DisplayName("Three nodes of which some fail")
class NewLeaderCheck {
    @Test
    @DisplayName("elect another leader in a higher term, and remember their terms through a kill")
    void replaced(Brokers brokers, Caller caller) {
        var quorum = new Quorum(brokers, caller);
        var first = quorum.awaitAgreement("Three nodes elect a leader.");
        brokers.kill(first.leader());
        var second = quorum.awaitAgreement("Two of three nodes are a majority. A node that does not answer must not block them.");
        expectHigher(caller, second, first, "Each election has a new term.");

        brokers.startAll();
        var third = quorum.awaitAgreement("A node that returns learns the leader and its term from the next heartbeat.");
        brokers.restartAll();

        expectHigher(caller, quorum.awaitAgreement("Three nodes elect a leader."), third,
            "A node writes its term and its vote to a file before it answers. Otherwise it can vote twice in one term.");
    }

    @Test
    @DisplayName("have no leader as long as only one of them runs")
    void minority(Brokers brokers, Caller caller) {
        var quorum = new Quorum(brokers, caller);
        var leader = quorum.awaitAgreement("Three nodes elect a leader.").leader();

        brokers.othersThan(leader).forEach(brokers::kill);

        brokers.await("the leader that the last node names", "no leader", () -> quorum.viewOf(leader).leader() != leader,
            () -> quorum.viewOf(leader),
            "For all it knows, the others run, and have elected another one. A leader gives up when no "
                + "majority has answered it for a few seconds.");
        var isElected = brokers.happensWithin(Duration.ofSeconds(4), () -> quorum.viewOf(leader).leader() == leader);
        caller.expect("the leader that the last node names", isElected ? "itself" : "no leader", "no leader",
            "A majority is two of the three voters, however many of them answer.");
    }

    private static void expectHigher(Caller caller, Quorum.View now, Quorum.View before, String why) {
        caller.expect("the term of the new leader", now.term(), now.term() > before.term(), "more than " + before.term(), why);
    }
}
