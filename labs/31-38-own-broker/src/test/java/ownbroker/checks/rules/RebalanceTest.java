package ownbroker.checks.rules;

import java.io.IOException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("35")
@Tag("35-rebalance")
@DisplayName("Lab 35, step 1: Group.rebalance")
class RebalanceTest extends GroupScenario {
    private static final String READING = "A member that hasn't joined again may still be reading under the old plan.";
    private static final String COMPLETE = "Every member has joined, so one new generation begins.";

    @Test
    @Order(1)
    @DisplayName("a generation begins when the last member has joined")
    void barrier() {
        stableGroup("rebalance", "Anna", "Ben");
        join("Cleo");
        expect("the generation", 1, generation(), READING);
        expectToldToJoin("Anna", "Only this error tells her to give up her partitions.");
        join("Anna");
        expect("the generation", 1, generation(), READING);
        join("Ben");
        expect("the generation", 2, generation(), COMPLETE);
        sendPlan("Anna");
        join("Dora");
        expect("the generation", 2, generation(), READING);
    }

    @Test
    @Order(2)
    @DisplayName("a member that leaves begins a rebalance, or completes one")
    void leaving() {
        stableGroup("rebalance", "Anna", "Ben", "Cleo");
        leave("Cleo");
        expectToldToJoin("Anna", "Cleo's partitions need a new owner.");
        join("Anna");
        expect("the generation", 1, generation(), READING);
        leave("Ben");
        expect("the generation", 2, generation(), "Anna was waiting only for Ben.");
    }

    @Test
    @Order(3)
    @DisplayName("a member that joins before the plan is there begins another rebalance")
    void duringSync() {
        stableGroup("rebalance", "Anna");
        join("Ben");
        join("Anna");
        expect("the generation", 2, generation(), COMPLETE);
        join("Cleo");
        expectToldToJoin("Ben", "The coming plan has no partitions for Cleo.");
        expect("the generation", 2, generation(), "Anna and Ben have joined for generation 2, but not for the next one.");
    }

    @Test
    @Order(4)
    @DisplayName("an empty group waits for its next member")
    void empty() {
        stableGroup("rebalance", "Anna");
        leave("Anna");
        var before = generation();
        join("Ben");
        expect("the generation", before + 1, generation(), COMPLETE);
        sendPlan("Ben");
    }

    @Test
    @Order(5)
    @DisplayName("enter is called when the phase changes, and only then")
    void entering() {
        var why = "Without enter, the waiting threads sleep on, and the new phase's clock doesn't start.";
        stableGroup("rebalance", "Anna");
        require(entersWhenJoining("Ben"), "rebalance didn't call enter", why);
        require(!entersWhenJoining("Cleo"), "rebalance called enter in the same phase",
            "Each new member would restart the clock that limits this wait.");
        require(entersWhenJoining("Anna"), "rebalance didn't call enter", why);
    }

    @Test
    @Order(6)
    @DisplayName("a generation begins neither early nor late, in generated situations")
    void generated() throws IOException {
        new RebalanceSituations(this).rebalance();
    }

    private boolean entersWhenJoining(String name) {
        var before = sandbox.callsOf("Group.enter");
        join(name);
        return sandbox.callsOf("Group.enter") > before;
    }

    private void expectToldToJoin(String name, String why) {
        expect("the response to " + name + "'s heartbeat", Errors.REBALANCE_IN_PROGRESS, heartbeat(name), why);
    }
}
