package ownbroker;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.protocol.Errors;

/** One consumer group. Its oldest member is its leader, and plans who reads what. */
final class Group {
    private final Map<String, Member> members = new LinkedHashMap<>();
    private int generation;
    private final State state;
    private Phase phase = Phase.STABLE;
    private long phaseBeganMs;

    /** A rebalance first waits for all members to join, and then for the leader's plan. */
    private enum Phase { STABLE, JOINING, SYNCING }

    Group(State state) {
        this.state = state;
    }

    private void enter(Phase next) {
        phase = next;
        phaseBeganMs = State.nowMs();
        state.notifyAll();
    }

    private Member leader() {
        return members.values().iterator().next();
    }

    private Member requireMember(String id) {
        var member = members.get(id);
        if (member == null) {
            throw Errors.UNKNOWN_MEMBER_ID.exception();
        }
        return member;
    }

    private void requireGeneration(int memberGeneration) {
        if (memberGeneration != generation) {
            throw Errors.ILLEGAL_GENERATION.exception();
        }
    }

    JoinGroupResponseData join(JoinGroupRequestData asked, String clientId) {
        var isNew = asked.memberId().isEmpty();
        var member = isNew ? new Member(clientId) : requireMember(asked.memberId());
        if (sharedProtocol(asked).isEmpty()) {
            throw Errors.INCONSISTENT_GROUP_PROTOCOL.exception();
        }
        member.request = asked;
        members.put(member.id, member);
        member.hasRejoined = true;
        var oldGeneration = generation;
        rebalance();
        waitWhile(member, () -> generation == oldGeneration);
        return member.response;
    }

    /** Moves the group towards its next generation, after a member has joined or left. */
    private void rebalance() {
        if (phase != Phase.JOINING) {
            enter(Phase.JOINING);
        }
        if (!members.isEmpty() && members.values().stream().allMatch(each -> each.hasRejoined)) {
            beginGeneration();
            members.values().forEach(each -> each.hasRejoined = false);
            enter(Phase.SYNCING);
        }
    }

    /** Holds a member's request. Throws if the member is removed in the meantime. */
    private void waitWhile(Member member, BooleanSupplier mustWait) {
        member.isWaiting = true;
        while (mustWait.getAsBoolean() && members.containsKey(member.id)) {
            state.await(member.request.sessionTimeoutMs());
        }
        member.isWaiting = false;
        member.renewSession();
        requireMember(member.id);
    }

    /** Returns the first of these ways to assign partitions that all members support. */
    private Optional<String> sharedProtocol(JoinGroupRequestData asked) {
        return asked.protocols().stream()
            .map(JoinGroupRequestProtocol::name)
            .filter(name -> members.values().stream().allMatch(each -> each.supports(name)))
            .findFirst();
    }

    /** Begins the next generation, and prepares each member's response to JoinGroup. */
    private void beginGeneration() {
        generation++;
        var protocol = sharedProtocol(leader().request).orElseThrow();
        for (var member : members.values()) {
            member.assignment = new byte[0];
            member.response = new JoinGroupResponseData()
                .setGenerationId(generation).setProtocolName(protocol)
                .setMemberId(member.id).setLeader(leader().id);
        }
        leader().response.setMembers(
            members.values().stream().map(each -> each.subscription(protocol)).toList());
    }

    /** Returns the member's part of the plan. */
    byte[] sync(SyncGroupRequestData asked) {
        var member = requireMember(asked.memberId());
        requireGeneration(asked.generationId());
        if (phase == Phase.SYNCING && member == leader()) {
            storePlan(asked);
            enter(Phase.STABLE);
        }
        waitWhile(member, () -> phase == Phase.SYNCING && generation == asked.generationId());
        if (phase != Phase.STABLE || generation != asked.generationId()) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
        return member.assignment;
    }

    private void storePlan(SyncGroupRequestData fromLeader) {
        for (var part : fromLeader.assignments()) {
            if (members.containsKey(part.memberId())) {
                members.get(part.memberId()).assignment = part.assignment();
            }
        }
    }

    void heartbeat(HeartbeatRequestData asked) {
        requireMember(asked.memberId()).renewSession();
        requireGeneration(asked.generationId());
        if (phase == Phase.JOINING) {
            throw Errors.REBALANCE_IN_PROGRESS.exception();
        }
    }

    void leave(String memberId) {
        requireMember(memberId);
        members.remove(memberId);
        rebalance();
    }

    /** Removes the members that are silent, and those that keep all others waiting. */
    void expireMembers() {
        var nowMs = State.nowMs();
        List<String> expired = new ArrayList<>();
        for (var member : members.values()) {
            var isSilent = nowMs > member.sessionEndsAtMs;
            var isLate = phase != Phase.STABLE
                && nowMs > phaseBeganMs + member.request.rebalanceTimeoutMs();
            if (!member.isWaiting && (isSilent || isLate)) {
                expired.add(member.id);
            }
        }
        // A removal can begin a new phase, so we judge all members before the first one.
        expired.forEach(this::leave);
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /** Throws unless this consumer may commit. One that never joins has the generation -1. */
    void requireRightToCommit(String memberId, int memberGeneration) {
        if (memberGeneration >= 0 || !members.isEmpty()) {
            requireMember(memberId).renewSession();
            requireGeneration(memberGeneration);
        }
    }

    /** Describes the group for tools, with Kafka's names for the phases. */
    DescribedGroup describe() {
        var group = new DescribedGroup().setProtocolType("consumer");
        for (var member : members.values()) {
            group.members().add(new DescribedGroupMember()
                .setMemberId(member.id).setClientId(member.clientId)
                .setMemberAssignment(member.assignment));
        }
        return group.setGroupState(members.isEmpty() ? "Empty" : switch (phase) {
            case STABLE -> "Stable";
            case JOINING -> "PreparingRebalance";
            case SYNCING -> "CompletingRebalance";
        });
    }

    /** Removes all members, and ends their waiting requests. */
    void dissolve() {
        members.clear();
        enter(Phase.STABLE);
    }
}
