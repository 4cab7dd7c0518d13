package minibroker.reconciliation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import minibroker.group.CoordinatedGroup;
import minibroker.group.CoordinatorEvents;
import minibroker.group.GroupCoordinator;
import minibroker.group.GroupMetadata;
import minibroker.metadata.MetadataImage;
import minibroker.offset.CoordinatorLog;
import minibroker.offset.CoordinatorRecord;
import minibroker.offset.CoordinatorRecord.GroupState;
import minibroker.offset.OffsetCoordinator;
import minibroker.reconciliation.CoordinatedConsumerGroup.Answer;
import minibroker.reconciliation.GroupRecord.TargetEpoch;
import minibroker.record.BatchHeader;
import minibroker.record.Record;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import minibroker.topics.Configuration;
import minibroker.topics.GroupRules.Limited;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The groups with {@code group.protocol=consumer} that this broker coordinates. It stands between {@code __consumer_offsets} and
 * the state of the lower layers: it replays its own kinds of records, and passes on all others.
 *
 * <p><b>Invariant:</b> a group id belongs to this coordinator or to the classic one, never to both. When a group changes
 * its protocol ({@link Migration}), one batch deletes it as one kind and stores it as the other. Its offsets stay.
 * Loop thread only.
 */
public final class ConsumerGroupCoordinator implements CoordinatorLog.State {
    private static final Logger LOG = LoggerFactory.getLogger(ConsumerGroupCoordinator.class);

    /** The parts of the lower layers with which this one shares its log; {@code state} replays that log for them. */
    public record Below(CoordinatorLog log, CoordinatorLog.State state, GroupCoordinator classic, OffsetCoordinator offsets) {}

    private final EventLoop loop;
    private final Clock clock;
    private final Configuration configuration;
    private final Settings settings;
    private final Supplier<MetadataImage> image;
    private final Below below;
    private final Map<String, CoordinatedConsumerGroup> groups = new TreeMap<>();
    private long rebalances;

    /** Becomes the state of the log. */
    public ConsumerGroupCoordinator(EventLoop loop, Clock clock, Configuration configuration, Supplier<MetadataImage> image,
            Below below) {
        this.loop = loop;
        this.clock = clock;
        this.configuration = configuration;
        this.settings = configuration.broker(MetadataImage.EMPTY);
        this.image = image;
        this.below = below;
        below.log().begin(this);
        below.classic().shareIdsWith(groups);
    }

    /** Returns {@code NONE} if this broker can answer for the group, whether it exists or not; otherwise the error to answer. */
    Errors availability(String groupId) {
        return below.log().availability(groupId);
    }

    /** Returns the text of an error about a group. */
    String message(Errors error, String groupId) {
        return error == Errors.GROUP_ID_NOT_FOUND ? below.classic().whyNotFound(groupId, "consumer") : error.message();
    }

    Optional<ConsumerGroup> find(String groupId) {
        return coordinated(groupId).map(CoordinatedConsumerGroup::state);
    }

    Optional<CoordinatedConsumerGroup> coordinated(String groupId) {
        return Optional.ofNullable(groups.get(groupId));
    }

    /** Returns how often this broker has computed the targets of a group. */
    public long rebalances() {
        return rebalances;
    }

    GroupCoordinator allKinds() {
        return below.classic();
    }

    MetadataImage image() {
        return image.get();
    }

    /** Returns the group's own value, or else the broker's. */
    int setting(String groupId, Limited setting) {
        return configuration.group(image(), groupId, setting);
    }

    /**
     * Calls {@code then} once. The group must be available. A member that joins a classic group converts it.
     *
     * @throws Migration.Refusal if that is not possible; {@code then} is not called
     */
    void heartbeat(String groupId, Heartbeat heartbeat, Function<String, List<String>> matching, Consumer<Answer> then) {
        var classic = below.classic().find(groupId).map(CoordinatedGroup::metadata).filter(now -> !now.members().isEmpty());
        if (classic.isPresent() && heartbeat.isJoining()) {
            var upgrade = new Migration(settings).upgrade(classic.get(), below.offsets().saved(groupId), image());
            change(groupId, group -> group.heartbeat(upgrade, heartbeat, matching, then));
            coordinated(groupId).ifPresent(group -> {
                LOG.info("group {}: changes its protocol from classic to consumer", CoordinatorEvents.printable(groupId));
                group.start();
            });
        } else if (!groups.containsKey(groupId) && below.classic().hasMembers(groupId)) {
            then.accept(Answer.of(Errors.GROUP_ID_NOT_FOUND));
        } else {
            change(groupId, group -> group.heartbeat(new GroupChange(group.state(), image()), heartbeat, matching, then));
        }
    }

