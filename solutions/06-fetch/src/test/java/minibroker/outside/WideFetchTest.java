package minibroker.outside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.fetch.FetchAnnotator;
import minibroker.fetch.FetchHandler;
import minibroker.fetch.FetchRequestView;
import minibroker.fetch.FollowerProgress;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.produce.Partitions;
import minibroker.record.BatchBuilder;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.testkit.CapturedResponse;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A consumer's Fetch of many partitions")
class WideFetchTest {
    private static final Uuid ID = new Uuid(7, 7);
    private static final short VERSION = 12;
    private static final int PARTITIONS = 100;
    private static final int MAX_WAITING_REQUESTS = 20;         // with 1 MiB of heap

    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private MetadataImage image = MetadataImage.EMPTY.with(new TopicRecord("readings", ID));
    private Partitions partitions;
    private FetchHandler handler;
    private int reads;

    /** Is asked once before each read of a partition. */
    private final class ReadCounter implements FetchAnnotator {
        @Override
        public int maxBytes(FetchRequestView request) {
            reads++;
            return Integer.MAX_VALUE;
        }

        @Override
        public void annotate(FetchRequestView request, PartitionData answer) {}
    }

    @BeforeEach
    void boot() throws IOException {
        node.boot(up -> {});
        var logs = LogDirectory.open(node.env(), node.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
        var fiveBatches = LogSettings.from(Settings.of(LogSettings.ALL, Map.of("internal.segment.bytes", "1000")));
        partitions = new Partitions(logs, topic -> fiveBatches, log -> {});
        handler = new FetchHandler(node.loop(), () -> image, partitions, 1 << 20, FollowerProgress.NONE, new ReadCounter(),
                1 << 20);
        for (int i = 0; i < PARTITIONS; i++) {
            image = image.with(new PartitionRecord(ID, i, List.of(1), List.of(1), 1, 0, 0));
            partitions.leading(partition(i), 0);
        }
    }

    @Test
    @DisplayName("reads only the partition that has changed, as long as it has nothing to return")
    void uncommittedAppends() {
        var reply = fetch(PARTITIONS, 1);
        reads = 0;

        IntStream.range(0, PARTITIONS).forEach(this::append);

        assertThat(reads).isEqualTo(PARTITIONS);
        assertThat(reply.isThere()).isFalse();
        commit(77);
        assertThat(bytesIn(reply)).isEqualTo(log(77).sizeBytes());
    }

    @Test
    @DisplayName("counts each byte once towards minBytes, including those that were there from the start")
    void minBytes() {
        write(0);
        var batchBytes = (int) log(0).sizeBytes();
        var reply = fetch(PARTITIONS, 4 * batchBytes);

        write(1);
        write(1);
        assertThat(reply.isThere()).isFalse();
        write(2);

        assertThat(bytesIn(reply)).isEqualTo(4L * batchBytes);
    }

    @Test
    @DisplayName("does not wait for minBytes if committed records follow in another segment; nor does a Fetch of one partition")
    void backlog() {
        IntStream.range(0, 5).forEach(i -> write(0));
        append(0);
        var waiting = List.of(fetch(1, 100_000), fetch(PARTITIONS, 100_000));
        assertThat(waiting).noneMatch(CapturedResponse::isThere);

        commit(0);

        assertThat(waiting).allMatch(CapturedResponse::isThere);
        assertThat(bytesIn(fetch(1, 100_000))).isEqualTo(log(0).segments().get(0).sizeBytes());
    }

    @Test
    @DisplayName("is answered when one of them gets another leader")
    void leaderChange() {
        var reply = fetch(PARTITIONS, 1);

        inTurn(() -> List.of(partitions, handler).forEach(listener -> listener.following(partition(5), 2, 1)));

        assertThat(reply.<FetchResponse>response().errorCounts()).containsEntry(Errors.NOT_LEADER_OR_FOLLOWER, 1);
    }

    @Test
    @DisplayName("makes its client pause if there is no room to wait, until another client has gone")
    void noRoom() {
        var pausesMs = new ArrayList<Integer>();
        handler.pauseWith((context, pauseMs) -> pausesMs.add(pauseMs));
        var waiting = Stream.generate(() -> fetch(PARTITIONS, 1)).limit(MAX_WAITING_REQUESTS).toList();

        assertThat(bytesIn(fetch(PARTITIONS, 1))).isZero();
        inTurn(waiting.get(0)::gone);

        assertThat(fetch(PARTITIONS, 1).isThere()).isFalse();
        assertThat(pausesMs).containsExactly(500);
        write(0);
        assertThat(waiting).filteredOn(reply -> !reply.isThere()).containsExactly(waiting.get(0));
    }

    private CapturedResponse fetch(int count, int minBytes) {
        var topic = new FetchTopic().setTopic("readings").setPartitions(IntStream.range(0, count)
                .mapToObj(i -> new FetchPartition().setPartition(i).setPartitionMaxBytes(1 << 20)).toList());
        var data = new FetchRequestData().setMaxWaitMs(5_000).setMinBytes(minBytes).setTopics(List.of(topic));
        var reply = new CapturedResponse();
        inTurn(() -> handler.handle(TestApiContext.of(ApiKeys.FETCH, VERSION), new FetchRequest(data, VERSION), reply));
        return reply;
    }

    private static long bytesIn(CapturedResponse reply) {
        return reply.<FetchResponse>response().data().responses().get(0).partitions().stream()
                .mapToLong(FetchResponse::recordsSize).sum();
    }

    private void write(int number) {
        append(number);
        commit(number);
    }

    private void append(int number) {
        inTurn(() -> {
            try {
                log(number).append(BatchBuilder.startingAt(0).append(0, null, new byte[100]).build(), AppendOrigin.CLIENT, 0, 0);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void commit(int number) {
        inTurn(() -> log(number).advanceHighWatermark(Long.MAX_VALUE));
    }

    private void inTurn(Runnable event) {
        node.loop().submit(event);
        simulation.runFor(1);
    }

    private PartitionLog log(int number) {
        return partitions.find(partition(number)).orElseThrow().log();
    }

    private static TopicIdPartition partition(int number) {
        return new TopicIdPartition(ID, number, "readings");
    }
}
