package brokerfromscratch.checks.cluster;

import static brokerfromscratch.checks.cluster.SimulatedCluster.PARTITION;

import brokerfromscratch.testkit.SimClient;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Writes numbers with {@code acks=all}, and notes each acknowledgement. It sends no number twice, so it can continue after its
 * records were lost or its topic was made again, which an idempotent producer cannot.
 */
final class Ledger {
    private static final short PRODUCE_VERSION = 13;             // names the topic by its id

    final Set<String> acknowledged = new LinkedHashSet<>();
    private final SimulatedCluster cluster;
    private final SimClient client;
    private int next;
    private boolean isEnded;

    Ledger(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.client = cluster.newClient();
        cluster.clients.loop().submit(this::write);
    }

    void end() {
        isEnded = true;
    }

    private void write() {
        if (isEnded) {
            return;
        }
        var value = Integer.toString(next++);
        var records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, value.getBytes(StandardCharsets.UTF_8)));
        var request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(3_000);
        request.topicData().add(new TopicProduceData()
                .setTopicId(cluster.partition().map(now -> now.topicId()).orElse(Uuid.ONE_UUID))
                .setPartitionData(List.of(new PartitionProduceData().setIndex(PARTITION.partition()).setRecords(records))));
        client.ask(ApiKeys.PRODUCE, PRODUCE_VERSION, request, response -> {
            if (response.filter(each -> each.errorCounts().keySet().equals(Set.of(Errors.NONE))).isPresent()) {
                acknowledged.add(value);
            } else {
                client.disconnect("another broker may lead");
            }
            client.later(this::write);
        });
    }
}
