package minibroker.offset;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import minibroker.group.Group;
import minibroker.group.GroupCoordinator;
import minibroker.group.GroupMetadata;
import minibroker.group.GroupStore;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.PartitionListener;
import minibroker.offset.CoordinatorRecord.GroupState;
import minibroker.offset.CoordinatorRecord.OffsetCommit;
import minibroker.record.BatchBuilder;
import minibroker.record.Record;
import minibroker.record.RecordHeader;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.runtime.Settings;
import minibroker.wire.StorableTexts;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits offsets, and stores the groups of layer 07: connects {@link CommittedOffsets} and {@link StoredGroups} with the
 * {@link CoordinatorLog}. Loop thread only.
 */
public final class OffsetCoordinator implements GroupStore, CoordinatorLog.State, PartitionListener {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCoordinator.class);
    private static final int RETRY_MS = 1_000;
    private static final int MAX_KEY_BYTES = 2 * StorableTexts.MAX_BYTES;              // a group id, a topic and some numbers
    private static final int MAX_EMPTY_GROUP_BYTES = StorableTexts.MAX_BYTES + 24;     // a protocol type and the other fields

    private final Clock clock;
    private final CoordinatorLog log;
    private final CommittedOffsets committed = new CommittedOffsets(this::append);
    private final StoredGroups stored = new StoredGroups();
    private final UnreplicatedOffsets unreplicated;
    private final OffsetTopics topics;
    private final Set<String> groupIds = new TreeSet<>();               // groups of which something is stored
    private GroupCoordinator groups;
    private EventLoop loop;
    private Pacer pacer;
    private Function<String, Set<TopicPartition>> unstable = groupId -> Set.of();
    private boolean isSearchPlanned;                                    // for the offsets of deleted topics

    public OffsetCoordinator(Clock clock, CoordinatorLog log) {
        this.clock = clock;
        this.log = log;
        this.unreplicated = new UnreplicatedOffsets(log);
        this.topics = new OffsetTopics(log);
        log.begin(this);
    }

    /** Sets the coordinator whose groups are stored here, and begins to remove old offsets. */
    public void begin(GroupCoordinator coordinator, EventLoop loop, Settings settings) {
        groups = coordinator;
        this.loop = loop;
        pacer = coordinator.newPacer();
        var retentionMs = TimeUnit.MINUTES.toMillis(settings.get(OffsetSettings.OFFSETS_RETENTION_MINUTES));
        expireRegularly(settings.get(OffsetSettings.OFFSETS_RETENTION_CHECK_INTERVAL_MS), retentionMs);
    }

    /** Handles a request about offsets now or in a later turn. */
    public void pace(Runnable request) {
        pacer.run(request);
    }

    private void expireRegularly(long intervalMs, long retentionMs) {
        loop.schedule(intervalMs, () -> {
            groups.groupIds().forEach(groupId -> pacer.run(() -> expire(groupId, retentionMs)));
            pacer.run(() -> expireRegularly(intervalMs, retentionMs));
        });
    }

    // ---- offsets ----

    /** Returns the offsets that the group has committed: a live view. */
    public Map<TopicPartition, OffsetAndMetadata> offsets(String groupId) {
        return committed.offsets(groupId);
    }

    /** Returns the group's offsets without the changes that still wait for replicas, and without those of deleted topics. */
    Map<TopicPartition, OffsetAndMetadata> replicatedOffsets(String groupId) {
        var before = unreplicated.before(groupId);
        var deleted = topics.deleted(groupId);
        if (before.isEmpty() && deleted.isEmpty()) {
            return offsets(groupId);
        }
        var replicated = new TreeMap<TopicPartition, OffsetAndMetadata>(
                Comparator.comparing(TopicPartition::topic).thenComparing(TopicPartition::partition));
        replicated.putAll(offsets(groupId));
        replicated.putAll(before);
        replicated.entrySet().removeIf(each -> each.getValue() == null || deleted.contains(each.getKey().topic()));
        return replicated;
    }

    /** The same for single partitions, without copying the others. The function returns null if there is no offset. */
    Function<TopicPartition, OffsetAndMetadata> replicatedOffsetOf(String groupId) {
        var before = unreplicated.before(groupId);
        var newest = offsets(groupId);
        return partition -> topics.isDeleted(groupId, partition.topic()) ? null
                : before.getOrDefault(partition, newest.get(partition));
    }

    /** Returns the partitions whose newest offset still waits for replicas. */
    Set<TopicPartition> unreplicated(String groupId) {
        return unreplicated.before(groupId).keySet();
    }

    /** Returns the partitions for which an open transaction has written an offset of the group. */
    Set<TopicPartition> unstable(String groupId) {
        return unstable.apply(groupId);
    }

    /** Sets the source of {@link #unstable}. Without transactions (lab 21), all offsets are stable. */
    public void findUnstableWith(Function<String, Set<TopicPartition>> partitionsOfGroup) {
        unstable = partitionsOfGroup;
    }

    /** Returns the partitions for which the log has an offset of the group, committed or unstable. */
    private Stream<TopicPartition> partitionsOf(String groupId) {
        var stable = offsets(groupId).keySet();
        return Stream.concat(stable.stream(), unstable(groupId).stream().filter(partition -> !stable.contains(partition)));
    }

    /** Calls {@code then} when the offsets are committed. */
    public void commit(String groupId, Map<TopicPartition, OffsetAndMetadata> offsets, Consumer<Errors> then) {
        var error = prepareCommit(groupId, offsets.keySet());
        if (error == Errors.NONE) {
            committed.commit(groupId, offsets, then);
        } else {
            then.accept(error);
        }
    }

    /**
     * Removes those of the group's offsets that {@code unwanted} accepts. Even if there are none, it succeeds only after a
     * commit, because an earlier attempt may still be uncommitted, or a newer coordinator may have such offsets.
     */
    public void deleteOffsets(String groupId, Predicate<TopicPartition> unwanted, Consumer<Errors> then) {
        if (partitionsOf(groupId).anyMatch(unwanted)) {
            committed.delete(groupId, partitionsOf(groupId).filter(unwanted).toList(), then);
        } else {
            confirmCoordinator(groupId, then);
        }
    }

    /** Deletes offsets on the broker's own initiative, in as many batches as that takes. {@code then} gets the last result. */
    private void deleteInBatches(String groupId, Predicate<TopicPartition> unwanted, Consumer<Errors> then) {
        var batches = log.inBatches(groupId, partitionsOf(groupId).filter(unwanted).toList(),
                partition -> CoordinatorRecordCodec.key(new OffsetCommit(groupId, partition, null)).length).iterator();
        while (batches.hasNext()) {
            committed.delete(groupId, batches.next(), batches.hasNext() ? error -> {} : then);
        }
    }

    /** Deletes an offset that cannot exist. That changes nothing, but only the current coordinator gets it committed. */
    void confirmCoordinator(String groupId, Consumer<Errors> then) {
        append(groupId, List.of(new OffsetCommit(groupId, new TopicPartition("", 0), null)), then);
    }

    /** Returns the number of the partition that stores the group. */
    int partitionOf(String groupId) {
        return log.partitionOf(groupId);
    }

    private void expire(String groupId, long retentionMs) {
        var group = groups.group(groupId);
        if (!unstable(groupId).isEmpty() || group.filter(Group::holdsOffsets).isPresent()) {
            return;                                               // a transaction uses it, or members that are stored elsewhere
        }
        var nowMs = clock.wallMs();
        var offsets = offsets(groupId);
        var isAbandoned = group.map(Group::lastChangeMs).orElse(-1L) <= nowMs - retentionMs;
        Predicate<TopicPartition> isOld = partition -> stored.isExpired(groupId, offsets.get(partition), nowMs, retentionMs);
        deleteInBatches(groupId, partition -> isAbandoned && isOld.test(partition), error -> {
            if (error == Errors.NONE && partitionsOf(groupId).findAny().isEmpty()) {
                groups.delete(groupId, ignored -> {});            // does nothing if the group has members
            }
        });
    }

    // ---- deleted topics ----

    /** Returns {@code NONE} if offsets of these partitions may be written now, without mixing with those of a deleted topic. */
    public Errors prepareCommit(String groupId, Collection<TopicPartition> partitions) {
        for (var partition : partitions) {
            if (log.image().topic(partition.topic()).isEmpty()) {
                return Errors.UNKNOWN_TOPIC_OR_PARTITION;
            }
            if (topics.isDeleted(groupId, partition.topic()) && !removeDeletedTopics(groupId)) {
                return Errors.COORDINATOR_NOT_AVAILABLE;
            }
        }
        return Errors.NONE;
    }

    /** The topic's offsets are hidden from now on. But the next coordinator needs tombstones, in case the name is used again. */
    @Override
    public void topicDeleted(Topic topic) {
        planSearch(0);
    }

    /** One search serves all topics that are deleted until it begins, which is after the steps of the last one. */
    private void planSearch(long delayMs) {
        if (!isSearchPlanned) {
            isSearchPlanned = true;
            loop.schedule(delayMs, () -> pacer.run(() -> {
                isSearchPlanned = false;
                search(groupId -> true);
            }));
        }
    }

    private void search(Predicate<String> wanted) {
        topics.groupIds(wanted).forEach(groupId -> pacer.run(() -> {
            if (availability(groupId) == Errors.NONE && !removeDeletedTopics(groupId)) {
                planSearch(RETRY_MS);
            }
        }));
    }

    /** Returns false if the log has rejected a tombstone. One that is lost in a failover is written by the next coordinator. */
    private boolean removeDeletedTopics(String groupId) {
        var deleted = topics.deleted(groupId);
        if (deleted.isEmpty()) {
            return true;
        }
        deleteInBatches(groupId, partition -> deleted.contains(partition.topic()), ignored -> {});
        if (partitionsOf(groupId).anyMatch(partition -> deleted.contains(partition.topic()))) {
            return false;
        }
        topics.forget(groupId, deleted::contains);
        unreplicated.forget(groupId, deleted);
        return true;
    }

    /** Notes to which topic a replayed offset belongs, even if its transaction is still open. */
    public void noteTopic(CoordinatorRecord parsed, Record record) {
        if (parsed instanceof OffsetCommit commit && commit.value() != null) {
            topics.add(commit.groupId(), commit.partition().topic(), record.headers());
        }
    }

    // ---- the groups of layer 07 ----

    @Override
    public Errors availability(String groupId) {
        return log.availability(groupId);
    }

    @Override
    public boolean isLoading() {
        return log.isLoading();
    }

    @Override
    public GroupMetadata saved(String groupId) {
        return stored.metadata(groupId);
    }

    @Override
    public void save(String groupId, GroupMetadata group, Consumer<Errors> then) {
        append(groupId, List.of(new GroupState(groupId, group, clock.wallMs())), then);
    }

    @Override
    public void delete(String groupId, Consumer<Errors> then) {
        append(groupId, tombstones(groupId), then);                               // one batch: all of it or nothing is deleted
    }

    @Override
    public void whenCommitted(String groupId, Consumer<Errors> then) {
        log.whenCommitted(groupId, then);
    }

    /** Returns the records that delete all that this layer stores of a group. */
    public List<CoordinatorRecord> tombstones(String groupId) {
        var records = new ArrayList<CoordinatorRecord>();
        partitionsOf(groupId).forEach(partition -> records.add(new OffsetCommit(groupId, partition, null)));
        records.add(new GroupState(groupId, null, -1));
        return records;
    }

    // ---- the log ----

    private void append(String groupId, List<? extends CoordinatorRecord> records, Consumer<Errors> then) {
        if (records.isEmpty()) {
            then.accept(Errors.NONE);
            return;
        }
        log.append(groupId, batchOf(records), then);
    }

    /** Returns these records in the format of the log. */
    public BatchBuilder batchOf(List<? extends CoordinatorRecord> records) {
        var batch = BatchBuilder.startingAt(0);
        var nowMs = clock.wallMs();
        records.forEach(record ->
                batch.append(nowMs, CoordinatorRecordCodec.key(record), CoordinatorRecordCodec.value(record), headers(record)));
        return batch;
    }

    private List<RecordHeader> headers(CoordinatorRecord record) {
        return record instanceof OffsetCommit commit && commit.value() != null
                ? topics.headers(commit.partition().topic()) : List.of();
    }

    @Override
    public void replay(Record record) {
        parse(record).ifPresentOrElse(parsed -> {
            noteTopic(parsed, record);
            replay(parsed);
        }, () -> LOG.warn("{}: a record of an unknown kind is ignored", log.placeOf(record)));
    }

    /** Returns nothing for a record that makes no sense, or is of another kind. */
    public Optional<CoordinatorRecord> parse(Record record) {
        return log.parse(record, (key, value) -> {
            var parsed = CoordinatorRecordCodec.read(key, value).orElse(null);
            if (parsed != null && hasWrongLength(record, parsed)) {
                throw new IllegalArgumentException("a text has a wrong length");
            }
            return parsed;
        });
    }

    /**
     * Returns true if the length of a text has overflowed in a stored record. The text is then read as null or cut short,
     * and the next fields are read from its middle. Such a key can even look like another group's.
     */
    private static boolean hasWrongLength(Record record, CoordinatorRecord parsed) {
        if (parsed.groupId() == null || record.key().remaining() > MAX_KEY_BYTES) {
            return true;
        }
        return switch (parsed) {
            case OffsetCommit commit -> commit.partition().topic() == null;
            case GroupState(_, var group, _) ->                                   // misplaced members can't be read at all
                group != null && group.members().isEmpty() && record.value().remaining() > MAX_EMPTY_GROUP_BYTES;
        };
    }

    /** Applies a record of the log. One that belongs to a transaction is applied when that is committed. */
    public void replay(CoordinatorRecord record) {
        var groupId = record.groupId();
        switch (record) {
            case OffsetCommit commit -> {
                unreplicated.add(groupId, commit.partition(), offsets(groupId).get(commit.partition()));
                committed.replay(commit);
            }
            case GroupState state -> stored.replay(state);
        }
        groupIds.add(groupId);
        if (offsets(groupId).isEmpty() && stored.metadata(groupId) == GroupMetadata.NEW) {
            groupIds.remove(groupId);
            if (record instanceof GroupState && unstable(groupId).isEmpty()) {
                topics.forget(groupId, topic -> true);
            }
        }
    }

    @Override
    public void loaded(Predicate<String> keys) {
        groupIds.stream().filter(keys).forEach(groups::findOrCreate);
        search(keys);
    }

    @Override
    public void dropped(Predicate<String> keys) {
        committed.drop(keys);
        unreplicated.drop(keys);
        topics.drop(keys);
        stored.drop(keys);
        groupIds.removeIf(keys);
        groups.drop(keys);
    }
}
