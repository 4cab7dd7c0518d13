package minibroker.group;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.group.Groups.GENERATION;
import static minibroker.group.Groups.answered;
import static minibroker.group.Groups.bytes;
import static minibroker.group.Groups.member;
import static minibroker.group.Groups.partitions;
import static minibroker.group.Groups.stable;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import java.util.Map;
import minibroker.group.GroupMetadata.State;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Write the group")
class GenerationCheck {
    @Test
    @DisplayName("the first members wait until the broker begins their generation")
    @Must("first")
    void first() {
        var group = new ClassicGroup(GroupMetadata.NEW);
        expect("the answers after a has joined an empty group", group.join(member("a"))).toBe(Map.of(),
            "More members are probably starting. Nobody is answered before the broker calls beginGeneration().");
        expect("the answers after b has joined, too", group.join(member("b"))).toBe(Map.of(),
            "All known members have joined, but the group was empty before. Only the broker knows how long to wait.");
        expect("the state", group.metadata().state()).toBe(State.PREPARING_REBALANCE,
            "A member has joined, so the group prepares a generation.");
        expect("the answers of beginGeneration()", group.beginGeneration()).toBe(answered("a", "b"),
            "Both members wait for the answer to their JoinGroup request.");
        expect("the generation", group.metadata().generation()).toBe(1, "Each generation has the number after the last one.");
    }

    @Test
    @DisplayName("all members that wait receive the partitions that the leader has sent")
    @Must("assign")
    void assigns() {
        var group = joined("a", "b", "c");
        expect("the leader", List.of("a", "b", "c").contains(group.metadata().leader())).toBe(true,
            "One of the members that have joined is the leader. Without one, nobody assigns partitions.");
        var leader = group.metadata().leader();
        var followers = List.of("a", "b", "c").stream().filter(id -> !id.equals(leader)).toList();
        expect("the answers after a follower has called sync", group.sync(followers.get(0), Map.of())).toBe(Map.of(),
            "The leader has not sent the assignments yet, so there is nothing to answer.");
        expect("the answers after the leader has called sync", group.sync(leader,
            Map.of("a", bytes("0,1"), "b", bytes("2,3"), "c", bytes("4,5")))).toBe(answered(followers.get(0), leader),
            "The leader and the follower that has asked before are answered now; the third member has not asked yet.");
        expect("the partitions of b", partitions(group, "b")).toBe("2,3",
            "Keep what the leader has sent for each member: GroupMember.withAssignment().");
        expect("the answers after the last member has called sync", group.sync(followers.get(1), Map.of()))
            .toBe(answered(followers.get(1)), "The assignments are there, so it need not wait.");
    }

    @Test
    @DisplayName("when a member joins, the next generation begins after all others have joined again")
    @Must("again")
    void again() {
        var group = new ClassicGroup(stable("a", "b"));
        expect("the answers after c has joined a and b", group.join(member("c"))).toBe(Map.of(),
            "a and b still read their old partitions. If c gets some of them now, two members read the same ones.");
        expect("the state", group.metadata().state()).toBe(State.PREPARING_REBALANCE,
            "By this state, a and b are told with their next heartbeat that they must join again.");
        expect("the answers after a has joined again", group.join(member("a"))).toBe(Map.of(), "b is still missing.");
        expect("the answers after b has joined again", group.join(member("b"))).toBe(answered("a", "b", "c"),
            "All members have joined: now all of them are answered, together.");
        expect("the generation", group.metadata().generation()).toBe(GENERATION + 1,
            "The number grows by one. After a restart of the broker, the constructor receives the last one.");
        expect("the answers after c has joined once more, while the others have not asked for their partitions",
            group.join(member("c"))).toBe(Map.of(), "Who joined the last generation has not joined the next one. "
            + "Forget who was waiting as soon as they are answered.");
    }

    @Test
    @DisplayName("the calls on the page return what the page shows")
    @Must("again")
    void page() {
        var group = joined("a", "b");
        var leader = group.metadata().leader();
        group.sync(leader.equals("a") ? "b" : "a", Map.of());
        group.sync(leader, Map.of("a", bytes("0-2"), "b", bytes("3-5")));
        expect("the answers after c has joined, when a and b have their partitions", group.join(member("c"))).toBe(Map.of(),
            "a and b do not wait for anything: sync has answered them. Forget who was waiting as soon as they are answered.");
        expect("the answers after a has joined again", group.join(member("a"))).toBe(Map.of(), "b is still missing.");
        expect("the answers after b has joined again", group.join(member("b"))).toBe(answered("a", "b", "c"),
            "All members have joined: now all of them are answered, together.");
        expect("the generation", group.metadata().generation()).toBe(2, "Each generation has the number after the last one.");
    }

