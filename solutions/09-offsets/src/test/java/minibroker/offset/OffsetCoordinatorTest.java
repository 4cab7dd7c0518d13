package minibroker.offset;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.group.GroupCoordinator;
import minibroker.group.GroupMember;
import minibroker.group.GroupMetadata;
import minibroker.group.GroupSettings;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.offset.CoordinatorRecord.GroupState;
import minibroker.offset.CoordinatorRecord.OffsetCommit;
import minibroker.produce.LeaderAppend;
import minibroker.produce.Partitions;
import minibroker.record.BatchBuilder;
import minibroker.record.Record;
import minibroker.record.RecordHeader;
import minibroker.runtime.Pacer;
import minibroker.runtime.Settings;
import minibroker.runtime.StateChange;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@DisplayName("A coordinator that stores its groups")
class OffsetCoordinatorTest {
    private static final String GROUP = "group";
    private static final TopicPartition READINGS = new TopicPartition("readings", 0);
    private static final TopicPartition ALARMS = new TopicPartition("alarms", 0);
    private static final TopicIdPartition HOME = new TopicIdPartition(new Uuid(7, 7), 0, OffsetSettings.TOPIC);
    private static final List<Integer> US = List.of(1);

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private MetadataImage image = MetadataImage.EMPTY.with(new TopicRecord(HOME.topic(), HOME.topicId()))
            .with(new PartitionRecord(HOME.topicId(), 0, US, US, 1, 0, 0))
            .with(new TopicRecord(READINGS.topic(), new Uuid(8, 0)));
    private LogSettings logSettings = LogSettings.DEFAULT;
    private long createdTopics;
    private Partitions partitions;
    private LeaderAppend leader;
    private CoordinatorLog log;
    private OffsetCoordinator offsets;
    private GroupCoordinator groups;
    private Errors admitted = Errors.NONE;
    private Errors replicated = Errors.NONE;
    private boolean followersFetch = true;

