package minibroker.reconciliation;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.reconciliation.GroupRecord.AssignmentOf;
import minibroker.reconciliation.GroupRecord.GroupEpoch;
import minibroker.reconciliation.GroupRecord.MemberOf;
import minibroker.reconciliation.GroupRecord.TargetEpoch;
import minibroker.reconciliation.GroupRecord.TargetOf;
import minibroker.reconciliation.GroupRecord.TopicsOf;
import org.apache.kafka.common.Uuid;

/**
 * Decides how one event changes a group. The result is a list of records, which are written as one batch. An ordinary heartbeat
 * needs none. No clock and no log: the group itself changes only when the records are replayed.
 *
 * <p>Kafka: {@code GroupMetadataManager.consumerGroupHeartbeat}.
 */
final class GroupChange {
    private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;           // large, so that changes of two topics do not cancel
    private static final Comparator<Member> BY_SUBSCRIPTION =
            Comparator.comparing(Member::regex).thenComparing(Member::topics, Subscriptions::compare);

    private final MetadataImage image;
    private final Subscriptions subscriptionsBefore;
    private final List<GroupRecord> records = new ArrayList<>();
    private ConsumerGroup group;                                           // as it will be after the records

    GroupChange(ConsumerGroup group, MetadataImage image) {
        this.group = group;
        this.image = image;
        this.subscriptionsBefore = group.subscriptions();
    }

    List<GroupRecord> records() {
        return records;
    }

    /** Returns the group as it will be after the records. */
    ConsumerGroup result() {
        return group;
    }

    void add(GroupRecord record) {
        records.add(record);
        group = group.with(record);
    }

    /**
     * Completes a group whose members come from a classic one. If they were rebalancing, or leave a partition unread, it stores a
     * wrong hash of the topics, so that the next heartbeat computes new targets.
     */
    GroupChange beginAt(int epoch, boolean wasStable) {
        var targeted = new TreeSet<>(group.targets().values().stream().flatMap(Set::stream).toList());
        var isComplete = existing(group.subscribedTopics()).allMatch(topic ->
                topic.partitions().keySet().stream().allMatch(number -> targeted.contains(new Partition(topic.id(), number))));
        add(new GroupEpoch(epoch, wasStable && isComplete ? topicsHash() : ~topicsHash()));
        add(new TargetEpoch(epoch));
        return this;
    }

    /** Returns whether the next heartbeat would compute new targets. */
    boolean needsTargets() {
        return group.targetEpoch() < group.epoch() || topicsHash() != group.topicsHash();
    }

    // ---- a member stays or joins ----

    /**
     * Applies a heartbeat that {@link Admission} has accepted, and with which the member does not leave.
     *
     * @param checkTopics whether topics may have changed since they were compared with this member's subscription
     * @param mayAssign   false leaves new targets to a later heartbeat
     * @param matching    returns the sorted names of the topics that a regular expression selects
     */
    GroupChange heartbeat(Heartbeat heartbeat, boolean checkTopics, boolean mayAssign, Function<String, List<String>> matching) {
        if (heartbeat.isJoining()) {
            join(heartbeat);
        }
        var hasOtherWishes = updateMember(heartbeat);
        if (hasOtherWishes || checkTopics) {
            var matchesOtherTopics = resolve(group.members().get(heartbeat.memberId()).regex(), matching);
            var hash = checkTopics ? topicsHash() : hashAfterChange();
            if (hasOtherWishes || matchesOtherTopics || hash != group.topicsHash()) {
                nextEpoch(hash);
            }
        }
        if (group.targetEpoch() < group.epoch() && mayAssign) {
            assign();
        }
        reconcile(heartbeat.memberId(), heartbeat.reported());
        return this;
    }

    private void join(Heartbeat heartbeat) {
        if (!group.exists()) {
            nextEpoch(topicsHash());                                       // as in Kafka, a group begins with epoch 1
        }
        if (heartbeat.isStatic()) {
            group.memberWithInstance(heartbeat.changes().instanceId()).ifPresent(former -> replace(former, heartbeat.memberId()));
        }
    }

    /** A static member returns with a new id. It gets its old partitions, and the others notice nothing. */
    private void replace(String formerId, String memberId) {
        var before = group;
        forget(formerId);
        add(new MemberOf(memberId, before.members().get(formerId)));
        add(new TargetOf(memberId, before.target(formerId).partitions()));
        add(new AssignmentOf(memberId, before.current(formerId).withoutProcess(Heartbeat.JOIN)));
    }

    /** Returns whether the change calls for new targets. */
    private boolean updateMember(Heartbeat heartbeat) {
        var before = group;
        var known = group.members().getOrDefault(heartbeat.memberId(), Member.NEW);
        var member = known.updatedBy(heartbeat.changes());
        if (member.equals(known)) {
            return false;
        }
        add(new MemberOf(heartbeat.memberId(), member));
        forgetUnusedRegexes();
        return !member.topics().equals(known.topics()) || !member.regex().equals(known.regex())
                || group.assignor() != before.assignor();
    }

