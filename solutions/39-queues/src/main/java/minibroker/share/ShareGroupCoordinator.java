package minibroker.share;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import minibroker.group.CoordinatorEvents;
import minibroker.group.GroupCoordinator;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.PartitionListener;
import minibroker.offset.CoordinatorLog;
import minibroker.reconciliation.Partition;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.record.Record;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.share.ShareRecord.BeginningOf;
import minibroker.share.ShareRecord.Epoch;
import minibroker.share.ShareRecord.EpochOf;
import minibroker.share.ShareRecord.Member;
import minibroker.share.ShareRecord.StateOf;
import minibroker.topics.Configuration;
import minibroker.topics.GroupRules.Limited;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The share groups that this broker coordinates. It stands between {@code __consumer_offsets} and the state of the lower layers:
 * it replays its own kinds of records, and passes on all others.
 *
 * <p><b>Invariant:</b> the id of a share group belongs to no group of another kind. Members and states are in the same log, so
 * one batch resets or deletes a group. Loop thread only. Kafka: {@code GroupMetadataManager} and {@code ShareCoordinatorShard}.
 */
public final class ShareGroupCoordinator implements CoordinatorLog.State, ShareStore, PartitionListener {
    private static final Logger LOG = LoggerFactory.getLogger(ShareGroupCoordinator.class);
    private static final int RETRY_MS = 1_000;

    /** The parts of the lower layers with which this one shares its log; {@code state} replays that log for them. */
    public record Below(CoordinatorLog log, CoordinatorLog.State state, GroupCoordinator allKinds) {}

    private final EventLoop loop;
    private final Environment env;
    private final Configuration configuration;
    private final Supplier<MetadataImage> image;
    private final Below below;
    private final int maxSize;
    private final Map<String, ShareGroup> groups = new TreeMap<>();
    private long freeHeapBytes;
    private long rebalances;
    private boolean isSearchPlanned;                                // for the states of deleted topics

    /** Becomes the state of the log. When its groups take {@code heapBytes}, it refuses new groups, members and partitions. */
    public ShareGroupCoordinator(EventLoop loop, Environment env, Configuration configuration, Supplier<MetadataImage> image,
            Below below, long heapBytes) {
        this.loop = loop;
        this.env = env;
        this.configuration = configuration;
        this.image = image;
        this.below = below;
        this.maxSize = configuration.broker(image.get()).get(ShareGroupSettings.MAX_SIZE);
        this.freeHeapBytes = heapBytes;
        below.log().begin(this);
        below.allKinds().shareIdsWith(groups);
    }

    /** Returns {@code NONE} if this broker coordinates this share group, or could create it; otherwise the error to answer. */
    Errors error(String groupId, boolean mayBeNew) {
        var error = groupId.isEmpty() || groupId.length() > ShareGroup.LONGEST_ID ? Errors.INVALID_GROUP_ID
                : below.log().availability(groupId);
        var isUsable = groups.containsKey(groupId) || mayBeNew && below.allKinds().group(groupId).isEmpty();
        return error == Errors.NONE && !isUsable ? Errors.GROUP_ID_NOT_FOUND : error;
    }

    /** Returns the text of an error about a group. */
    String message(Errors error, String groupId) {
        return error == Errors.GROUP_ID_NOT_FOUND ? below.allKinds().whyNotFound(groupId, "share") : error.message();
    }