    @BeforeEach
    void boot() {
        node.boot(here -> {
            try {
                var logs = LogDirectory.open(here.env(), here.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
                partitions = new Partitions(logs, topic -> logSettings,
                        each -> each.advanceHighWatermark(followersFetch ? each.offsets().logEndOffset() : 0));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var settings = Settings.of(Stream.concat(GroupSettings.ALL.stream(), OffsetSettings.ALL.stream()).toList(), Map.of());
            leader = new LeaderAppend(here.env().clock(), partitions,
                    (partition, batch, origin, acks, then) -> then.accept(admitted),
                    (partition, requiredOffset, acks, deadlineMs, then) -> then.accept(replicated));
            log = new CoordinatorLog(OffsetSettings.TOPIC, here.loop(), () -> image, partitions, leader, 5_000);
            offsets = new OffsetCoordinator(here.env().clock(), log);
            groups = new GroupCoordinator(here.loop(), here.env(), settings, offsets);
            offsets.begin(groups, here.loop(), settings);
        });
    }

    @Test
    @DisplayName("answers when it leads the partition of the group and has read it")
    void answersWhenItIsReady() {
        assertThat(offsets.availability(GROUP)).isEqualTo(Errors.NOT_COORDINATOR);

        lead();
        assertThat(offsets.availability(GROUP)).isEqualTo(Errors.COORDINATOR_LOAD_IN_PROGRESS);

        simulation.runFor(1);
        assertThat(offsets.availability(GROUP)).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("shows an offset to clients only when it is below the high watermark")
    void showsWhatIsReplicated() {
        leadAndLoad();
        followersFetch = false;
        commit(40);
        assertThat(offsets.replicatedOffsets(GROUP)).isEmpty();

        followersFetch = true;
        commit(41);
        followersFetch = false;
        commit(42);
        commit(43);
        assertThat(offsets.replicatedOffsets(GROUP).get(READINGS).offset()).isEqualTo(41);
        assertThat(offsets.replicatedOffsetOf(GROUP).apply(READINGS).offset()).isEqualTo(41);
        assertThat(offsets.unreplicated(GROUP)).containsExactly(READINGS);

        partitions.find(HOME).orElseThrow().log().advanceHighWatermark(Long.MAX_VALUE);
        assertThat(offsets.replicatedOffsets(GROUP).get(READINGS).offset()).isEqualTo(43);
        assertThat(offsets.unreplicated(GROUP)).isEmpty();
    }

    @Test
    @DisplayName("knows after a restart what was committed, and who the members are")
    void remembers() {
        leadAndLoad();
        var member = new GroupMember("m-1", null, "client", "/host", 60_000, 10_000, "consumer",
                Map.of("range", nothing()), nothing());
        var saved = new GroupMetadata("consumer", 5, "range", "m-1", List.of(member));
        assertThat(commit(41)).isEqualTo(Errors.NONE);
        assertThat(commit(42)).isEqualTo(Errors.NONE);
        onLoop(() -> offsets.save(GROUP, saved, error -> assertThat(error).isEqualTo(Errors.NONE)));

        node.kill();
        boot();
        leadAndLoad();

        assertThat(offsets.offsets(GROUP).get(READINGS).offset()).isEqualTo(42);
        assertThat(groups.find(GROUP).orElseThrow().metadata()).isEqualTo(saved);
    }

    @Test
    @DisplayName("reads a long log in several turns, so that others are served in between")
    void doesNotKeepOthersWaiting() {
        leadAndLoad();
        create("a-topic-with-a-long-name");
        var many = IntStream.range(0, 500).boxed().collect(Collectors.toMap(
                partition -> new TopicPartition("a-topic-with-a-long-name", partition), partition -> committed(1)));
        for (int i = 0; i < 40; i++) {
            onLoop(() -> offsets.commit(GROUP, many, error -> {}));
        }
        log.following(HOME, 2, 1);

        lead();
        var served = new ArrayList<Errors>();
        serve(served);
        simulation.runFor(10);

        assertThat(served).hasSizeGreaterThan(5).containsOnly(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(offsets.offsets(GROUP)).hasSize(500);
    }

    /** Somebody asks in each turn, as long as the log is read. */
    private void serve(List<Errors> answers) {
        if (offsets.availability(GROUP) != Errors.NONE) {
            answers.add(offsets.availability(GROUP));
            node.loop().submit(() -> serve(answers));
        }
    }

    @Test
    @DisplayName("skips records that make no sense, whoever wrote them")
    void skipsDamagedRecords() {
        leadAndLoad();
        commit(42);
        var key = CoordinatorRecordCodec.key(new CoordinatorRecord.GroupState(GROUP, null, -1));
        var endlessText = new byte[] {0, 3, 127, -1, 'x'};
        onLoop(() -> leader.append(HOME, BatchBuilder.startingAt(0).append(1, key, endlessText).append(1, null, key).build(),
                AppendOrigin.CLIENT, (short) 1, 1_000, outcome -> assertThat(outcome.error()).isEqualTo(Errors.NONE)));

        log.following(HOME, 2, 1);
        leadAndLoad();

        assertThat(offsets.offsets(GROUP).get(READINGS).offset()).isEqualTo(42);
    }

    @ParameterizedTest(name = "{0} bytes too many")
    @ValueSource(ints = {1 << 15, 1 << 16})
    @DisplayName("skips the records in which an earlier release has let the length of a text overflow")
    void skipsOverflowedTexts(int extraBytes) {
        leadAndLoad();
        commit(42);
        var bad = "\ufffd".repeat(extraBytes / 3) + "x".repeat(extraBytes % 3);
        var likeOurKey = GROUP + "\0\10readings\0\0\0\0";                       // what follows the group id in the real key
        var empty = new GroupMetadata("consumer" + bad, 1, null, null, List.of());
        var damaged = List.of(new OffsetCommit(GROUP + bad, READINGS, committed(7)), new GroupState("other", empty, 1),
                new OffsetCommit(likeOurKey + "x".repeat(extraBytes - 14), READINGS, committed(7)),
                new GroupState("other" + bad, GroupMetadata.NEW, 1));
        onLoop(() -> leader.append(HOME, offsets.batchOf(damaged).build(), AppendOrigin.CLIENT, (short) 1, 1_000,
                outcome -> assertThat(outcome.error()).isEqualTo(Errors.NONE)));

        reload();

        assertThat(offsets.offsets(GROUP).get(READINGS).offset()).isEqualTo(42);
        assertThat(groups.groupIds()).containsExactly(GROUP);
    }

    @Test
    @DisplayName("can name the partition and offset of each record that it loads")
    void namesRecords() {
        leadAndLoad();
        commit(41);
        commit(42);
        var places = new ArrayList<String>();
        log.begin(new CoordinatorLog.State() {
            @Override
            public void replay(Record record) {
                places.add(log.placeOf(record));
            }

            @Override
            public void loaded(Predicate<String> keys) {}

            @Override
            public void dropped(Predicate<String> keys) {}
        });

        reload();

        assertThat(places).containsExactly("__consumer_offsets-0, offset 0", "__consumer_offsets-0, offset 1");
    }

    @Test
    @DisplayName("stops the broker if a bug prevents a replay, because the offsets would be wrong")
    void stopsWhenItCannotReplay() {
        leadAndLoad();
        commit(42);
        log.following(HOME, 2, 1);
        log.begin(new CoordinatorLog.State() {
            @Override
            public void replay(Record record) {
                throw new NullPointerException("a bug");
            }

            @Override
            public void loaded(Predicate<String> keys) {}

            @Override
            public void dropped(Predicate<String> keys) {}
        });

        assertThatThrownBy(this::leadAndLoad).hasStackTraceContaining("broken invariant: the record at offset 0 of "
                + "__consumer_offsets-0 cannot be replayed: java.lang.NullPointerException: a bug");
    }

    @Test
    @DisplayName("forgets its groups when another broker leads their partition")
    void forgets() {
        leadAndLoad();
        commit(42);

        log.following(HOME, 2, 1);

        assertThat(offsets.availability(GROUP)).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(offsets.offsets(GROUP)).isEmpty();
        assertThat(groups.all()).isEmpty();
    }

    @Test
    @DisplayName("keeps the old offset if the disk takes no new one")
    void refusesWhatItCannotStore() {
        leadAndLoad();
        commit(41);
        node.disk().capacityBytes(node.disk().totalBytes() - node.disk().usableBytes());

        assertThat(commit(42)).isEqualTo(Errors.NOT_COORDINATOR);

        assertThat(offsets.offsets(GROUP).get(READINGS).offset()).isEqualTo(41);
    }

    @Test
    @DisplayName("lets clients retry if too few replicas have a commit")
    void waitsForReplicas() {
        leadAndLoad();
        replicated = Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND;

        assertThat(commit(42)).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("does not confirm a repeated deletion before the first one is committed")
    void repeatsADeletion() {
        leadAndLoad();
        commit(42);
        replicated = Errors.REQUEST_TIMED_OUT;
        assertThat(deleteOffset()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        assertThat(deleteOffset()).as("the retry, which finds no offset").isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);

        replicated = Errors.NONE;
        assertThat(deleteOffset()).isEqualTo(Errors.NONE);
    }

    @Test
    @DisplayName("removes offsets that were committed longer ago than offsets.retention.minutes, and then the group")
    void expires() {
        leadAndLoad();
        groups.findOrCreate(GROUP);
        commit(42);
        var aWeekMs = TimeUnit.DAYS.toMillis(7);

        simulation.runFor(aWeekMs - 1_000);
        assertThat(offsets.offsets(GROUP)).hasSize(1);
        simulation.runFor(TimeUnit.MINUTES.toMillis(11));

        assertThat(offsets.offsets(GROUP)).isEmpty();
        assertThat(groups.all()).isEmpty();
    }

    @Test
    @DisplayName("shows no offset of a deleted topic while it is still visiting the groups, and writes one tombstone for each")
    void removesOffsetsOfDeletedTopics() {
        leadAndLoad();
        var groupIds = IntStream.range(0, 2 * Pacer.MAX_STEPS).mapToObj(i -> "group-" + i).toList();
        onLoop(() -> groupIds.forEach(id -> offsets.commit(id, Map.of(READINGS, committed(1)), error -> {})));

        onLoop(() -> {
            delete(READINGS.topic());
            create(READINGS.topic());
            assertThat(groupIds).allMatch(id -> offsets.replicatedOffsets(id).isEmpty());
        });

        assertThat(groupIds).allMatch(id -> offsets.offsets(id).isEmpty());
        assertThat(log.offsets(GROUP).orElseThrow().logEndOffset()).isEqualTo(2L * groupIds.size());
    }

    @Test
    @DisplayName("removes the offsets of a topic that was deleted while it was down, for the next coordinator, too")
    void deletedWhileDown() {
        leadAndLoad();
        create(ALARMS.topic());
        onLoop(() -> offsets.commit(GROUP, Map.of(READINGS, committed(42), ALARMS, committed(7)), error -> {}));
        node.kill();
        image = image.with(new RemoveTopicRecord(image.topic(READINGS.topic()).orElseThrow().id()));

        boot();
        leadAndLoad();
        create(READINGS.topic());
        reload();

        assertThat(offsets.replicatedOffsets(GROUP)).containsOnlyKeys(ALARMS);
    }

    @Test
    @DisplayName("removes those of a topic that is deleted and created again while it loads")
    void deletedWhileLoading() {
        leadAndLoad();
        commit(42);
        log.following(HOME, 2, 1);

        lead();
        delete(READINGS.topic());
        create(READINGS.topic());
        simulation.runFor(10);

        assertThat(offsets.offsets(GROUP)).isEmpty();
    }

    @Test
    @DisplayName("removes those of a topic that was deleted and created again before it took over")
    void recreatedBeforeItLeads() {
        leadAndLoad();
        commit(42);
        log.following(HOME, 2, 1);

        delete(READINGS.topic());
        create(READINGS.topic());
        leadAndLoad();

        assertThat(offsets.offsets(GROUP)).isEmpty();
    }

    @ParameterizedTest(name = "header: {0}")
    @ValueSource(strings = {"", "0000000000000008 0000000000000001"})
    @DisplayName("keeps a stored offset in the new topic, and one without a topic's id")
    void deletedBeforeItLeads(String id) {
        leadAndLoad();
        var record = new OffsetCommit(GROUP, READINGS, committed(42));
        var headers = id.isEmpty() ? List.<RecordHeader>of()
                : List.of(new RecordHeader("id", ByteBuffer.wrap(HexFormat.of().parseHex(id.replace(" ", "")))));
        var batch = BatchBuilder.startingAt(0);
        batch.append(0, CoordinatorRecordCodec.key(record), CoordinatorRecordCodec.value(record), headers);
        onLoop(() -> log.append(GROUP, batch, error -> {}));
        log.following(HOME, 2, 1);

        delete(READINGS.topic());
        create(READINGS.topic());
        leadAndLoad();

        assertThat(offsets.replicatedOffsets(GROUP)).containsOnlyKeys(READINGS);
    }

    @Test
    @DisplayName("hides the offsets of a deleted topic while the log rejects their tombstones, and tries again")
    void retriesTombstones() {
        leadAndLoad();
        commit(42);
        admitted = Errors.NOT_ENOUGH_REPLICAS;
        onLoop(() -> delete(READINGS.topic()));
        create(READINGS.topic());
        assertThat(offsets.replicatedOffsetOf(GROUP).apply(READINGS)).isNull();

        admitted = Errors.NONE;
        simulation.runFor(2_000);
        reload();

        assertThat(offsets.offsets(GROUP)).isEmpty();
    }

    @Test
    @DisplayName("keeps a commit in the new topic that arrives before that retry")
    void commitsBeforeTheRetry() {
        leadAndLoad();
        commit(42);
        admitted = Errors.NOT_ENOUGH_REPLICAS;
        onLoop(() -> delete(READINGS.topic()));
        create(READINGS.topic());
        admitted = Errors.NONE;

        assertThat(commit(3)).isEqualTo(Errors.NONE);
        simulation.runFor(2_000);

        assertThat(offsets.replicatedOffsetOf(GROUP).apply(READINGS).offset()).isEqualTo(3);
    }

    @Test
    @DisplayName("does not show an old offset in the new topic while its tombstone waits for replicas")
    void unreplicatedTombstone() {
        leadAndLoad();
        commit(42);
        followersFetch = false;

        onLoop(() -> delete(READINGS.topic()));
        create(READINGS.topic());

        assertThat(offsets.replicatedOffsetOf(GROUP).apply(READINGS)).isNull();
    }

    @Test
    @DisplayName("accepts a commit in the new topic, even if the old one's tombstones need many batches")
    void tombstonesOfManyPartitions() {
        commitInManySmallBatches();

        onLoop(() -> delete(READINGS.topic()));
        create(READINGS.topic());

        assertThat(commit(3)).isEqualTo(Errors.NONE);
        reload();
        assertThat(offsets.offsets(GROUP)).containsOnlyKeys(READINGS);
    }

    @Test
    @DisplayName("lets more offsets expire than fit into one batch")
    void expiresManyPartitions() {
        commitInManySmallBatches();
        onLoop(() -> groups.findOrCreate(GROUP));

        node.skewClockMs(TimeUnit.DAYS.toMillis(8));
        simulation.runFor(TimeUnit.MINUTES.toMillis(11));

        assertThat(offsets.offsets(GROUP)).isEmpty();
    }

    @Test
    @DisplayName("stops the broker if a record that it has written cannot be replayed")
    void failedReplay() {
        leadAndLoad();
        log.begin(new CoordinatorLog.State() {
            @Override
            public void replay(Record record) {
                throw new IllegalStateException("a bug in the replay");
            }

            @Override
            public void loaded(Predicate<String> keys) {}

            @Override
            public void dropped(Predicate<String> keys) {}
        });

        assertThatThrownBy(() -> commit(42)).hasCauseInstanceOf(StateChange.Incomplete.class);
    }

    // ---- scenario ----

    private void commitInManySmallBatches() {
        logSettings = LogSettings.from(Settings.of(LogSettings.ALL, Map.of("max.message.bytes", "1000")));
        leadAndLoad();
        onLoop(() -> IntStream.range(0, 200).forEach(partition ->
                offsets.commit(GROUP, Map.of(new TopicPartition(READINGS.topic(), partition), committed(42)), error -> {})));
        assertThat(offsets.offsets(GROUP)).hasSize(200);
    }

    private void create(String topic) {
        image = image.with(new TopicRecord(topic, new Uuid(8, ++createdTopics)));
    }

    private void delete(String name) {
        var topic = image.topic(name).orElseThrow();
        image = image.with(new RemoveTopicRecord(topic.id()));
        offsets.topicDeleted(topic);
    }

    private void reload() {
        log.following(HOME, 2, 1);
        leadAndLoad();
    }

    private void lead() {
        partitions.leading(HOME, 0);
        log.leading(HOME, 0);
    }

    private void leadAndLoad() {
        lead();
        simulation.runFor(10);
    }

    private Errors commit(long offset) {
        var answers = new ArrayList<Errors>();
        onLoop(() -> offsets.commit(GROUP, Map.of(READINGS, committed(offset)), answers::add));
        return answers.get(0);
    }

    private Errors deleteOffset() {
        var answers = new ArrayList<Errors>();
        onLoop(() -> offsets.deleteOffsets(GROUP, READINGS::equals, answers::add));
        return answers.get(0);
    }

    private void onLoop(Runnable event) {
        node.loop().submit(event);
        simulation.runFor(1);
    }

    private OffsetAndMetadata committed(long offset) {
        return new OffsetAndMetadata(offset, -1, "", node.env().clock().wallMs());
    }

    private static ByteBuffer nothing() {
        return ByteBuffer.allocate(0);
    }
}
