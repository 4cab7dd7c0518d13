package minibroker.reconciliation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import minibroker.group.CoordinatorEvents;
import minibroker.group.Group;
import minibroker.group.GroupMember;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.reconciliation.GroupRecord.AssignmentOf;
import minibroker.reconciliation.GroupRecord.GroupEpoch;
import minibroker.reconciliation.GroupRecord.MemberOf;
import minibroker.reconciliation.GroupRecord.TargetEpoch;
import minibroker.reconciliation.GroupRecord.TargetOf;
import minibroker.reconciliation.GroupRecord.TopicsOf;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One group on its coordinator: a {@link ConsumerGroup}, the deadlines of its members, and the rule for when they get a response.
 *
 * <p><b>Invariant:</b> a member is only told an assignment that is committed. Otherwise the next coordinator might not know that
 * it owns a partition, and give that to another member. And it gets a partition only after a write, because that shows that
 * this broker is still the coordinator.
 *
 * <p>Each response repeats the assignment until the member has reported it. Kafka repeats it only for a retry, but a replaced
 * coordinator may have answered that. Loop thread only.
 */
final class CoordinatedConsumerGroup implements Group {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatedConsumerGroup.class);

    /** The response to a heartbeat. It has no partitions if the member knows them already. */
    record Answer(Errors error, int epoch, Optional<Set<Partition>> assigned) {
        static Answer of(Errors error) {
            return new Answer(error, 0, Optional.empty());
        }
    }

    private final String groupId;
    private final ConsumerGroupCoordinator coordinator;
    private final Settings settings;
    private final Migration migration;
    private final AssignorBudget budget;
    private final RebalanceLines rebalances;
    private final Deadlines sessions;
    private final Deadlines steps;                                  // to give up partitions, or for a classic one to join or sync
    private final Set<String> committed = new TreeSet<>();          // members whose records are known to be committed
    private final Map<String, Set<Partition>> behind = new TreeMap<>();     // the last reports that differ from the assignments
    private final Set<String> checkedRegexes = new TreeSet<>();     // compared with checkedImage; "" for members without one
    private MetadataImage checkedImage;
    private ConsumerGroup group = ConsumerGroup.NONE;
    private long epochBeganMs;

    CoordinatedConsumerGroup(String groupId, ConsumerGroupCoordinator coordinator, EventLoop loop, Clock clock,
            Settings settings) {
        this.groupId = groupId;
        this.coordinator = coordinator;
        this.settings = settings;
        this.migration = new Migration(settings);
        this.budget = new AssignorBudget(clock);
        this.rebalances = new RebalanceLines(coordinator.allKinds().events(), "group " + groupId);
        var pacer = coordinator.allKinds().pacer();
        this.sessions = new Deadlines(loop, pacer, memberId -> expel(memberId, "its session has timed out"));
        this.steps = new Deadlines(loop, pacer, memberId -> expel(memberId, "it has not followed a rebalance in time"));
    }

    ConsumerGroup state() {
        return group;
    }

    /** Applies a record of the log. This is the only way in which the group changes. */
    void replay(GroupRecord record, long timestampMs) {
        var before = group;
        group = group.with(record);
        switch (record) {
            case GroupEpoch _ -> epochBeganMs = timestampMs;
            case MemberOf(var memberId, var member) -> {
                committed.remove(memberId);
                if (member == null) {
                    sessions.cancel(memberId);
                    behind.remove(memberId);
                } else if (!member.isClassic() && before.hasClassicMember(memberId)) {
                    steps.cancel(memberId);
                }
            }
            case AssignmentOf(var memberId, var assignment) when !before.current(memberId).equals(assignment) -> {
                committed.remove(memberId);
                steps.cancel(memberId);
            }
            case TopicsOf(var regex, _) -> checkedRegexes.remove(regex);
            case AssignmentOf _, TargetEpoch _, TargetOf _ -> {}
        }
    }

    // ---- heartbeats ----

    /**
     * Calls {@code then} once. For {@code matching}, see {@link GroupChange#heartbeat}.
     *
     * @param change has no records yet, or those of an upgrade, which are written only if the member is accepted
     */
    void heartbeat(GroupChange change, Heartbeat heartbeat, Function<String, List<String>> matching, Consumer<Answer> then) {
        var error = Admission.error(change.result(), heartbeat, settings.get(ConsumerGroupSettings.MAX_SIZE));
        Consumer<Errors> left = outcome -> then.accept(new Answer(outcome, heartbeat.epoch(), Optional.empty()));
        if (error != Errors.NONE) {
            then.accept(Answer.of(error));
        } else if (heartbeat.epoch() == Heartbeat.LEAVE) {
            remove(Set.of(heartbeat.memberId()), left);
        } else if (heartbeat.isLeaving()) {
            write(change.suspend(heartbeat.memberId()), left);
        } else {
            stay(change, heartbeat, matching, then);
        }
    }

    private void stay(GroupChange change, Heartbeat heartbeat, Function<String, List<String>> matching, Consumer<Answer> then) {
        var memberId = heartbeat.memberId();
        var before = group.current(memberId).assignment().assigned();
        var after = decide(change, heartbeat, topicsMayHaveChanged(heartbeat), matching).current(memberId);
        var owned = heartbeat.reported().orElse(behind.getOrDefault(memberId, before));
        var isBehind = !owned.equals(after.assignment().assigned());
        writeUnlessOwned(memberId, after, owned);
        tell(memberId, change, heartbeat.isFull() || isBehind || !after.assignment().assigned().equals(before), then);
        behind.compute(memberId, (id, earlier) -> isBehind && group.members().containsKey(id) ? owned : null);
        // If the log has rejected the change, the group has not followed the topics, so the next heartbeat must check them again.
        var wasAppended = group.members().containsKey(memberId) && group.epoch() == change.result().epoch();
        if (wasAppended) {
            checkedRegexes.add(group.members().get(memberId).regex());
        }
    }

    /** Adds the heartbeat to the change, and returns the group as it will be afterwards. */
    private ConsumerGroup decide(GroupChange change, Heartbeat heartbeat, boolean checkTopics,
            Function<String, List<String>> matching) {
        var after = change.heartbeat(heartbeat, checkTopics, budget.allowsRun(), matching).result();
        if (after.targetEpoch() != group.targetEpoch()) {
            budget.count(after);
        }
        return after;
    }

    /** Makes the next answer wait for a write if it gives the member a partition, which a newer coordinator may have moved. */
    private void writeUnlessOwned(String memberId, CurrentAssignment told, Set<Partition> owned) {
        if (!owned.containsAll(told.assignment().assigned())) {
            committed.remove(memberId);
        }
    }

    /** Writes the change, and answers when the assignment of the member is committed. */
    private void tell(String memberId, GroupChange change, boolean withPartitions, Consumer<Answer> then) {
        var after = change.result().current(memberId);
        if (after.equals(group.current(memberId)) && !committed.contains(memberId)) {
            change.add(new AssignmentOf(memberId, after));          // after a failed write, or a change of the coordinator
        }
        var assigned = Optional.of(after.assignment().assigned()).filter(partitions -> withPartitions);
        var member = change.result().members().get(memberId);
        var before = group;
        write(change, error -> {
            if (error == Errors.NONE && member.equals(group.members().get(memberId)) && group.current(memberId).equals(after)) {
                committed.add(memberId);
            }
            then.accept(error == Errors.NONE ? new Answer(error, after.epoch(), assigned) : Answer.of(error));
        });
        if (group.members().containsKey(memberId)) {
            watch(memberId);
            rebalances.afterHeartbeat(before, group, memberId);
        }
    }

    /** Most heartbeats need not look at the topics, because the metadata is the same as at the last one. */
    private boolean topicsMayHaveChanged(Heartbeat heartbeat) {
        if (checkedImage != coordinator.image()) {
            checkedImage = coordinator.image();
            checkedRegexes.clear();
        }
        var member = group.members().getOrDefault(heartbeat.memberId(), Member.NEW).updatedBy(heartbeat.changes());
        return !checkedRegexes.contains(member.regex());
    }

    private GroupChange change() {
        return new GroupChange(group, coordinator.image());
    }

    private void write(GroupChange change, Consumer<Errors> then) {
        coordinator.append(groupId, change.records(), then);
    }

    // ---- classic members; see ClassicMemberHandler ----

    Errors joinError(GroupMember joining) {
        if (!migration.allowsClassicMembers()) {
            LOG.warn("group {}: a classic member is rejected, because {} is disabled. Stop all members with "
                    + "group.protocol=consumer first.", CoordinatorEvents.printable(groupId),
                    ConsumerGroupSettings.MIGRATION_POLICY.name());
            return Errors.INCONSISTENT_GROUP_PROTOCOL;
        }
        return Admission.joinError(group, joining, settings.get(ConsumerGroupSettings.MAX_SIZE));
    }

    /** Calls {@code then} once, without partitions. */
    void join(Heartbeat heartbeat, Consumer<Answer> then) {
        var memberId = heartbeat.memberId();
        var change = change();
        var after = decide(change, heartbeat, true, regex -> List.of());
        if (heartbeat.isStatic() && !group.hasOnlyClassicMembers() && migration.canDowngrade(after)) {
            // The last static member returns as a classic one. If all have their partitions, the others notice nothing.
            var hasNewTargets = after.epoch() != group.targetEpoch();
            var generation = hasNewTargets ? 0 : after.current(memberId).epoch();
            downgrade(change, hasNewTargets || !after.isReconciled(),
                    error -> then.accept(new Answer(error, generation, Optional.empty())));
            return;
        }
        committed.remove(memberId);             // JoinGroup has no epoch, so only a write shows that we are still the coordinator
        tell(memberId, change, false, then);
        if (group.hasClassicMember(memberId)) {
            steps.cancel(memberId);
            awaitStep(memberId);
        }
    }

    /** For a request that {@link Admission} has accepted. Calls {@code then} once, with partitions unless the write fails. */
    void sync(String memberId, Consumer<Answer> then) {
        steps.cancel(memberId);
        writeUnlessOwned(memberId, group.current(memberId), Set.of());       // SyncGroup doesn't report any partitions
        tell(memberId, change(), true, then);
    }

    /** New targets are computed in the heartbeats of the other kind. Without such members, a classic one must join for that. */
    Errors classicHeartbeat(String memberId, String instanceIdOrNull, int generation) {
        var error = Admission.generationError(group, memberId, instanceIdOrNull, generation);
        if (error != Errors.NONE) {
            return error;
        }
        watch(memberId);
        if (group.hasStepFor(memberId) || group.hasOnlyClassicMembers() && change().needsTargets()) {
            awaitStep(memberId);
            return Errors.REBALANCE_IN_PROGRESS;
        }
        return Errors.NONE;
    }

    // ---- members that go ----

    /** Calls {@code then} once. If only classic members remain, the group becomes a classic one. */
    void remove(Set<String> memberIds, Consumer<Errors> then) {
        remove(memberIds, "has left", then);
    }

    private void remove(Set<String> memberIds, String whatHappened, Consumer<Errors> then) {
        if (memberIds.isEmpty()) {
            then.accept(Errors.NONE);
            return;
        }
        var before = group;
        var change = change().remove(memberIds);
        if (migration.canDowngrade(change.result())) {
            downgrade(change, true, then);
        } else {
            write(change, then);
        }
        memberIds.forEach(memberId -> rebalances.afterRemoval(before, group, memberId, whatHappened));
    }

    /** A classic group is a single record. If that is too large for the log, the group stays as it is, and only changes. */
    private void downgrade(GroupChange change, boolean needsRebalance, Consumer<Errors> then) {
        var classic = Migration.downgrade(change.result(), group.epoch(), needsRebalance, coordinator.image());
        var before = group;
        coordinator.downgrade(groupId, classic, error -> {
            if (error == Errors.UNKNOWN_SERVER_ERROR && group == before) {
                write(change, then);
                start();
            } else {
                then.accept(error);
            }
        });
    }

    // ---- deadlines ----

    /** Gives all members their full time, because nobody knows when the last coordinator has heard from them. */
    void start() {
        group.members().keySet().forEach(this::watch);
    }

    private void watch(String memberId) {
        var member = group.members().get(memberId);
        sessions.restart(memberId, member.isClassic() ? member.classic().sessionTimeoutMs()
                : coordinator.setting(groupId, ConsumerGroupSettings.SESSION_TIMEOUT_MS));
        if (!member.isClassic() && !group.current(memberId).assignment().revoking().isEmpty()) {
            awaitStep(memberId);
        }
    }

    private void awaitStep(String memberId) {
        if (!steps.has(memberId)) {
            steps.restart(memberId, group.members().get(memberId).rebalanceTimeoutMs());
        }
    }

    private void expel(String memberId, String why) {
        remove(Set.of(memberId), "is removed: " + why, error -> {});
    }

    /** Ends the group on this broker, because it has another coordinator now. */
    void stop() {
        sessions.cancelAll();
        steps.cancelAll();
    }

    // ---- for the requests of layers 07, 09 and 21 ----

    @Override
    public String type() {
        return "consumer";
    }

    @Override
    public String protocolType() {
        return "consumer";
    }

    @Override
    public String stateName() {
        return group.stateName();
    }

    @Override
    public boolean hasMembers() {
        return !group.members().isEmpty();
    }

    @Override
    public Predicate<String> subscribedTopics() {
        return group.subscriptions().topics()::contains;
    }

    @Override
    public Errors commitError(String memberId, String groupInstanceIdOrNull, int memberEpoch,
            Collection<TopicPartition> partitions) {
        if (!group.members().containsKey(memberId)) {
            return memberEpoch < 0 && !hasMembers() ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
        }
        var current = group.current(memberId);
        var byIds = partitions.stream().map(each ->
                new Partition(coordinator.image().topic(each.topic()).map(Topic::id).orElse(Uuid.ZERO_UUID), each.partition()));
        return knownTo(memberId, CommitFencing.error(current.epoch(), current.ownedSince(), memberEpoch, byIds.toList()));
    }

    private Errors knownTo(String memberId, Errors error) {
        return error == Errors.STALE_MEMBER_EPOCH && hasClassicMember(memberId) ? Errors.ILLEGAL_GENERATION : error;
    }

    @Override
    public boolean hasClassicMember(String memberId) {
        return group.hasClassicMember(memberId);
    }

    /** Older versions have a generation in place of the member epoch. */
    @Override
    public int oldestCommitVersion() {
        return 9;
    }

    @Override
    public Errors fetchError(String memberIdOrNull, int memberEpoch) {
        if (memberIdOrNull == null || !group.members().containsKey(memberIdOrNull)) {
            return memberIdOrNull == null && memberEpoch < 0 ? Errors.NONE : Errors.UNKNOWN_MEMBER_ID;
        }
        return memberEpoch == group.current(memberIdOrNull).epoch() ? Errors.NONE
                : knownTo(memberIdOrNull, Errors.STALE_MEMBER_EPOCH);
    }

    @Override
    public Errors offsetDeleteError() {
        return Errors.NONE;
    }

    @Override
    public boolean holdsOffsets() {
        return hasMembers();
    }

    /** The last member's leaving begins an epoch, and compaction keeps that record. */
    @Override
    public long lastChangeMs() {
        return epochBeganMs;
    }

    @Override
    public void delete(Consumer<Errors> then) {
        coordinator.delete(groupId, change().delete().records(), then);
    }
}
