package ownbroker.checks.rules;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("35")
@Tag("35-expire")
@DisplayName("Lab 35, step 2: Group.expireMembers")
class ExpiryTest extends GroupScenario {
    static final String SECOND_TIMEOUT = "This member's time was up, too, but the other removal has begun a new phase, "
        + "so the group waits for it all over again.";

    @Test
    @Order(1)
    @DisplayName("silent members are removed, and the others rebalance")
    void silent() {
        begin("Anna", "Ben", "Cleo");
        tickAfter(20, "Cleo");
        expectMembers("[Anna, Ben, Cleo]", "No session has ended yet.");
        tickAfter(30, "Cleo");
        expectMembers("[Cleo]", "Nobody reads the partitions of a member that has crashed.");
        expect("the response to Cleo's heartbeat", Errors.REBALANCE_IN_PROGRESS, heartbeat("Cleo"),
            "The partitions of a removed member need a new owner.");
    }

    @Test
    @Order(2)
    @DisplayName("healthy members stay for as long as they like")
    void healthy() {
        begin("Anna", "Ben");
        tickAfter(3_600, "Anna", "Ben");
        expectMembers("[Anna, Ben]", "A member can't be late while nobody is waiting for it.");
        expect("the response to Anna's heartbeat", Errors.NONE, heartbeat("Anna"), "Nothing has changed, so she can read on.");
    }

    @Test
    @Order(3)
    @DisplayName("a member that doesn't join again is removed, but not one that waits for it")
    void late() {
        begin("Anna", "Ben");
        tickAfter(3_600, "Anna", "Ben");
        join("Cleo");
        tickAfter(60, "Anna");
        require(names().contains("Cleo"), "Cleo was removed", "Her heartbeats can't reach you while you hold her JoinGroup.");
        expectMembers("[Anna, Cleo]", "Ben's session is over, but Anna still has time to join again.");
        tickAfter(250, "Anna");
        expectMembers("[Cleo]", "Anna's program hangs, so Cleo would wait forever. Cleo herself has come in time.");
        expect("the generation", 2, generation(), "Cleo has nobody left to wait for.");
    }

    @Test
    @Order(4)
    @DisplayName("a leader that never sends its plan is removed")
    void noPlan() {
        begin("Anna");
        join("Ben");
        join("Anna");
        tell("Ben sends SyncGroup and waits for Anna's plan.");
        hold("Ben", true);
        tickAfter(200, "Anna");
        expectMembers("[Anna, Ben]", "Anna still has time, and Ben's heartbeats can't reach you while he waits.");
        tickAfter(110, "Anna");
        expectMembers("[Ben]", "A member can keep the others waiting at the second meeting, too.");
    }

    @Test
    @Order(5)
    @DisplayName("each member gets the time that it has asked for")
    void ownTimeout() {
        begin("Anna", "Ben");
        tell("But Ben has asked for a rebalance timeout of 600 s.");
        member("Ben").read("request", JoinGroupRequestData.class).setRebalanceTimeoutMs(600_000);
        join("Anna");
        tickAfter(400, "Ben");
        expectMembers("[Anna, Ben]", "Ben's program may take ten minutes between two polls.");
    }

    @Test
    @Order(6)
    @DisplayName("two members that hang are removed together")
    void twoHang() {
        begin("Anna", "Ben");
        Stream.of("Cleo", "Anna", "Ben").forEach(this::join);
        tell("Cleo sends SyncGroup and waits for Anna's plan. Anna's and Ben's programs hang.");
        hold("Cleo", true);
        tickAfter(310, "Anna", "Ben");
        expectMembers("[Cleo]", names().equals(List.of("Ben", "Cleo")) ? SECOND_TIMEOUT : "Only Cleo has come to this meeting.");
    }

    @Test
    @Order(7)
    @DisplayName("exactly the right members are removed, in generated situations")
    void generated() throws IOException {
        new ExpirySituations(this).expireMembers();
    }

    private void begin(String... names) {
        stableGroup("expireMembers", names);
        tell("The session timeout is %d s, and the rebalance timeout is %d s.", SESSION_SECONDS, REBALANCE_SECONDS);
    }

    private void tickAfter(int seconds, String... alive) {
        tell("%d s pass, with heartbeats from %s.", seconds, String.join(" and ", alive));
        sandbox.pass(seconds * 1_000L);
        Stream.of(alive).forEach(this::heartbeat);
        andRespond(() -> group().call("expireMembers"));
    }

    private void expectMembers(String expected, String why) {
        expect("the members", expected, names(), why);
    }
}
