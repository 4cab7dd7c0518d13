package ownbroker.checks.rules;

import java.io.IOException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("35")
@Tag("35-right-to-commit")
@DisplayName("Lab 35, step 3: Group.requireRightToCommit")
class ZombieTest extends GroupScenario {
    private static final String TASK = "requireRightToCommit";

    @Test
    @Order(1)
    @DisplayName("a member may commit until it gives up its partitions")
    void owner() {
        stableGroup(TASK, "Anna");
        expect("the error", Errors.NONE, commit("Anna", 1), "She is reading under the current plan.");
        join("Ben");
        expect("the error", Errors.NONE, commit("Anna", 1),
            "She still owns her partitions, and Ben should begin where she stops.");
    }

    @Test
    @Order(2)
    @DisplayName("a commit under an old plan is refused")
    void zombies() {
        stableGroup(TASK, "Anna", "Ben");
        leave("Ben");
        var why = "Ben is no longer a member. This error tells him to join as a new member.";
        expect("the error", Errors.UNKNOWN_MEMBER_ID, commit("Ben", 1), why);
        join("Anna");
        sendPlan("Anna");
        tell("Generation 2 is stable.");
        expect("the error", Errors.UNKNOWN_MEMBER_ID, commit("Ben", 1), why);
        expect("the error", Errors.ILLEGAL_GENERATION, commit("Anna", 1),
            "This request was delayed, and its sender may have other partitions by now.");
    }

    @Test
    @Order(3)
    @DisplayName("a tool may commit only while nobody reads")
    void tool() {
        stableGroup(TASK, "Anna");
        expect("the error", Errors.UNKNOWN_MEMBER_ID, commitAsTool(),
            "Anna's next commit would silently undo the operator's change. Both errors apply, because a tool is no member.");
        expectRefused(commit("Anna", -1), "Without a generation, you can't tell under which plan she has read.");
        leave("Anna");
        expect("the error", Errors.NONE, commitAsTool(), "The operator must be able to rewind a group that has stopped.");
    }

    @Test
    @Order(4)
    @DisplayName("a former member can't commit for an empty group")
    void emptyGroup() {
        stableGroup(TASK, "Anna", "Ben");
        leave("Ben");
        join("Anna");
        leave("Anna");
        expect("the error", Errors.UNKNOWN_MEMBER_ID, commit("Ben", 1), "Ben would overwrite Anna's last commit.");
    }

    @Test
    @Order(5)
    @DisplayName("a member's commit renews its session")
    void session() {
        stableGroup(TASK, "Anna");
        expectRenewed();
        join("Ben");
        expectRenewed();
    }

    @Test
    @Order(6)
    @DisplayName("exactly the right commits are accepted, in generated situations")
    void generated() throws IOException {
        new ZombieSituations(this).requireRightToCommit();
    }

    private void expectRenewed() {
        tell("30 s pass without a heartbeat.");
        sandbox.pass(30_000);
        var before = member("Anna").read("sessionEndsAtMs", Long.class);
        commit("Anna", 1);
        require(member("Anna").read("sessionEndsAtMs", Long.class) > before, "Anna's session ends as early as before",
            "A member that commits is alive, even if its heartbeats are delayed.");
    }

    private Errors commit(String name, int generation) {
        tell("%s commits with generation %d.", name, generation);
        return errorOf(() -> group().call(TASK, idOf(name), generation));
    }

    private Errors commitAsTool() {
        tell("A tool commits with an empty member id and generation -1.");
        return errorOf(() -> group().call(TASK, "", -1));
    }

    private void expectRefused(Errors error, String why) {
        require(error == Errors.UNKNOWN_MEMBER_ID || error == Errors.ILLEGAL_GENERATION,
            "the error: expected UNKNOWN_MEMBER_ID or ILLEGAL_GENERATION, got " + error, why);
    }
}
