package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("long")
@DisplayName("A small broker that gets damaged requests")
class DamagedRequestsTest {
    private static final long SEED = Long.getLong("seed", System.nanoTime());
    private static final int[] EXTREMES = {-1, 0, Integer.MAX_VALUE, Integer.MIN_VALUE};

    private final Random random = new Random(SEED);

    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {1, 3})
    @DisplayName("has each acknowledged record at its offset after a restart")
    void restart(int count, @TempDir Path folder) throws Exception {
        System.out.println("-Dseed=" + SEED);
        var acknowledged = new TreeMap<Long, String>();
        var answered = 0;
        try (var nodes = new Nodes(folder, count).start(); var admin = nodes.admin(); var producer = nodes.producer()) {
            admin.createTopics(List.of(new NewTopic("readings", 1, (short) count))).all().get();
            for (var request : changes()) {
                for (int at = 0; at <= request.length - Integer.BYTES; at++) {
                    var value = "reading " + acknowledged.size();
                    acknowledged.put(producer.send(new ProducerRecord<>("readings", value)).get().offset(), value);
                    var leader = producer.partitionsFor("readings").get(0).leader().id();
                    for (var damaged : damagedCopies(request, at)) {
                        answered += nodes.send(leader, damaged) ? 1 : 0;
                    }
                }
            }

            nodes.kill();
            nodes.start();

            assertThat(nodes.readings()).as("seed %d", SEED).containsAllEntriesOf(acknowledged);
            assertThat(answered).as("damaged requests that got past the parser").isGreaterThan(100);
        }
    }

    private List<byte[]> damagedCopies(byte[] request, int at) {
        var withNoise = request.clone();
        withNoise[at] = (byte) random.nextInt();
        return Stream.of(withNoise, Arrays.copyOf(request, at),
            ByteBuffer.wrap(request.clone()).putInt(at, Integer.MAX_VALUE - random.nextInt(8)).array(),
            ByteBuffer.wrap(request.clone()).putInt(at, EXTREMES[random.nextInt(EXTREMES.length)]).array())
            .filter(damaged -> !isFetch(damaged)).toList();
    }

    /** Noise in the API key can make a valid Fetch, which rightly waits as long as its random bytes say. */
    private static boolean isFetch(byte[] request) {
        return request.length >= Short.BYTES && ByteBuffer.wrap(request).getShort() == ApiKeys.FETCH.id;
    }

    /** Returns one request of each kind that goes into the journal. */
    private static List<byte[]> changes() {
        var batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, Utils.utf8("-18.5")));
        var produce = new ProduceRequestData().setAcks((short) -1);
        produce.topicData().add(
            new TopicProduceData().setName("readings").setPartitionData(List.of(new PartitionProduceData().setRecords(batch))));
        var create = new CreateTopicsRequestData();
        create.topics().add(new CreatableTopic().setName("alarms").setNumPartitions(2));
        var commit = new OffsetCommitRequestData().setGroupId("monitor").setTopics(List.of(
            new OffsetCommitRequestTopic().setName("readings").setPartitions(List.of(new OffsetCommitRequestPartition()))));
        var delete = new DeleteTopicsRequestData().setTopicNames(List.of("alarms"));
        return List.of(bytesOf(produce, 8), bytesOf(create, 4), bytesOf(commit, 6), bytesOf(delete, 3));
    }

    private static byte[] bytesOf(ApiMessage body, int version) {
        var header = new RequestHeader(ApiKeys.forId(body.apiKey()), (short) version, "ship", 1);
        return Utils.toArray(RequestUtils.serialize(header.data(), header.headerVersion(), body, (short) version));
    }
}
