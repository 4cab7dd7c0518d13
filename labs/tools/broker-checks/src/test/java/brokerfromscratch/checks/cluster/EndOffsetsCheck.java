package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.LongConsumer;
import minibroker.simulator.SeededRuns;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka Streams, for example, restores its stores up to the end of their topics. */
@DisplayName("After a leader was killed, the end of a partition")
@Tag("long")
class EndOffsetsCheck {
    private static final short VERSION = 7;
    private static final int ANSWERS = 10;

    @Test
    @DisplayName("is not before the records that were acknowledged")
    void doesNotGoBack() {
        SeededRuns.of("labs/tools/broker-checks", EndOffsetsCheck.class).check(10, run -> {
            var cluster = new SimulatedCluster(run.simulation(), run.random());
            cluster.run(10_000, () -> {});
            var producer = cluster.producer().orElseThrow();
            var before = producer.acknowledgedCount();
            cluster.simulation.runUntil(() -> producer.acknowledgedCount() > before, 10_000);
            var acknowledged = producer.acknowledgedCount();

            cluster.nodes.get(cluster.partition().orElseThrow().leader() - 1).machine.kill();
            var ends = new ArrayList<Long>();
            cluster.nodes.stream().filter(ClusterNode::isReady).forEach(node -> cluster.clients.loop().submit(() ->
                    askAgainAndAgain(new SimClient(cluster.clients.env(), cluster.clients.loop(), node.address()), ends::add)));
            cluster.simulation.runUntil(() -> ends.size() >= ANSWERS, 60_000);

            assertThat(ends).as("ends of the partition").hasSizeGreaterThanOrEqualTo(ANSWERS);
            assertThat(Collections.min(ends)).as("the smallest end").isGreaterThanOrEqualTo(acknowledged);
        });
    }

    private static void askAgainAndAgain(SimClient broker, LongConsumer end) {
        var latest = new ListOffsetsPartition().setPartitionIndex(SimulatedCluster.PARTITION.partition())
                .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP);
        var topic = new ListOffsetsTopic().setName(SimulatedCluster.PARTITION.topic()).setPartitions(List.of(latest));
        var request = new ListOffsetsRequestData().setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID).setTopics(List.of(topic));
        broker.ask(ApiKeys.LIST_OFFSETS, VERSION, request, received -> {
            received.map(response -> ((ListOffsetsResponse) response).topics().get(0).partitions().get(0))
                    .filter(found -> found.errorCode() == Errors.NONE.code()).ifPresent(found -> end.accept(found.offset()));
            askAgainAndAgain(broker, end);
        });
    }
}