    Optional<ShareGroup> find(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    Collection<ShareGroup> all() {
        return Collections.unmodifiableCollection(groups.values());
    }

    /** Returns how often the epoch of a group has changed on this broker. */
    long rebalances() {
        return rebalances;
    }

    GroupCoordinator allKinds() {
        return below.allKinds();
    }

    MetadataImage image() {
        return image.get();
    }

    int setting(String groupId, Limited setting) {
        return configuration.group(image(), groupId, setting);
    }

    int maxSize() {
        return maxSize;
    }

    boolean hasRoom() {
        return freeHeapBytes > 0;
    }

    // ---- for members and tools; the group must have no error ----

    void heartbeat(String groupId, String memberId, int memberEpoch, Member changes, List<BeginningOf> newTopics,
            Consumer<Errors> then) {
        change(groupId, group -> group.heartbeat(memberId, memberEpoch, changes, newTopics, then));
    }

    boolean hasBegun(String groupId, String topic) {
        return find(groupId).flatMap(group -> group.beginning(topic)).isPresent();
    }

    /** Lets a group without members begin at these offsets, and creates it if necessary. Leaders notice the new state epoch. */
    void reset(String groupId, Map<Partition, Long> startOffsets, Consumer<Errors> then) {
        var states = find(groupId).map(ShareGroup::states).orElse(Map.of());
        var records = new ArrayList<ShareRecord>();
        if (find(groupId).isEmpty()) {
            records.add(new EpochOf(new Epoch(ShareGroup.NEW_EPOCH, 0)));
        }
        var addsState = !records.isEmpty() || !states.keySet().containsAll(startOffsets.keySet());
        startOffsets.keySet().stream().map(this::topicOf).map(Topic::name).distinct().filter(topic -> !hasBegun(groupId, topic))
                .forEach(topic -> records.add(new BeginningOf(topic, Beginning.EMPTY)));
        startOffsets.forEach((partition, offset) -> records.add(new StateOf(partition, newState(offset),
                LeaderLog.upTo(topicOf(partition).partitions().get(partition.number()).leaderEpoch()))));
        if (addsState && !hasRoom()) {
            then.accept(Errors.GROUP_MAX_SIZE_REACHED);
        } else {
            append(groupId, records, then);
        }
    }

    private Topic topicOf(Partition existing) {
        return image().topic(existing.topicId()).orElseThrow();
    }

    private StoredState newState(long startOffset) {
        return new StoredState(env.random().nextInt(Integer.MAX_VALUE), 0, ShareState.startingAt(startOffset));
    }

    // ---- for the leaders of partitions ----

    /** Answers after a commit, which also proves that this broker is still the coordinator. */
    @Override
    public void read(String groupId, Partition partition, int leaderEpoch, Optional<LeaderLog> log,
            BiConsumer<Errors, StoredState> then) {
        var stored = stored(groupId, partition);
        var error = error(groupId, false);
        if (error == Errors.NONE && image().partition(partition.topicId(), partition.number()).isEmpty()) {
            error = Errors.UNKNOWN_TOPIC_OR_PARTITION;
        } else if (error == Errors.NONE && stored.isEmpty() && !hasRoom()) {
            error = Errors.GROUP_MAX_SIZE_REACHED;
        } else if (error == Errors.NONE && leaderEpoch < stored.map(StoredState::leaderEpoch).orElse(0)) {
            error = Errors.FENCED_LEADER_EPOCH;
        }
        if (error != Errors.NONE) {
            then.accept(error, null);
            return;
        }
        var old = stored.orElseGet(() -> newState(
                log.map(known -> firstOffset(groupId, partition, known)).orElse(ShareState.NO_OFFSET)));
        var state = old.state();
        if (stored.isPresent() && log.isPresent() && leaderEpoch > old.leaderEpoch()) {     // a repeated read may be outdated
            state = truncated(groupId, partition, log.get().divergence(stateOf(groupId, partition).epochsOrGuess()));
        }
        var taken = new StoredState(old.stateEpoch(), leaderEpoch, state);
        var record = log.map(known -> new StateOf(partition, taken, known.epochsToStore())).orElse(new StateOf(partition, taken));
        append(groupId, List.of(record), result -> then.accept(result, result == Errors.NONE ? taken : null));
    }

    /** {@code share.auto.offset.reset} may skip only records that are older than the group. */
    private long firstOffset(String groupId, Partition partition, LeaderLog log) {
        var topic = topicOf(partition).name();
        var offset = Math.min(log.resetOffset(), groups.get(groupId).beginning(topic)
                .map(beginning -> beginning.firstNewOffset(partition, log)).orElse(Long.MAX_VALUE));
        if (offset > log.startOffset()) {
            LOG.info("share group {} begins at offset {} of {}-{}, and skips {} older records because of share.auto.offset.reset",
                    CoordinatorEvents.printable(groupId), offset, topic, partition.number(), offset - log.startOffset());
        }
        return offset;
    }

    /** Returns the stored state without what it knows about records that the log has lost. */
    private ShareState truncated(String groupId, Partition partition, long offset) {
        var state = stateOf(groupId, partition).value().state();
        if (offset < state.endOffset()) {
            LOG.warn("share group {} had reached offset {} of {}-{}, but an unclean election or a crash has removed the records "
                    + "from offset {} on. It gets the new records that have these offsets", CoordinatorEvents.printable(groupId),
                    state.endOffset(), topicOf(partition).name(), partition.number(), offset);
        }
        return state.truncatedTo(offset);
    }

    @Override
    public void write(String groupId, Partition partition, StoredState state, List<RecordRange> suspects,
            BiConsumer<Errors, List<Long>> then) {
        var error = below.log().availability(groupId);
        if (error == Errors.NONE) {
            error = stored(groupId, partition).map(stored -> WriteFencing.error(stored, state)).orElse(Errors.FENCED_STATE_EPOCH);
        }
        if (error != Errors.NONE) {
            then.accept(error, List.of());
            return;
        }
        var refused = suspects.isEmpty() ? List.<Long>of() : groups.get(groupId).suspectHolders.admit(partition, suspects,
                image(), TimeUnit.NANOSECONDS.toMillis(env.clock().nanos()),
                setting(groupId, ShareGroupSettings.RECORD_LOCK_DURATION_MS));
        append(groupId, List.of(stateOf(groupId, partition).with(state)), result -> then.accept(result, refused));
    }

    Optional<StoredState> stored(String groupId, Partition partition) {
        return find(groupId).map(group -> group.states().get(partition)).map(StateOf::value);
    }

    private StateOf stateOf(String groupId, Partition partition) {
        return groups.get(groupId).states().get(partition);
    }

    @Override
    public void topicDeleted(Topic topic) {
        if (!isSearchPlanned && !groups.isEmpty()) {
            isSearchPlanned = true;
            loop.submit(() -> allKinds().pacer().run(() -> {
                isSearchPlanned = false;
                List.copyOf(groups.keySet()).forEach(groupId -> allKinds().pacer().run(() -> forgetDeletedTopics(groupId)));
            }));
        }
    }

    private void forgetDeletedTopics(String groupId) {
        find(groupId).ifPresent(group ->
                appendInBatches(groupId, group.tombstones(partition -> image().topic(partition.topicId()).isEmpty())));
    }

    // ---- the log ----

    /** When this returns, the records have been replayed or rejected. Calls {@code then} when they are committed. */
    void append(String groupId, List<ShareRecord> records, Consumer<Errors> then) {
        if (records.isEmpty()) {
            then.accept(Errors.NONE);
            return;
        }
        var batch = BatchBuilder.startingAt(0);
        var nowMs = env.clock().wallMs();
        records.forEach(record -> batch.append(nowMs, ShareRecordCodec.key(groupId, record), ShareRecordCodec.value(record)));
        below.log().append(groupId, batch, then);
    }

    /** The same for a client's change. Without records it may be a retry, so it waits for the commit of the earlier ones. */
    void confirm(String groupId, List<ShareRecord> records, Consumer<Errors> then) {
        if (records.isEmpty()) {
            below.log().whenCommitted(groupId, then);
        } else {
            append(groupId, records, then);
        }
    }

    /** Writes records that are independent of each other, and for which nothing waits. There can be any number of them. */
    private void appendInBatches(String groupId, List<ShareRecord> records) {
        below.log().inBatches(groupId, records, record -> ShareRecordCodec.key(groupId, record).length
                        + (record.value() == null ? 0 : ShareRecordCodec.value(record).length))
                .forEach(batch -> append(groupId, batch, error -> {}));
    }

    /** A group is kept as long as something of it is stored. */
    private void change(String groupId, Consumer<ShareGroup> change) {
        var group = groups.computeIfAbsent(groupId, id -> new ShareGroup(id, this, loop));
        try {
            change.accept(group);
        } finally {
            if (!group.exists()) {
                groups.remove(groupId);
            }
        }
    }

    @Override
    public void replay(BatchHeader batch, Record record, Predicate<String> keys) {
        if (!batch.isTransactional() && !batch.isControl() && ShareRecordCodec.isKnown(record.key())) {
            replay(record);
        } else {
            below.state().replay(batch, record, keys);
        }
    }

    @Override
    public void replay(Record record) {
        below.log().parse(record, ShareRecordCodec::read).ifPresent(stored -> {
            change(stored.groupId(), group -> freeHeapBytes -= group.replay(stored.record()));
            if (stored.record().value() instanceof Epoch && below.log().availability(stored.groupId()) == Errors.NONE) {
                rebalances++;
            }
        });
    }

    @Override
    public void loaded(Predicate<String> keys) {
        below.state().loaded(keys);
        groups.keySet().stream().filter(keys).toList().forEach(groupId -> {
            groups.get(groupId).start();
            addMissingBeginnings(groupId);
            forgetDeletedTopics(groupId);
        });
    }

    /** Tries again, because a new coordinator often has too few in-sync replicas at first. */
    private void addMissingBeginnings(String groupId) {
        append(groupId, find(groupId).map(ShareGroup::missingBeginnings).orElse(List.of()), error -> {
            if (error != Errors.NONE) {
                loop.schedule(RETRY_MS, () -> addMissingBeginnings(groupId));
            }
        });
    }

    @Override
    public void dropped(Predicate<String> keys) {
        groups.keySet().stream().filter(keys).toList().forEach(groupId -> {
            var group = groups.remove(groupId);
            group.tombstones().forEach(record -> freeHeapBytes -= group.replay(record));
        });
        below.state().dropped(keys);
    }
}
