package ownbroker.checks.rules;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

/** Lets ticks come just before and just after the members' deadlines. Exactly at a deadline, a member may stay or go. */
final class ExpirySituations extends GroupPlay {
    ExpirySituations(Scenario test) {
        super(test, "expireMembers");
    }

    void expireMembers() throws IOException {
        generate(400, () -> {
            begin(dice.size(1, 4));
            members.forEach(this::tellTimeouts);
            for (int left = dice.size(1, 8); left > 0; left--) {
                for (int events = dice.size(0, 5); events > 0; events--) {
                    var known = List.copyOf(members);
                    anyEvent();
                    members.stream().filter(each -> !known.contains(each)).forEach(this::tellTimeouts);
                }
                passSomeTime();
                tick();
            }
        });
    }

    private void tellTimeouts(Player player) {
        tell("%s has a session timeout of %d s, and a rebalance timeout of %d s.", player,
            player.request.sessionTimeoutMs() / 1_000, player.request.rebalanceTimeoutMs() / 1_000);
    }

    private void passSomeTime() {
        var ms = 100L;
        if (!members.isEmpty()) {
            var player = dice.oneOf(members);
            var untilMs = dice.oneIn(2) ? player.sessionEndsAtMs : phaseBeganMs + player.request.rebalanceTimeoutMs();
            ms = Math.max(ms, untilMs + dice.oneOf(-2_000, -1, 1, 1, 100) - sandbox.nowMs());
        }
        sandbox.pass(ms);
        var areAllAlive = dice.oneIn(2);
        var alive = members.stream().filter(each -> !each.isWaiting && (areAllAlive || dice.oneIn(2))).toList();
        alive.forEach(this::renewSession);
        tell("%s s pass, with heartbeats from %s.", BigDecimal.valueOf(ms, 3).stripTrailingZeros().toPlainString(),
            alive.isEmpty() ? "nobody" : alive);
    }

    private void tick() {
        var entered = sandbox.callsOf("Group.enter");
        group.call("expireMembers");
        var hasEntered = sandbox.callsOf("Group.enter") > entered;
        var removed = members.stream().filter(each -> !realMembers().containsKey(each.id())).toList();
        removed.forEach(this::expectDue);
        members.stream().filter(each -> !each.isWaiting && !removed.contains(each))
            .forEach(each -> expectNotDue(each, !removed.isEmpty()));
        if (removed.isEmpty()) {
            expectUntouched(hasEntered, "Nobody was removed, so the group has no reason to rebalance.");
        } else {
            tell("A tick removes %s.", removed);
            expectRebalance(removed, hasEntered);
        }
    }

    private void expectDue(Player player) {
        var isLate = phase != Phase.STABLE && sandbox.nowMs() >= phaseBeganMs + player.request.rebalanceTimeoutMs();
        if (player.isWaiting || sandbox.nowMs() < player.sessionEndsAtMs && !isLate) {
            fail(player + " was removed", player.isWaiting ? "A member's heartbeats can't reach you while you hold its request."
                : "This member's session goes on, and it hasn't kept the group waiting for longer than it asked for.");
        }
    }

    /** Like Kafka, an answer may wait for the longest rebalance timeout of all members. */
    private void expectNotDue(Player player, boolean wasOtherRemoved) {
        if (sandbox.nowMs() > player.sessionEndsAtMs) {
            fail(player + " is still a member", "This member's session is over, and nobody reads its partitions.");
        }
        var longestMs = members.stream().mapToInt(each -> each.request.rebalanceTimeoutMs()).max().orElseThrow();
        if (phase == Phase.STABLE || sandbox.nowMs() <= phaseBeganMs + longestMs) {
            return;
        }
        if (phase == Phase.JOINING || player == members.get(0) && members.stream().anyMatch(each -> each.isWaiting)) {
            fail(player + " is still a member", "This member has had all its time, and the group can't go on without it.");
        } else if (wasOtherRemoved) {
            fail(player + " is still a member", ExpiryTest.SECOND_TIMEOUT);
        }
    }
}
