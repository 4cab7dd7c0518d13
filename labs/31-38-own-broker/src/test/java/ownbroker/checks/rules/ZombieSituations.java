package ownbroker.checks.rules;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/** Lets members, former members and tools commit in every phase of a group. */
final class ZombieSituations extends GroupPlay {
    private static final int NO_GENERATION = -1;

    ZombieSituations(Scenario test) {
        super(test, "requireRightToCommit");
    }

    void requireRightToCommit() throws IOException {
        generate(300, () -> {
            begin(dice.size(0, 3));
            for (int left = dice.size(1, 10); left > 0; left--) {
                var waiting = List.<Player>of();
                for (int events = dice.size(0, 3); events > 0; events--) {
                    waiting = members.stream().filter(each -> each.isWaiting).toList();
                    anyEvent();
                }
                sandbox.pass(dice.oneOf(1, 20, 300));
                var entered = sandbox.callsOf("Group.enter");
                var woken = waiting.stream().filter(each -> members.contains(each) && !each.isWaiting).toList();
                if (!woken.isEmpty() && dice.laterOneIn(2)) {
                    commitBeforeThreadsRun(woken);
                } else {
                    anyCommit();
                }
                expectUntouched(sandbox.callsOf("Group.enter") > entered, "A commit doesn't begin or end a rebalance.");
            }
        });
    }

    private void anyCommit() {
        // A new member doesn't know its id before its first response.
        var known = members.stream().filter(each -> each.member.read("response", Object.class) != null).toList();
        if (dice.oneIn(5)) {
            commitAsTool();
        } else if (known.isEmpty() || dice.oneIn(4)) {
            commitAsStranger();
        } else {
            commitAsMember(dice.oneOf(known));
        }
    }

    /** A woken thread clears isWaiting only when it gets the lock, and another request can get it first. */
    private void commitBeforeThreadsRun(List<Player> woken) {
        tell("The threads of %s have been woken, but haven't run yet.", woken);
        woken.forEach(each -> each.member.write("isWaiting", true));
        commitAsTool();
        woken.forEach(each -> each.member.write("isWaiting", false));
    }

    private void commitAsTool() {
        tell("A tool commits with an empty member id and generation -1.");
        commit(null, "", NO_GENERATION, EnumSet.of(members.isEmpty() ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID),
            members.isEmpty() ? "The operator must be able to rewind a group that has stopped."
                : "A member's next commit would silently undo the operator's change.");
    }

    private void commitAsStranger() {
        var former = formerMembers.isEmpty() || dice.oneIn(4) ? null : dice.oneOf(formerMembers);
        // Generations begin again at 1 after a restart, so a stranger's may be higher than the group's.
        var claimed = Math.max(1, generation + dice.oneOf(-2, -1, 0, 0, 1, 5));
        tell("%s commits with generation %d.", former == null ? "A member from before a restart" : former, claimed);
        commit(null, former == null ? "monitor-earlier" : former.id(), claimed, EnumSet.of(Errors.UNKNOWN_MEMBER_ID),
            "This consumer is no member, and could overwrite the progress of others. It must join as a new member.");
    }

    private void commitAsMember(Player player) {
        var claimed = dice.oneIn(2) ? generation : generation + dice.oneOf(-1, -1, -2, 1);
        claimed = claimed < 1 ? NO_GENERATION : claimed;
        tell("%s commits with generation %d.", player, claimed);
        if (claimed == generation) {
            // A member that has joined again, or has no plan yet, may be told to finish the rebalance first.
            var allowed = player.hasRejoined ? EnumSet.of(Errors.NONE, Errors.REBALANCE_IN_PROGRESS) : EnumSet.of(Errors.NONE);
            commit(player, player.id(), claimed, allowed, "This is a member of the current generation, so its progress counts.");
        } else {
            commit(player, player.id(), claimed, claimed == NO_GENERATION ? refusals() : EnumSet.of(Errors.ILLEGAL_GENERATION),
                "This commit wasn't made under the current plan, so its partitions may belong to somebody else.");
        }
    }

    private void commit(Player memberOrNull, String id, int claimed, Set<Errors> allowed, String why) {
        // An id from the network is a new string.
        var error = Scenario.errorOf(() -> group.call("requireRightToCommit", new String(id), claimed));
        // Kafka refuses commits while a group waits for its plan.
        var isLikeKafka = phase == Phase.SYNCING && error == Errors.REBALANCE_IN_PROGRESS;
        if (!allowed.contains(error) && !isLikeKafka) {
            expect("the error", String.join(" or ", allowed.stream().map(Errors::name).toList()), error, why);
        }
        for (var player : members) {
            long endsAtMs = player.member.read("sessionEndsAtMs", Long.class);
            var isRenewed = endsAtMs == sandbox.nowMs() + player.request.sessionTimeoutMs();
            if (player == memberOrNull && (error == Errors.NONE || isRenewed)) {
                expect("the ms until " + player + "'s session ends", (long) player.request.sessionTimeoutMs(),
                    endsAtMs - sandbox.nowMs(), "A member that commits is alive, even if its heartbeats are delayed.");
            } else if (!player.isWaiting && endsAtMs != player.sessionEndsAtMs) {
                fail(player + "'s session has changed", "This commit doesn't show whether that member is alive.");
            }
            player.sessionEndsAtMs = endsAtMs;
        }
    }

    private static Set<Errors> refusals() {
        return EnumSet.of(Errors.UNKNOWN_MEMBER_ID, Errors.ILLEGAL_GENERATION);
    }
}
