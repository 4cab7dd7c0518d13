package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.ShareRequests;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A share group on a single broker, in virtual time,")
class KeptJobsCheck {
    private static final int LOCK_MS = 30_000;

    private final SoleBroker broker = new SoleBroker(new Simulation(1),
            Map.of("offsets.topic.num.partitions", "1", "group.share.delivery.count.limit", "2"));
    private ShareRequests requests;

    @BeforeEach
    void beginWithTwoPartitions() {
        broker.start();
        var creation = new CreateTopicsRequestData().setTimeoutMs(3_000);
        creation.topics().add(new CreatableTopic().setName("jobs").setNumPartitions(2).setReplicationFactor((short) 1));
        var topicId = ((CreateTopicsResponse) broker.ask(7, creation)).data().topics().find("jobs").topicId();
        requests = new ShareRequests("workers", "jobs", topicId);
        broker.ask(3, new FindCoordinatorRequestData().setKey("workers"));
        broker.ask(1, requests.heartbeat("member", 0));
        assertThat(fetch()).isEmpty();
    }

    @Test
    @DisplayName("gets each last delivery in a response of its own")
    void poisonPill() {
        write(0, 2);
        write(1, 2);
        assertThat(fetch()).containsExactly("0x1", "1x1", "0x1", "1x1");
        broker.simulation.runFor(LOCK_MS);
        write(1, 1);

        assertThat(Stream.generate(this::fetch).limit(5))
                .containsExactly(List.of("0x2"), List.of("1x2"), List.of("0x2"), List.of("2x1"), List.of("1x2"));
    }

    @Test
    @DisplayName("begins with each partition in turn, even if its worker acknowledges in requests of their own")
    void rotation() {
        write(0, 2);
        write(1, 1);
        var first = requests.fetch("member", 0, 1, List.of());
        first.topics().iterator().next().partitions().add(new FetchPartition().setPartitionIndex(1));
        assertThat(ShareRequests.acquired(broker.ask(2, first))).containsExactly("0x1");
        broker.ask(2, requests.acknowledge("member", 1, List.of(ShareRequests.batch(0, 0, AcknowledgeType.ACCEPT))));

        assertThat(ShareRequests.acquired(broker.ask(2, requests.fetch("member", 2, 1, List.of())))).containsExactly("0x1");
    }

    @Test
    @DisplayName("gets the new jobs that reuse offsets after a power cut, even if they arrive before the group is loaded")
    void powerCut() throws IOException {
        write(0, 2);
        fetch();
        broker.ask(2, requests.acknowledge("member", 1, List.of(ShareRequests.batch(0, 1, AcknowledgeType.ACCEPT))));
        broker.server.kill();
        broker.server.boot(node -> {});                             // only so that its disk can be changed
        var file = broker.server.disk().open("jobs-0/00000000000000000000.log");
        file.truncate(0);
        broker.server.kill();

        broker.start();
        write(0, 3);

        assertThat(fetch()).containsExactly("0x1", "1x1", "2x1");
    }

    private void write(int partition, int jobs) {
        var records = Stream.generate(() -> new SimpleRecord(new byte[1])).limit(jobs).toArray(SimpleRecord[]::new);
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(3_000);
        request.topicData().add(new TopicProduceData().setName("jobs").setPartitionData(List.of(new PartitionProduceData()
                .setIndex(partition).setRecords(MemoryRecords.withRecords(Compression.NONE, records)))));
        broker.ask(SimulatedQueue.PRODUCE_VERSION, request);
    }

    /** Returns what a new session for both partitions gets. */
    private List<String> fetch() {
        var request = requests.fetch("member", 0, 100, List.of()).setMaxWaitMs(3_000);
        request.topics().iterator().next().partitions().add(new FetchPartition().setPartitionIndex(1));
        return ShareRequests.acquired(broker.ask(2, request));
    }
}
