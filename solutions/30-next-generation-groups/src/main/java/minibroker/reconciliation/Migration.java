package minibroker.reconciliation;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import minibroker.group.GroupMember;
import minibroker.group.GroupMetadata;
import minibroker.group.GroupMetadata.State;
import minibroker.group.GroupSettings;
import minibroker.group.ProtocolVote;
import minibroker.metadata.MetadataImage;
import minibroker.reconciliation.GroupRecord.AssignmentOf;
import minibroker.reconciliation.GroupRecord.MemberOf;
import minibroker.reconciliation.GroupRecord.TargetOf;
import minibroker.runtime.Settings;

/**
 * Converts a group that has members from one protocol to the other.
 *
 * <pre>
 *                    the first member with group.protocol=consumer joins
 *   classic group  ───────────────────────── upgrade ──────────────────────▶  group of this layer,
 *   generation 7   ◀─────────────────────── downgrade ──────────────────────  with members of both kinds
 *                    the last such member leaves, or returns as a classic one   epoch 7, 8, …
 * </pre>
 *
 * <p><b>Invariant:</b> a member that may be reading a partition before the conversion counts as its owner afterwards.
 * Kafka: {@code ConsumerGroup.fromClassicGroup} and {@code ClassicGroup.fromConsumerGroup}.
 */
record Migration(Settings settings) {
    /**
     * The id of a member that exists only in the record of a downgrade, and whose session ends immediately. A classic group
     * cannot store that it needs a rebalance. With this member, the next coordinator begins one, too.
     */
    static final String PLACEHOLDER = "removed-at-downgrade";

    /** A classic group cannot be converted. The message is for the member that wanted to join. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refusal(String cause) {
            super("The group has classic members, and cannot change its protocol: " + cause
                    + ". Stop all of them before you start one with group.protocol=consumer.");
        }
    }

    private boolean policyIs(String... policies) {
        return List.of(policies).stream().anyMatch(settings.get(ConsumerGroupSettings.MIGRATION_POLICY)::equalsIgnoreCase);
    }

    boolean allowsClassicMembers() {
        return !policyIs("disabled");
    }

    // ---- from classic to consumer ----

    /**
     * Returns the records of the converted group, in which each member has the generation as its epoch.
     *
     * @param saved the group when it was last stable; {@code now} has no assignments for members that have joined again since
     * @throws Refusal if it cannot be converted
     */
    GroupChange upgrade(GroupMetadata now, GroupMetadata saved, MetadataImage image) {
        require(policyIs("bidirectional", "upgrade"), ConsumerGroupSettings.MIGRATION_POLICY.name() + " does not allow it");
        require(now.protocolType().equals(ClassicMemberMetadata.PROTOCOL_TYPE), "its members are not consumers");
        require(now.members().size() <= settings.get(ConsumerGroupSettings.MAX_SIZE),
                "it is larger than " + ConsumerGroupSettings.MAX_SIZE.name());
        try {
            return convert(now, saved, image);
        } catch (IllegalArgumentException e) {
            throw new Refusal(e.getMessage());
        }
    }

    private static GroupChange convert(GroupMetadata now, GroupMetadata saved, MetadataImage image) {
        var assigned = new TreeMap<String, Set<Partition>>();
        now.members().forEach((id, member) -> assigned.put(id, lastAssignment(member, saved, image)));
        var taken = Partition.sorted(assigned.values().stream().flatMap(Set::stream).toList());
        require(taken.size() == assigned.values().stream().mapToInt(Set::size).sum(), "its members share a partition");

        var change = new GroupChange(ConsumerGroup.NONE, image);
        now.members().forEach((id, classic) -> {
            var member = ClassicMemberMetadata.memberOf(classic);
            // A cooperative assignor gives a moving partition to nobody while its owner is giving it up.
            var revoking = new TreeSet<>(member.classic().owned(image));
            revoking.removeAll(taken);
            change.add(new MemberOf(id, member));
            change.add(new TargetOf(id, assigned.get(id)));
            change.add(new AssignmentOf(id, CurrentAssignment.of(new Assignment(now.generation(), assigned.get(id), revoking))));
        });
        return change.beginAt(now.generation(), now.state() == State.STABLE);
    }

    /** A static member may have restarted since, and has another id then. */
    private static Set<Partition> lastAssignment(GroupMember member, GroupMetadata saved, MetadataImage image) {
        var instanceId = member.groupInstanceId();
        return Optional.ofNullable(saved.members().get(member.memberId()))
                .or(() -> saved.members().values().stream()
                        .filter(each -> instanceId != null && instanceId.equals(each.groupInstanceId())).findFirst())
                .map(GroupMember::assignment).filter(ByteBuffer::hasRemaining)
                .map(bytes -> ClassicMemberMetadata.assigned(bytes, image)).orElse(Set.of());
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new Refusal(otherwise);
        }
    }

    // ---- from consumer to classic ----

    boolean canDowngrade(ConsumerGroup group) {
        return group.hasOnlyClassicMembers() && policyIs("bidirectional", "downgrade")
                && group.members().size() <= settings.get(GroupSettings.GROUP_MAX_SIZE);
    }

    /** Each member keeps the partitions that it has now. Kafka stores its target, which another member may still be reading. */
    static GroupMetadata downgrade(ConsumerGroup group, int generation, boolean needsRebalance, MetadataImage image) {
        var members = new ArrayList<GroupMember>();
        group.members().forEach((id, member) -> members.add(new GroupMember(id, member.instanceId(), member.clientId(),
                member.clientHost(), member.rebalanceTimeoutMs(), member.classic().sessionTimeoutMs(),
                ClassicMemberMetadata.PROTOCOL_TYPE, member.classic().protocols(),
                member.classic().assignment(group.current(id).assignment().assigned(), image))));
        var leader = members.get(0);
        var protocol = ProtocolVote.winner(new GroupMetadata(leader.protocolType(), generation, null, null, members));
        if (needsRebalance) {
            members.add(new GroupMember(PLACEHOLDER, null, "", "", 1, 1, leader.protocolType(),
                    Map.of(protocol, leader.protocols().get(protocol)), ByteBuffer.allocate(0)));
        }
        return new GroupMetadata(leader.protocolType(), generation, protocol, leader.memberId(), members);
    }
}