    /** A group is kept as long as something of it is stored. */
    private void change(String groupId, Consumer<CoordinatedConsumerGroup> change) {
        var group = groups.computeIfAbsent(groupId, id -> new CoordinatedConsumerGroup(id, this, loop, clock, settings));
        try {
            change.accept(group);
        } finally {
            if (!group.state().exists()) {
                groups.remove(groupId);
            }
        }
    }

    // ---- writing ----

    /** Writes records of a group. If it has been a classic group until now, the same batch deletes that. */
    void append(String groupId, List<GroupRecord> records, Consumer<Errors> then) {
        if (records.isEmpty()) {
            then.accept(Errors.NONE);
        } else if (below.classic().find(groupId).isEmpty()) {
            append(groupId, List.of(), records, then);
        } else {
            append(groupId, List.of(new GroupState(groupId, null, -1)), records, then);
            if (find(groupId).filter(ConsumerGroup::exists).isPresent()) {
                below.classic().handOver(groupId);
            }
        }
    }

    /** Writes the tombstones of a group, and those of its offsets. */
    void delete(String groupId, List<GroupRecord> tombstones, Consumer<Errors> then) {
        append(groupId, below.offsets().tombstones(groupId), tombstones, then);
    }

    /** Turns a group without members into an empty classic group. That is stored with the time, so that its offsets stay. */
    void makeClassic(String groupId, Consumer<Errors> then) {
        append(groupId, List.of(new GroupState(groupId, GroupMetadata.NEW, clock.wallMs())),
                new GroupChange(find(groupId).orElseThrow(), image()).delete().records(), then);
        if (!groups.containsKey(groupId)) {
            below.classic().findOrCreate(groupId);
        }
    }

    /** Replaces a group by a classic one with the same members. */
    void downgrade(String groupId, GroupMetadata classic, Consumer<Errors> then) {
        append(groupId, List.of(new GroupState(groupId, classic, clock.wallMs())),
                new GroupChange(find(groupId).orElseThrow(), image()).delete().records(), then);
        if (!groups.containsKey(groupId)) {
            LOG.info("group {}: changes its protocol from consumer to classic", CoordinatorEvents.printable(groupId));
            below.classic().findOrCreate(groupId).leave(Migration.PLACEHOLDER, null);
        }
    }

    /** When this returns, the records have been replayed or rejected. They are committed later. */
    private void append(String groupId, List<CoordinatorRecord> first, List<GroupRecord> records, Consumer<Errors> then) {
        var batch = below.offsets().batchOf(first);
        var nowMs = clock.wallMs();
        records.forEach(record -> batch.append(nowMs, GroupRecordCodec.key(groupId, record), GroupRecordCodec.value(record)));
        below.log().append(groupId, batch, then);
    }

    // ---- replaying ----

    @Override
    public void replay(BatchHeader batch, Record record, Predicate<String> keys) {
        if (!batch.isTransactional() && !batch.isControl() && GroupRecordCodec.isKnown(record.key())) {
            replay(record);
        } else {
            below.state().replay(batch, record, keys);
        }
    }

    @Override
    public void replay(Record record) {
        below.log().parse(record, GroupRecordCodec::read).ifPresent(stored -> {
            change(stored.groupId(), group -> group.replay(stored.record(), record.timestampMs()));
            var isNew = availability(stored.groupId()) == Errors.NONE;
            if (isNew && stored.record() instanceof TargetEpoch epoch && epoch.value() != null) {
                rebalances++;
            }
        });
    }

    @Override
    public void loaded(Predicate<String> keys) {
        below.state().loaded(keys);
        below.classic().drop(groups::containsKey);              // the lower layers take each id with offsets for a classic group
        groups.keySet().stream().filter(keys).map(groups::get).forEach(CoordinatedConsumerGroup::start);
    }

    @Override
    public void dropped(Predicate<String> keys) {
        groups.keySet().stream().filter(keys).toList().forEach(groupId -> groups.remove(groupId).stop());
        below.state().dropped(keys);
    }
}
