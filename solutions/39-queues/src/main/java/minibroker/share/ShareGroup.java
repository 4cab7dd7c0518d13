package minibroker.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minibroker.group.CoordinatorEvents;
import minibroker.group.Group;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.reconciliation.Deadlines;
import minibroker.reconciliation.Partition;
import minibroker.reconciliation.Subscriptions;
import minibroker.runtime.EventLoop;
import minibroker.share.ShareRecord.BeginningOf;
import minibroker.share.ShareRecord.Epoch;
import minibroker.share.ShareRecord.EpochOf;
import minibroker.share.ShareRecord.Member;
import minibroker.share.ShareRecord.MemberOf;
import minibroker.share.ShareRecord.StateOf;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * One share group on its coordinator: its members, its {@link Beginning} with each topic, and its state in each partition.
 *
 * <p>No member owns a partition, so none must give one up. The epoch only tells members that the {@link ShareAssignor} may have
 * other partitions for them. Loop thread only.
 */
final class ShareGroup implements Group {
    static final int JOIN = 0;
    static final int LEAVE = -1;
    /** The epoch of a group that has never had a member. So its first member gets 2, as in Kafka. */
    static final int NEW_EPOCH = 1;
    /** Kafka has no such limit. Here, each session and each partition of a leader keeps a copy of the id. */
    static final int LONGEST_ID = 1000;

    private static final int HEAP_BYTES_PER_OBJECT = 64;

    /** The hash of the subscribed topics, with what it was computed from. */
    private record Hash(Subscriptions subscriptions, Map<String, Topic> topics, long value) {}

    private final String groupId;
    private final ShareGroupCoordinator coordinator;
    private final Deadlines sessions;
    private final NavigableMap<String, Member> members = new TreeMap<>();
    private final Map<String, Beginning> beginnings = new TreeMap<>();
    private final NavigableMap<Partition, StateOf> states = new TreeMap<>();
    final SuspectHolders suspectHolders = new SuspectHolders(states);
    private Subscriptions subscriptions = Subscriptions.NONE;
    private Hash lastHash = new Hash(Subscriptions.NONE, Map.of(), 0);
    private Epoch epoch;                                            // null until the group exists

    ShareGroup(String groupId, ShareGroupCoordinator coordinator, EventLoop loop) {
        this.groupId = groupId;
        this.coordinator = coordinator;
        this.sessions = new Deadlines(loop, coordinator.allKinds().pacer(),
                memberId -> remove(memberId, "is removed: its session has timed out", error -> {}));
    }

    /** Applies a record of the log, which is the only way in which the group changes. Returns about how much heap that adds. */
    long replay(ShareRecord record) {
        return switch (record) {
            case EpochOf(var next) -> {
                var before = epoch;
                epoch = next;
                yield heapBytes(next) - heapBytes(before);
            }
            case MemberOf(var memberId, var member) -> {
                if (member == null) {
                    sessions.cancel(memberId);
                }
                var freed = removeMember(memberId);
                yield (member == null ? 0 : addMember(memberId, member)) - freed;
            }
            case StateOf state -> {
                var before = state.value() == null ? states.remove(state.partition()) : states.put(state.partition(), state);
                yield heapBytes(states.get(state.partition())) - heapBytes(before);
            }
            case BeginningOf(var topic, var beginning) -> {
                var before = beginning == null ? beginnings.remove(topic) : beginnings.put(topic, beginning);
                yield heapBytes(topic, beginning) - heapBytes(topic, before);
            }
        };
    }

    /** Returns the heap that becomes free. */
    private long removeMember(String memberId) {
        var former = members.remove(memberId);
        var freed = heapBytes(former);
        subscriptions = subscriptions.replace(topicsOf(former), null);
        return freed;
    }

    /** Returns the heap that it takes. Members with the same topics share one list, which counts only once. */
    private long addMember(String memberId, Member sent) {
        var member = sent.withTopics(subscriptions.shared(sent.topics()));
        members.put(memberId, member);
        subscriptions = subscriptions.replace(null, member.topics());
        return heapBytes(member);
    }

    private static List<String> topicsOf(Member memberOrNull) {
        return memberOrNull == null ? null : memberOrNull.topics();
    }