    /** Returns whether the regular expression selects other topics than before. */
    private boolean resolve(String regex, Function<String, List<String>> matching) {
        var topics = regex.isEmpty() ? null : matching.apply(regex);
        var hasChanged = !Objects.equals(topics, group.topicsByRegex().get(regex));
        if (hasChanged) {
            add(new TopicsOf(regex, topics));
        }
        return hasChanged;
    }

    private void nextEpoch(long topicsHash) {
        add(new GroupEpoch(group.epoch() + 1, topicsHash));
    }

    /** Returns the stored hash unless this change has added or removed a subscribed topic. */
    private long hashAfterChange() {
        return group.subscriptions().mayDifferFrom(subscriptionsBefore) ? topicsHash() : group.topicsHash();
    }

    private long topicsHash() {
        return existing(group.subscribedTopics())
                .mapToLong(topic -> topic.id().getMostSignificantBits() ^ topic.id().getLeastSignificantBits()
                        ^ topic.partitions().size())
                .reduce(0, (hash, topic) -> hash * HASH_FACTOR + topic);
    }

    private Stream<Topic> existing(Stream<String> names) {
        return names.flatMap(name -> image.topic(name).stream());
    }

    /** Computes the targets of all members, and stores those that have changed. */
    private void assign() {
        var subscribers = new ArrayList<Subscriber>();
        var sizes = new TreeMap<Member, SortedMap<Uuid, Integer>>(BY_SUBSCRIPTION);
        group.members().forEach((memberId, member) -> {
            var topics = sizes.computeIfAbsent(member, this::topicSizes);
            subscribers.add(new Subscriber(memberId, member.instanceId(), topics, group.target(memberId).partitions()));
        });
        group.assignor().assign(subscribers).forEach((memberId, partitions) -> {
            if (!partitions.equals(group.targets().get(memberId))) {
                add(new TargetOf(memberId, partitions));
            }
        });
        add(new TargetEpoch(group.epoch()));
    }

    private SortedMap<Uuid, Integer> topicSizes(Member member) {
        var sizes = new TreeMap<Uuid, Integer>();
        existing(group.topicsOf(member)).forEach(topic -> sizes.put(topic.id(), topic.partitions().size()));
        return sizes;
    }

    private void reconcile(String memberId, Optional<Set<Partition>> reported) {
        var current = group.current(memberId);
        if (current.hasReached(group.targetEpoch())) {
            return;
        }
        var target = group.target(memberId);
        var step = Reconciler.next(current.assignment(), target, reported, partition -> group.hasOtherOwner(memberId, partition));
        if (!step.revoking().isEmpty()) {
            step = withoutOtherTopics(step, group.members().get(memberId));
        }
        var next = current.then(step, target);
        var isStillRevoking = !step.revoking().isEmpty() && step.equals(current.assignment());
        if (!isStillRevoking && !next.equals(current)) {
            add(new AssignmentOf(memberId, next));
        }
    }

    /** A member that is giving up partitions gets no further step, but it must not keep topics that it has unsubscribed from. */
    private Assignment withoutOtherTopics(Assignment assignment, Member member) {
        var assigned = new TreeSet<Partition>();
        var revoking = new TreeSet<>(assignment.revoking());
        for (var each : assignment.assigned()) {
            var isSubscribed = image.topic(each.topicId()).filter(topic -> group.isSubscribed(member, topic.name())).isPresent();
            (isSubscribed ? assigned : revoking).add(each);
        }
        return new Assignment(assignment.epoch(), assigned, revoking);
    }

    // ---- a member goes ----

    /** Keeps the partitions of a static member that has stopped. */
    GroupChange suspend(String memberId) {
        add(new AssignmentOf(memberId, group.current(memberId).withoutProcess(Heartbeat.LEAVE_FOR_A_WHILE)));
        return this;
    }

    /** Frees the partitions of some members. The next heartbeat of any other member computes the new targets. */
    GroupChange remove(Set<String> memberIds) {
        memberIds.forEach(this::forget);
        forgetUnusedRegexes();
        nextEpoch(hashAfterChange());
        if (group.members().isEmpty()) {
            add(new TargetEpoch(group.epoch()));
        }
        return this;
    }

    /** Deletes a group that has no members, or whose members continue in a classic group. */
    GroupChange delete() {
        group.members().keySet().forEach(this::forget);
        forgetUnusedRegexes();
        add(new TargetEpoch(null));
        add(new GroupEpoch(null, 0));
        return this;
    }

    private void forget(String memberId) {
        add(new AssignmentOf(memberId, null));
        add(new TargetOf(memberId, null));
        add(new MemberOf(memberId, null));
    }

    private void forgetUnusedRegexes() {
        var used = group.membership().regexes();
        group.topicsByRegex().keySet().stream().filter(regex -> used.of(regex) == 0)
                .forEach(regex -> add(new TopicsOf(regex, null)));
    }
}
