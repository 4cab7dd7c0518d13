package ownbroker.checks.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;

/**
 * Plays consumers that join, leave and sync in any order, and follows what their group must do about it. It keeps its own copy
 * of all flags and times, so an answer that changes the real ones can't mislead it.
 */
abstract class GroupPlay extends Situations {
    enum Phase { STABLE, JOINING, SYNCING }

    final List<Player> members = new ArrayList<>();
    final List<Player> formerMembers = new ArrayList<>();
    Yours group;
    Phase phase;
    long phaseBeganMs;
    int generation;
    private final boolean hasSessions;

    /** One consumer. */
    static final class Player {
        final String name;
        final Yours member;
        final JoinGroupRequestData request;
        boolean hasRejoined;
        boolean isWaiting;
        long sessionEndsAtMs;

        Player(String name, Yours member) {
            this.name = name;
            this.member = member;
            this.request = member.read("request", JoinGroupRequestData.class);
        }

        String id() {
            return member.read("id", String.class);
        }

        @Override
        public String toString() {
            return name;
        }
    }

    GroupPlay(Scenario test, String task) {
        super(test);
        Yours.need("Group", task);
        hasSessions = Yours.has("Member", "renewSession");
    }

    /** Begins with a group that is stable, or new if it has no members. */
    void begin(int count) {
        members.clear();
        formerMembers.clear();
        group = Yours.create("Group", Yours.create("State"));
        phase = Phase.STABLE;
        generation = 0;
        for (int index = 0; index < count; index++) {
            join(newPlayer());
        }
        if (phase == Phase.JOINING) {
            join(members.get(0));
        }
        if (count > 0) {
            sync(members.get(0));
        }
        startOver();
        tell(count == 0 ? "A group is new." : "A group is stable in generation %d, with the members %s.", generation,
            List.copyOf(members));
    }

    Player newPlayer() {
        var index = members.size() + formerMembers.size();
        return new Player(GroupScenario.nameOf(index), GroupScenario.anyMember(dice, index));
    }

    /** Most events bring a rebalance forward, so that the group gets through many of them. */
    void anyEvent() {
        var behind = members.stream().filter(each -> !each.isWaiting).toList();
        if (members.isEmpty() || dice.oneIn(7)) {
            join(newPlayer());
        } else if (dice.oneIn(7)) {
            var player = dice.oneOf(members);
            tell("%s leaves.", player);
            change(() -> group.call("leave", player.id()), List.of(player));
        } else if (phase == Phase.STABLE || dice.oneIn(6)) {
            join(dice.oneOf(members));
        } else if (phase == Phase.JOINING) {
            join(dice.oneOf(behind));
        } else {
            sync(dice.oneOf(behind));
        }
    }

    void join(Player player) {
        tell(!members.contains(player) ? "%s joins." : player.hasRejoined ? "%s repeats the JoinGroup." : "%s joins again.",
            player);
        if (!members.contains(player)) {
            members.add(player);
            realMembers().put(player.id(), player.member.object());
        }
        player.hasRejoined = true;
        player.member.write("hasRejoined", true);
        change(() -> group.call("rebalance"), List.of());
        if (player.hasRejoined) {
            hold(player, true);
        }
    }

    private void sync(Player player) {
        if (player != members.get(0)) {
            tell("%s sends SyncGroup, and waits for the plan.", player);
            hold(player, true);
            return;
        }
        tell("%s sends the plan.", player);
        // A plan can leave a member without partitions.
        var plan = members.stream().filter(each -> !dice.oneIn(4))
            .map(each -> new SyncGroupRequestAssignment().setMemberId(each.id()).setAssignment(new byte[8])).toList();
        group.call("sync", new SyncGroupRequestData().setMemberId(player.id()).setGenerationId(generation).setAssignments(plan));
        enter(Phase.STABLE);
        members.stream().filter(each -> each == player || each.isWaiting).forEach(each -> hold(each, false));
    }

    private void change(Runnable call, List<Player> leaving) {
        var entered = sandbox.callsOf("Group.enter");
        call.run();
        expectRebalance(leaving, sandbox.callsOf("Group.enter") > entered);
    }

    /** Follows the group after a member has joined, or these have left. */
    void expectRebalance(List<Player> leaving, boolean hasEntered) {
        members.removeAll(leaving);
        formerMembers.addAll(leaving);
        expectMembers();
        var missing = members.stream().filter(each -> !each.hasRejoined).toList();
        if (members.isEmpty()) {
            // Nobody can see the phase of an empty group.
            generation = group.read("generation", Integer.class);
            phase = Phase.STABLE;
        } else if (missing.isEmpty()) {
            expectNewGeneration();
            expectEntered(true, hasEntered);
        } else {
            expect("the generation", generation, realGeneration(),
                missing.get(0) + " hasn't joined again, and so wouldn't learn of a new generation.");
            expect("the phase", Phase.JOINING, realPhase(), "Only this phase tells " + missing.get(0) + " to join again.");
            expectEntered(phase != Phase.JOINING, hasEntered);
            if (phase != Phase.JOINING) {
                enter(Phase.JOINING);
                missing.stream().filter(each -> each.isWaiting).forEach(each -> hold(each, false));
            }
        }
    }

    private void expectNewGeneration() {
        expect("the generation", ++generation, realGeneration(), "Every member has joined, so one new generation begins.");
        expect("the phase", Phase.SYNCING, realPhase(), "sync takes the leader's plan only in the phase SYNCING.");
        for (var player : members) {
            var response = player.member.read("response", JoinGroupResponseData.class);
            expect("the generation in a member's response", generation, response == null ? null : response.generationId(),
                "beginGeneration prepares the responses, which join returns.");
            player.hasRejoined = false;
            hold(player, false);
        }
        enter(Phase.SYNCING);
        tell("Generation %d begins.", generation);
    }

    private void expectEntered(boolean expected, boolean hasEntered) {
        if (hasEntered != expected) {
            fail(expected ? "enter wasn't called" : "enter was called, although the phase stays the same",
                expected ? "Without enter, the waiting threads sleep on, and the new phase's clock doesn't start."
                    : "That would restart the clock that limits this wait.");
        }
    }

    void expectUntouched(boolean hasEntered, String why) {
        expectMembers();
        if (!members.isEmpty()) {
            expect("the phase", phase, realPhase(), why);
            expect("the generation", generation, realGeneration(), why);
            expectEntered(false, hasEntered);
        }
    }

    private void expectMembers() {
        var ids = List.copyOf(realMembers().keySet());
        if (!ids.equals(members.stream().map(Player::id).toList())) {
            fail("the members: expected " + members + ", got those with the ids " + ids,
                "This call had no reason to add or remove a member, or to change which one is the oldest.");
        }
    }

    private void enter(Phase next) {
        phase = next;
        phaseBeganMs = sandbox.nowMs();
    }

    /** Begins or ends the wait of a member's request, as {@code waitWhile} does. */
    private void hold(Player player, boolean isWaiting) {
        player.isWaiting = isWaiting;
        if (hasSessions) {
            player.member.write("isWaiting", isWaiting);
            if (!isWaiting) {
                renewSession(player);
            }
        }
    }

    void renewSession(Player player) {
        player.member.call("renewSession");
        player.sessionEndsAtMs = sandbox.nowMs() + player.request.sessionTimeoutMs();
    }

    Map<String, Object> realMembers() {
        return GroupScenario.membersOf(group);
    }

    private int realGeneration() {
        return group.read("generation", Integer.class);
    }

    private Object realPhase() {
        return group.read("phase", Object.class);
    }
}