    private long heapBytes(Object valueOrNull) {
        if (valueOrNull instanceof Member member) {
            var unshared = subscriptions.count(member.topics()) == 1 ? member.topics() : List.<String>of();
            return Stream.concat(Stream.of(groupId, member.rackId(), member.clientId()), unshared.stream())
                    .mapToLong(text -> 2 * HEAP_BYTES_PER_OBJECT + (text == null ? 0 : text.length())).sum();
        } else if (valueOrNull instanceof StateOf stored) {
            return HEAP_BYTES_PER_OBJECT * (5L + stored.value().state().ranges().size() + stored.epochs().size());
        }
        return valueOrNull == null ? 0 : 8 * HEAP_BYTES_PER_OBJECT + groupId.length();
    }

    private static long heapBytes(String topic, Beginning beginningOrNull) {
        return beginningOrNull == null ? 0 : HEAP_BYTES_PER_OBJECT * (4L + beginningOrNull.ends().size()) + topic.length();
    }

    boolean exists() {
        return epoch != null || !members.isEmpty() || !beginnings.isEmpty() || !states.isEmpty();
    }

    int epoch() {
        return epoch == null ? NEW_EPOCH : epoch.number();
    }

    Map<String, Member> members() {
        return Collections.unmodifiableMap(members);
    }

    /** Returns how many members have the same topics as this one, including itself. */
    int cohortSize(String memberId) {
        return subscriptions.count(members.get(memberId).topics());
    }

    /** Returns how many of those have a smaller id. They all share one list of topics. */
    int rankInCohort(String memberId) {
        var topics = members.get(memberId).topics();
        return (int) members.headMap(memberId).values().stream().filter(other -> other.topics() == topics).count();
    }

    Set<String> topics() {
        return subscriptions.topics();
    }

    private Set<Partition> partitionsWithState(Topic topic) {
        return states.subMap(new Partition(topic.id(), 0), new Partition(topic.id(), Integer.MAX_VALUE)).keySet();
    }

    Map<Partition, StateOf> states() {
        return Collections.unmodifiableMap(states);
    }

    /** A state shows that the group has begun, too, because the older format has no record for a beginning. */
    Optional<Beginning> beginning(String topic) {
        return Optional.ofNullable(beginnings.get(topic)).or(() -> coordinator.image().topic(topic)
                .filter(known -> !partitionsWithState(known).isEmpty())
                .map(known -> Beginning.EMPTY));
    }

    /** Returns the beginnings that a group in the older format lacks. Without them, it would forget a deleted topic. */
    List<ShareRecord> missingBeginnings() {
        var used = states.keySet().stream().flatMap(each -> coordinator.image().topic(each.topicId()).stream()).map(Topic::name);
        return Stream.concat(used, topics().stream()).distinct()
                .filter(topic -> !beginnings.containsKey(topic))
                .<ShareRecord>map(topic -> new BeginningOf(topic, Beginning.EMPTY)).toList();
    }

    // ---- members ----

    /**
     * Calls {@code then} once. If the group has changed, that is when the change is committed.
     *
     * @param newTopics those of the member with which the group has not begun
     */
    void heartbeat(String memberId, int memberEpoch, Member changes, List<BeginningOf> newTopics, Consumer<Errors> then) {
        var known = members.get(memberId);
        var member = known == null ? changes : known.with(changes);
        if (known == null && memberEpoch != LEAVE && members.size() >= coordinator.maxSize()) {
            then.accept(Errors.GROUP_MAX_SIZE_REACHED);
        } else if (known == null && memberEpoch != JOIN) {
            then.accept(Errors.UNKNOWN_MEMBER_ID);
        } else if (memberEpoch == LEAVE) {
            remove(memberId, "has left", then);
        } else if (memberEpoch > epoch()) {
            then.accept(Errors.FENCED_MEMBER_EPOCH);
        } else if (!member.equals(known) && !coordinator.hasRoom()) {
            then.accept(Errors.GROUP_MAX_SIZE_REACHED);
        } else {
            var mayBeRetry = member.equals(known) && changes.topics() != null;
            change(memberId, member, newTopics, known == null ? "has joined" : "has changed its subscription",
                    mayBeRetry ? afterEarlierChanges(then) : then);
            if (members.containsKey(memberId)) {
                watch(memberId);
            }
        }
    }

    /** A retry finds nothing to write, but its first attempt may not be committed yet. */
    private Consumer<Errors> afterEarlierChanges(Consumer<Errors> then) {
        return error -> {
            if (error == Errors.NONE) {
                coordinator.confirm(groupId, List.of(), then);
            } else {
                then.accept(error);
            }
        };
    }

