package minibroker.reconciliation;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * A group as its records describe it. Immutable. Each kind of record has a field of its own, so it does not matter in which order
 * compaction has left them.
 *
 * <pre>
 *   group epoch  ≥  target epoch  ≥  the epoch of each member
 *             Assigning       Reconciling                       the state in which the two differ
 * </pre>
 *
 * @param owners how many of the assignments contain each partition; more than one only while a compacted log is replayed
 */
record ConsumerGroup(int epoch, long topicsHash, int targetEpoch, Membership membership, TreePMap<String, Set<Partition>> targets,
        TreePMap<String, CurrentAssignment> assignments, Counts<Partition> owners) {

    /** A group of which nothing is stored. */
    static final ConsumerGroup NONE =
            new ConsumerGroup(0, 0, 0, Membership.NONE, TreePMap.empty(), TreePMap.empty(), Counts.empty());

    /** Returns the group after this record. */
    ConsumerGroup with(GroupRecord record) {
        return record.applyTo(this);
    }

    ConsumerGroup withEpoch(int newEpoch, long newHash) {
        return new ConsumerGroup(newEpoch, newHash, targetEpoch, membership, targets, assignments, owners);
    }

    ConsumerGroup withTargetEpoch(int newEpoch) {
        return new ConsumerGroup(epoch, topicsHash, newEpoch, membership, targets, assignments, owners);
    }

    ConsumerGroup withMembership(Membership changed) {
        return new ConsumerGroup(epoch, topicsHash, targetEpoch, changed, targets, assignments, owners);
    }

    ConsumerGroup withTarget(String memberId, Set<Partition> targetOrNull) {
        var changed = with(targets, memberId, targetOrNull);
        return new ConsumerGroup(epoch, topicsHash, targetEpoch, membership, changed, assignments, owners);
    }

    ConsumerGroup withAssignment(String memberId, CurrentAssignment nextOrNull) {
        var before = current(memberId);
        var after = Objects.requireNonNullElse(nextOrNull, CurrentAssignment.NONE);
        return new ConsumerGroup(epoch, topicsHash, targetEpoch, membership, targets, with(assignments, memberId, nextOrNull),
                owners.plusAll(before.ownedExcept(after), -1).plusAll(after.ownedExcept(before), 1));
    }

    private static <V> TreePMap<String, V> with(TreePMap<String, V> map, String key, V valueOrNull) {
        return valueOrNull == null ? map.minus(key) : map.plus(key, valueOrNull);
    }

    Map<String, Member> members() {
        return membership.members();
    }

    Map<String, List<String>> topicsByRegex() {
        return membership.topicsByRegex();
    }

    Subscriptions subscriptions() {
        return membership.subscriptions();
    }

    boolean exists() {
        return epoch > 0 || !equals(NONE);
    }

    /** Returns the name that Kafka's tools show. */
    String stateName() {
        if (members().isEmpty()) {
            return "Empty";
        }
        if (epoch > targetEpoch) {
            return "Assigning";
        }
        return isReconciled() ? "Stable" : "Reconciling";
    }

    /** Returns whether all members have reached their targets. */
    boolean isReconciled() {
        return members().keySet().stream().allMatch(id -> current(id).hasReached(targetEpoch));
    }

    boolean hasClassicMember(String memberId) {
        return members().getOrDefault(memberId, Member.NEW).isClassic();
    }

    boolean hasOnlyClassicMembers() {
        return !members().isEmpty() && members().values().stream().allMatch(Member::isClassic);
    }

    CurrentAssignment current(String memberId) {
        return assignments.getOrDefault(memberId, CurrentAssignment.NONE);
    }

    Target target(String memberId) {
        return new Target(targetEpoch, targets.getOrDefault(memberId, Set.of()));
    }

    boolean hasOtherOwner(String memberId, Partition partition) {
        return !current(memberId).assignment().owns(partition) && owners.of(partition) > 0;
    }

    /** Returns whether a classic member should join again. If it waits for partitions, it does that when all of them are free. */
    boolean hasStepFor(String memberId) {
        var current = current(memberId);
        return current.epoch() < targetEpoch || !current.assignment().revoking().isEmpty() || current.isWaiting()
                && target(memberId).partitions().stream().noneMatch(partition -> hasOtherOwner(memberId, partition));
    }

    /** Returns the id of the static member with this instance id. */
    Optional<String> memberWithInstance(String instanceId) {
        return Optional.ofNullable(membership.byInstance().get(instanceId));
    }

    /** Returns the names of the topics to which a member is subscribed, by name or by its regular expression. */
    Stream<String> topicsOf(Member member) {
        return Stream.concat(member.topics().stream(), matches(member).stream());
    }

    boolean isSubscribed(Member member, String topic) {
        return Collections.binarySearch(member.topics(), topic) >= 0 || Collections.binarySearch(matches(member), topic) >= 0;
    }

    private List<String> matches(Member member) {
        return topicsByRegex().getOrDefault(member.regex(), List.of());
    }

    /** Returns the topics of all members, sorted. */
    Stream<String> subscribedTopics() {
        return subscriptions().topics().stream();
    }

    /** Returns the assignor that most members ask for. */
    Assignor assignor() {
        return Stream.of(Assignor.values())
                .max(Comparator.comparing(assignor -> membership.assignors().of(assignor.toString()))).orElseThrow();
    }
}