    @Test
    @DisplayName("when a member is removed, the others join again, and do not wait for it")
    @Must("again")
    void removed() {
        var group = new ClassicGroup(stable("a", "b", "c"));
        group.remove("b");
        expect("the state after b was removed", group.metadata().state()).toBe(State.PREPARING_REBALANCE,
            "Somebody must take over the partitions of b.");
        group.join(member("a"));
        expect("the answers after c was removed, too", group.remove("c")).toBe(answered("a"),
            "a waited for c only. If nobody looks again after a member has gone, a waits for ever.");
        group.remove("a");
        expect("the state after the last member was removed", group.metadata().state()).toBe(State.EMPTY,
            "Nobody is left who could join again or lead the group.");
    }

    @Test
    @DisplayName("nobody waits for the partitions of a generation that is over")
    @Must("over")
    void over() {
        var group = joined("a", "b");
        var follower = group.metadata().leader().equals("a") ? "b" : "a";
        group.sync(follower, Map.of());
        expect("the answers after the leader was removed, while " + follower + " waits for partitions",
            group.remove(group.metadata().leader())).toBe(answered(Errors.REBALANCE_IN_PROGRESS, follower),
            "No leader will send these partitions. Tell the member that waits for them to join again.");

        group = joined("a", "b");
        follower = group.metadata().leader().equals("a") ? "b" : "a";
        group.sync(follower, Map.of());
        expect("the answers after c has joined, while " + follower + " waits for partitions", group.join(member("c")))
            .toBe(answered(Errors.REBALANCE_IN_PROGRESS, follower),
            "All members must join again, also those that wait for partitions. They cannot do so before they are answered.");
    }

    @Test
    @DisplayName("a member that joins twice counts once")
    @Must("again")
    void countsOnce() {
        var group = new ClassicGroup(stable("a", "b"));
        group.join(member("a"));
        expect("the answers after a has joined for the second time", group.join(member("a"))).toBe(Map.of(),
            "b is still missing. A client that loses its connection sends its request again, so do not count requests.");
    }

    @Test
    @DisplayName("a member that was absent does not become the leader")
    @Must("assign")
    void leaderHasJoined() {
        var group = new ClassicGroup(stable("a", "b", "c"));
        group.join(member("b"));
        group.beginGeneration();                                   // a and c are static members: they keep their places
        expect("the leader after only b has joined", group.metadata().leader()).toBe("b",
            "A leader that has not joined will not send assignments, so nobody gets partitions. Select one of the members "
                + "that wait.");
    }

    @Test
    @DisplayName("the leader's assignments of one generation do not reach the next")
    @Must("assign")
    void forgetsAssignments() {
        var group = new ClassicGroup(stable("a"));
        group.join(member("a"));
        group.sync("a", Map.of("a", bytes("")));
        expect("the partitions of a", partitions(group, "a")).toBe("",
            "The leader decides for each generation anew, and may give a member nothing.");
    }

    @Test
    @DisplayName("a leader that asks again does not change the assignments")
    @Must("assign")
    void leaderAsksAgain() {
        var group = joined("a");
        group.sync("a", Map.of("a", bytes("0-5")));
        expect("the answers after the leader of a stable group has called sync again", group.sync("a", Map.of()))
            .toBe(answered("a"), "It has lost the first answer, and needs another one.");
        expect("the partitions of a", partitions(group, "a")).toBe("0-5",
            "Partitions are assigned once in each generation. This time, the map is empty. Without its partitions, the "
                + "member reads nothing.");
    }

    // ---- code review ----

    @Test
    @DisplayName("a group that was empty waits for more members each time")
    @Review
    void emptyAgain() {
        var group = joined("a");
        group.remove("a");
        for (var id : List.of("b", "c")) {
            expect("the answers after " + id + " has joined a group that was left by all members", group.join(member(id))).toBe(Map.of(),
                "This group is as empty as a new one: more members are probably starting, and the broker begins the generation.");
        }
    }

    @Test
    @DisplayName("the first generation does not begin because a member has left")
    @Review
    void firstOneLeaves() {
        var group = new ClassicGroup(GroupMetadata.NEW);
        group.join(member("a"));
        group.join(member("b"));
        expect("the answers after a and b have joined an empty group, and b was removed", group.remove("b")).toBe(Map.of(),
            "More members are probably starting. Only beginGeneration() begins the first generation, also after remove.");
    }

    private static ClassicGroup joined(String... memberIds) {
        var group = new ClassicGroup(GroupMetadata.NEW);
        List.of(memberIds).forEach(id -> group.join(member(id)));
        group.beginGeneration();
        return group;
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.check(GenerationCalls.class, 200);
    }
}