    private void remove(String memberId, String whatHappened, Consumer<Errors> then) {
        change(memberId, null, List.of(), whatHappened, then);
    }

    /** @param whatHappened to the member; it is logged if the member is the cause of a new epoch */
    private void change(String memberId, Member memberOrNull, List<BeginningOf> newTopics, String whatHappened,
            Consumer<Errors> then) {
        var known = members.get(memberId);
        var records = new ArrayList<ShareRecord>(newTopics);
        if (!Objects.equals(known, memberOrNull)) {
            records.add(new MemberOf(memberId, memberOrNull));
        }
        var hash = topicsHash(subscriptions.replace(topicsOf(known), topicsOf(memberOrNull)));
        var hasSameTopics = known != null && memberOrNull != null && known.topics().equals(memberOrNull.topics());
        if (!hasSameTopics || epoch == null || hash != epoch.topicsHash()) {
            records.add(new EpochOf(new Epoch(epoch() + 1, hash)));
        }
        var epochBefore = epoch();
        coordinator.append(groupId, records, then);
        if (epoch() != epochBefore) {
            var member = known == null ? memberOrNull : known;
            logRebalance(hasSameTopics ? "the subscribed topics or their partitions have changed"
                    : CoordinatorEvents.member(memberId, member.clientId(), member.clientHost()) + " " + whatHappened);
        }
    }

    private void logRebalance(String cause) {
        coordinator.allKinds().events().log("share group " + groupId, "rebalances in epoch " + epoch() + ", because " + cause);
    }

    private long topicsHash(Subscriptions all) {
        var existing = coordinator.image().topics();
        if (existing != lastHash.topics() || all.mayDifferFrom(lastHash.subscriptions())) {
            lastHash = new Hash(all, existing, all.topics().stream().map(existing::get).filter(Objects::nonNull)
                    .mapToLong(topic -> (topic.id().getLeastSignificantBits() | 1) * topic.partitions().size()).sum());
        }
        return lastHash.value();
    }

    /** Gives all members their full time, because nobody knows when the last coordinator has heard from them. */
    void start() {
        members.keySet().forEach(this::watch);
    }

    private void watch(String memberId) {
        sessions.restart(memberId, coordinator.setting(groupId, ShareGroupSettings.SESSION_TIMEOUT_MS));
    }

    /** Returns the records that delete the group's state in these partitions. */
    List<ShareRecord> tombstones(Predicate<Partition> unwanted) {
        return states.keySet().stream().filter(unwanted).<ShareRecord>map(partition -> new StateOf(partition, null)).toList();
    }

    /** Returns the records after which the group would begin anew with this topic, which need not exist. */
    List<ShareRecord> tombstones(String topic) {
        var records = new ArrayList<ShareRecord>();
        coordinator.image().topic(topic).map(this::partitionsWithState).orElse(Set.of())
                .forEach(partition -> records.add(new StateOf(partition, null)));
        beginning(topic).ifPresent(known -> records.add(new BeginningOf(topic, null)));
        return records;
    }

    /** Returns the records that delete all of the group. */
    List<ShareRecord> tombstones() {
        var records = new ArrayList<>(tombstones(partition -> true));
        members.keySet().forEach(memberId -> records.add(new MemberOf(memberId, null)));
        beginnings.keySet().forEach(topic -> records.add(new BeginningOf(topic, null)));
        records.add(new EpochOf(null));
        return records;
    }

    // ---- for the requests of layers 07, 09 and 21: a share group has no committed offsets ----

    @Override
    public String type() {
        return "share";
    }

    @Override
    public String protocolType() {
        return "share";
    }

    @Override
    public String stateName() {
        return hasMembers() ? "Stable" : "Empty";
    }

    @Override
    public boolean hasMembers() {
        return !members.isEmpty();
    }

    @Override
    public Predicate<String> subscribedTopics() {
        return topics()::contains;
    }

    @Override
    public Errors commitError(String memberId, String groupInstanceIdOrNull, int memberEpoch,
            Collection<TopicPartition> partitions) {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    @Override
    public Errors offsetDeleteError() {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    /** As in Kafka, a share group does not expire. */
    @Override
    public boolean holdsOffsets() {
        return true;
    }

    @Override
    public void delete(Consumer<Errors> then) {
        coordinator.append(groupId, tombstones(), then);
    }
}
