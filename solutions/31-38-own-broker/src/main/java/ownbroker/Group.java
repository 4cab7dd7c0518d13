// since::34
package ownbroker;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;

/**
 * The members of one consumer group. The oldest one is its leader, and decides who reads what. We only deliver its plan.
 *
 * <pre>
 *   STABLE ──a member comes or goes──▶ JOINING ──all have joined──▶ SYNCING ──the plan arrives──▶ STABLE
 * </pre>
 */
final class Group {
    private enum Phase { STABLE, JOINING, SYNCING }

    private final State state;
    private final Map<String, Member> members = new LinkedHashMap<>();
    private Phase phase = Phase.STABLE;
    private long phaseBeganMs; // since::35
    private int generation;

    Group(State state) {
        this.state = state;
    }

    // tag::join[]
    JoinGroupResponseData join(JoinGroupRequestData request) {
        var member = request.memberId().isEmpty() ? new Member() : member(request.memberId());
        // before::35 members.clear();                        // a group of one: a new member replaces the old one
        if (sharedProtocol(request).isEmpty()) {
            throw Errors.INCONSISTENT_GROUP_PROTOCOL.exception();
        }
        member.request = request;
        members.put(member.id, member);
        // before::35 beginGeneration();
        // since::35
        beginRebalance();
        member.response = null;
        endRebalanceIfAllHaveJoined();
        waitWhile(member, () -> member.response == null);
        // end::35
        return member.response;
    }
    // end::join[]

    // tag::generation[]
    /** Prepares the responses to all JoinGroup requests. Only the leader's has the subscriptions. */
    private void beginGeneration() {
        generation++;
        var protocol = sharedProtocol(leader().request).orElseThrow();
        var subscriptions = members.values().stream().map(member -> new JoinGroupResponseMember().setMemberId(member.id)
            .setMetadata(member.request.protocols().find(protocol).metadata())).toList();
        for (var member : members.values()) {
            member.assignment = null;
            member.response = new JoinGroupResponseData().setGenerationId(generation).setProtocolName(protocol)
                .setMemberId(member.id).setLeader(leader().id).setMembers(member == leader() ? subscriptions : List.of());
        }
        enter(Phase.SYNCING);
    }
    // end::generation[]

    /** Returns the member's part of the plan. */
    byte[] sync(SyncGroupRequestData request) {
        var member = member(request.memberId(), request.generationId());
        // tag::plan[]
        if (phase == Phase.SYNCING && member == leader()) {
            members.values().forEach(each -> each.assignment = new byte[0]);
            request.assignments().stream().filter(part -> members.containsKey(part.memberId()))
                .forEach(part -> members.get(part.memberId()).assignment = part.assignment());
            enter(Phase.STABLE);
        }
        // end::plan[]
        // since::35
        // tag::sync[]
        waitWhile(member, () -> phase == Phase.SYNCING && generation == request.generationId());
        if (phase != Phase.STABLE || generation != request.generationId()) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
        // end::sync[]
        // end::35
        return member.assignment;
    }

    void heartbeat(String memberId, int memberGeneration) {
        member(memberId, memberGeneration);
        // since::35
        if (phase == Phase.JOINING) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
        // end::35
    }

    void leave(String memberId) {
        members.remove(member(memberId).id);
        // since::35
        beginRebalance();
        endRebalanceIfAllHaveJoined();
        // end::35
    }

    // since::35
    /** A consumer that chooses its partitions itself has no generation. It may commit as long as the group has no members. */
    void allowCommit(String memberId, int memberGeneration) {
        if (memberGeneration >= 0 || !members.isEmpty()) {
            member(memberId, memberGeneration);
        }
    }

    // tag::expire[]
    /** Removes the members that are silent, and those that keep all others waiting. */
    void expireMembers() {
        var now = State.nowMs();
        for (var member : List.copyOf(members.values())) {
            var isSilent = now - member.heardAtMs > member.request.sessionTimeoutMs();
            var isLate = phase != Phase.STABLE && now - phaseBeganMs > member.request.rebalanceTimeoutMs();
            if (!member.isWaiting && (isSilent || isLate)) {
                leave(member.id);
            }
        }
    }
    // end::expire[]

    boolean isEmpty() {
        return members.isEmpty();
    }

    private void beginRebalance() {
        if (phase != Phase.JOINING) {
            enter(Phase.JOINING);
        }
    }

    // tag::complete[]
    private void endRebalanceIfAllHaveJoined() {
        if (!members.isEmpty() && members.values().stream().allMatch(member -> member.response == null)) {
            beginGeneration();
        }
    }

    /** Holds the request of a member. Its session begins again when it gets the response. */
    private void waitWhile(Member member, BooleanSupplier mustWait) {
        member.isWaiting = true;
        while (mustWait.getAsBoolean() && members.containsKey(member.id)) {
            state.await(member.request.sessionTimeoutMs());
        }
        member.isWaiting = false;
        member(member.id);
    }
    // end::complete[]

    // end::35
    private void enter(Phase next) {
        phase = next;
        phaseBeganMs = State.nowMs(); // since::35
        state.notifyAll();
    }

    private Member leader() {
        return members.values().iterator().next();
    }

    /** Returns the first of these ways to assign partitions that all members support. */
    private Optional<String> sharedProtocol(JoinGroupRequestData request) {
        return request.protocols().stream().map(JoinGroupRequestProtocol::name)
            .filter(name -> members.values().stream().allMatch(member -> member.supports(name))).findFirst();
    }

    private Member member(String id, int memberGeneration) {
        var member = member(id);
        // since::35
        if (memberGeneration != generation) {
            throw Errors.ILLEGAL_GENERATION.exception();
        }
        // end::35
        return member;
    }

    /** Returns the member that has sent a request. */
    private Member member(String id) {
        var member = members.get(id);
        if (member == null) {
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        member.heardAtMs = State.nowMs(); // since::35
        return member;
    }
}
