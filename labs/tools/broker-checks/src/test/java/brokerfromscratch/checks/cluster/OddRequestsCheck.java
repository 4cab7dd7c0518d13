package brokerfromscratch.checks.cluster;

import minibroker.simulator.SeededRuns;
import minibroker.simulator.SeededRuns.Run;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

/**
 * Sends {@link OddRequests} of every kind that a broker advertises, to brokers that measure their requests. An exception that
 * would stop a real broker fails the simulation. A seed that fails prints how to repeat it.
 */
@DisplayName("After each well-formed but odd request, a plain one is answered")
@Tag("long")
class OddRequestsCheck {
    private static final SeededRuns RUNS = SeededRuns.of("labs/tools/broker-checks", OddRequestsCheck.class);
    private static final int FEW_SEEDS = 2;
    private static final int SEEDS = 20;

    @Test
    @DisplayName("by a single broker")
    void singleBroker() {
        RUNS.check(FEW_SEEDS, OddRequestsCheck::askSingleBroker);
    }

    @Test
    @DisplayName("by a cluster, with and without a majority")
    void cluster() {
        RUNS.check(FEW_SEEDS, OddRequestsCheck::askCluster);
    }

    @Test
    @DisplayName("by a cluster in which replies throw, in whichever turn")
    void failingReplies() {
        RUNS.check(1, OddRequestsCheck::askFailingCluster);
    }

    @Test
    @DisabledIfSystemProperty(named = "seeds", matches = ".+", disabledReason = "the tests above run these seeds")
    @Tag("release")
    @DisplayName("with more seeds")
    void moreSeeds() {
        RUNS.check(SEEDS, OddRequestsCheck::askSingleBroker);
        RUNS.check(SEEDS, OddRequestsCheck::askCluster);
        RUNS.check(SEEDS, OddRequestsCheck::askFailingCluster);
    }

    private static void askSingleBroker(Run run) {
        var session = new OddSession(run, 1);
        session.sendOddRequests();
        session.restartAll();
    }

    private static void askCluster(Run run) {
        var session = new OddSession(run, 3);
        session.sendOddRequests();
        session.loseMajority();
        session.sendOddRequests();
        session.restartAll();
    }

    private static void askFailingCluster(Run run) {
        var session = new OddSession(run, 3);
        session.sendOddRequestsWithFailures();
        session.restartAll();
    }
}
