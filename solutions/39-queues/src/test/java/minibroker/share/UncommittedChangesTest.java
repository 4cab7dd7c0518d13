package minibroker.share;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.group.GroupCoordinator;
import minibroker.group.GroupSettings;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.offset.CoordinatorLog;
import minibroker.offset.OffsetCoordinator;
import minibroker.offset.OffsetSettings;
import minibroker.produce.AppendGate;
import minibroker.produce.LeaderAppend;
import minibroker.produce.Partitions;
import minibroker.reconciliation.Partition;
import minibroker.runtime.Settings;
import minibroker.share.ShareRecord.BeginningOf;
import minibroker.share.ShareRecord.Member;
import minibroker.share.ShareRecord.StateOf;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.topics.Configuration;
import minibroker.wire.testkit.CapturedResponse;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData.DeleteShareGroupOffsetsRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DeleteShareGroupOffsetsResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A share group whose last change waits for replicas")
class UncommittedChangesTest {
    private static final String GROUP = "workers";
    private static final List<String> JOBS = List.of("jobs");
    private static final TopicIdPartition HOME = new TopicIdPartition(new Uuid(7, 7), 0, OffsetSettings.TOPIC);
    private static final MetadataImage IMAGE = MetadataImage.EMPTY.with(new TopicRecord(HOME.topic(), HOME.topicId()))
            .with(new PartitionRecord(HOME.topicId(), 0, List.of(1), List.of(1), 1, 0, 0));
    private static final LogSettings SMALL_BATCHES =
            LogSettings.from(Settings.of(LogSettings.ALL, Map.of("max.message.bytes", "1000")));

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private final List<Consumer<Errors>> writes = new ArrayList<>();               // those that wait for replicas
    private Partitions partitions;
    private ShareGroupCoordinator groups;

    @BeforeEach
    void boot() {
        var ofBroker = Stream.of(GroupSettings.ALL, OffsetSettings.ALL, ShareGroupSettings.ALL).flatMap(List::stream).toList();
        var configuration = new Configuration(1, List.of(), ofBroker, List.of(), List.of(ShareGroupSettings.OF_GROUPS),
                List.of(), Map.of());
        node.boot(here -> {
            try {
                var logs = LogDirectory.open(here.env(), here.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
                partitions = new Partitions(logs, topic -> SMALL_BATCHES, log -> {});
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            var leader = new LeaderAppend(here.env().clock(), partitions, AppendGate.OPEN,
                    (partition, requiredOffset, acks, deadlineMs, then) -> writes.add(then));
            var log = new CoordinatorLog(OffsetSettings.TOPIC, here.loop(), () -> IMAGE, partitions, leader, 5_000);
            var offsets = new OffsetCoordinator(here.env().clock(), log);
            var allKinds = new GroupCoordinator(here.loop(), here.env(), configuration.broker(IMAGE), offsets);
            offsets.begin(allKinds, here.loop(), configuration.broker(IMAGE));
            groups = new ShareGroupCoordinator(here.loop(), here.env(), configuration, () -> IMAGE,
                    new ShareGroupCoordinator.Below(log, offsets, allKinds), 1 << 20);
            partitions.leading(HOME, 0);
            log.leading(HOME, 0);
        });
        simulation.runFor(10);
    }

    @Test
    @DisplayName("answers a repeated join when the first one is committed, and writes nothing for it")
    void repeatedJoin() {
        join();

        var repeated = join();

        assertThat(repeated).isEmpty();
        assertThat(writes).hasSize(1);
        endWrites(Errors.NONE);
        assertThat(repeated).containsExactly(Errors.NONE);
    }

    @Test
    @DisplayName("does not confirm a repeated join if the first one has timed out")
    void joinAfterTimeout() {
        join();
        endWrites(Errors.REQUEST_TIMED_OUT);

        assertThat(join()).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    @DisplayName("forgets a deleted topic, even if its tombstones need many batches")
    void tombstonesOfManyPartitions() {
        join();
        var state = new StoredState(1, 0, ShareState.startingAt(0));
        IntStream.range(0, 100).mapToObj(number -> new StateOf(new Partition(new Uuid(8, 8), number), state))
                .forEach(record -> ask(then -> groups.append(GROUP, List.of(record), then)));
        assertThat(groups.find(GROUP).orElseThrow().states()).hasSize(100);

        ask(ignored -> groups.topicDeleted(null));

        assertThat(groups.find(GROUP).orElseThrow().states()).isEmpty();
    }

    @Test
    @DisplayName("answers an ordinary heartbeat immediately")
    void ordinaryHeartbeat() {
        join();

        assertThat(heartbeat(2, null, List.of())).containsExactly(Errors.NONE);
    }

    @Test
    @DisplayName("does not tell a repeated DeleteGroups that the group is gone before that is committed")
    void repeatedDeleteGroups() {
        joinAndLeave();
        ask(then -> groups.allKinds().delete(GROUP, then));
        endWrites(Errors.REQUEST_TIMED_OUT);

        assertThat(ask(then -> groups.allKinds().delete(GROUP, then))).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);

        endWrites(Errors.NONE);
        assertThat(ask(then -> groups.allKinds().delete(GROUP, then))).containsExactly(Errors.GROUP_ID_NOT_FOUND);
    }

    @Test
    @DisplayName("does the same with DeleteShareGroupOffsets")
    void repeatedDeleteOffsets() {
        joinAndLeave();
        deleteOffsets();
        endWrites(Errors.REQUEST_TIMED_OUT);

        assertThat(deleteOffsets()).containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    // ---- scenario ----

    private List<Errors> join() {
        var isFirst = !groups.hasBegun(GROUP, "jobs");
        return heartbeat(ShareGroup.JOIN, JOBS, isFirst ? List.of(new BeginningOf("jobs", Beginning.EMPTY)) : List.of());
    }

    private void joinAndLeave() {
        join();
        heartbeat(ShareGroup.LEAVE, null, List.of());
        endWrites(Errors.NONE);
    }

    private List<Errors> heartbeat(int epoch, List<String> topicsOrNull, List<BeginningOf> newTopics) {
        return ask(then -> groups.heartbeat(GROUP, "a", epoch, new Member(null, "c", "/host", topicsOrNull), newTopics, then));
    }

    private List<Errors> deleteOffsets() {
        var request = new DeleteShareGroupOffsetsRequest.Builder(new DeleteShareGroupOffsetsRequestData().setGroupId(GROUP)
                .setTopics(List.of(new DeleteShareGroupOffsetsRequestTopic().setTopicName("jobs")))).build();
        return ask(then -> new ShareOffsetsHandler(groups, null).delete(TestApiContext.of(request.apiKey(), 0), request,
                new CapturedResponse(response ->
                        then.accept(Errors.forCode(((DeleteShareGroupOffsetsResponse) response).data().errorCode())))));
    }

    /** With {@code NONE}, the followers have fetched everything. */
    private void endWrites(Errors result) {
        ask(ignored -> {
            if (result == Errors.NONE) {
                partitions.find(HOME).orElseThrow().log().advanceHighWatermark(Long.MAX_VALUE);
            }
            writes.forEach(then -> then.accept(result));
            writes.clear();
        });
    }

    /** Returns a list that receives the answer, now or later. */
    private List<Errors> ask(Consumer<Consumer<Errors>> request) {
        var answers = new ArrayList<Errors>();
        node.loop().submit(() -> request.accept(answers::add));
        simulation.runFor(1);
        return answers;
    }
}
