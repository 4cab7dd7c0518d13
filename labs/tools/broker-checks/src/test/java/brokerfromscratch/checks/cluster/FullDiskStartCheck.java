package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.checks.TransactionRequests;
import java.nio.charset.StandardCharsets;
import java.util.List;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("After a crash, a single broker whose disk has no room for new leader epochs")
class FullDiskStartCheck {
    private static final int ROOM_FOR_A_FEW_RECORDS = 2_000;

    private final SoleBroker broker = new SoleBroker(new Simulation(1));

    @BeforeEach
    void crashAndStart() {
        broker.start();
        broker.createTopic("delete", 1 << 20);
        var creation = new CreateTopicsRequestData().setTimeoutMs(3_000);
        creation.topics().add(new CreatableTopic().setName("wide").setNumPartitions(100).setReplicationFactor((short) 1));
        broker.ask(7, creation);
        broker.ask(SimulatedQueue.PRODUCE_VERSION, produce("before"));
        broker.simulation.runFor(2 * SoleBroker.CHECKPOINT_INTERVAL_MS);
        broker.server.kill();
        var disk = broker.server.disk();
        disk.capacityBytes(disk.totalBytes() - disk.usableBytes() + ROOM_FOR_A_FEW_RECORDS);
        assertThat(broker.start()).as("the broker starts").isTrue();
    }

    @Test
    @DisplayName("serves its records, but takes new ones only when it has stored the epochs")
    void readOnly() {
        assertThat(broker.readCommitted()).containsExactly("before");
        assertThat(TransactionRequests.errorOf(broker.askOnce(SimulatedQueue.PRODUCE_VERSION, produce("early"))))
                .isEqualTo(Errors.KAFKA_STORAGE_ERROR);

        broker.server.disk().capacityBytes(Long.MAX_VALUE);
        broker.ask(SimulatedQueue.PRODUCE_VERSION, produce("after"));

        assertThat(broker.hosted().leaderEpoch()).isEqualTo(1);
        assertThat(broker.readCommitted()).containsExactly("before", "after");
    }

    @Test
    @DisplayName("stores them at its next start, even if it was stopped cleanly in between")
    void stoppedCleanly() {
        broker.server.disk().capacityBytes(Long.MAX_VALUE);
        broker.stop();

        broker.start();

        assertThat(broker.hosted().leaderEpoch()).isEqualTo(1);
    }

    private static ProduceRequestData produce(String value) {
        var records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, value.getBytes(StandardCharsets.UTF_8)));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(3_000);
        request.topicData().add(new TopicProduceData().setName(SoleBroker.PARTITION.topic())
                .setPartitionData(List.of(new PartitionProduceData().setRecords(records))));
        return request;
    }
}
