package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import brokerfromscratch.testkit.Patience;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@ClusterTest(on = ClusterKind.WITH_TWO_FINISHED, settings = {"offsets.topic.num.partitions=1",
    "group.initial.rebalance.delay.ms=0"})
@MiniBrokerOnly("only mini-broker runs in this JVM")
@DisplayName("In a cluster whose first broker runs in this JVM")
@Tag("long")
class MixedClusterCheck {
    @Test
    @DisplayName("this broker leads, is killed, returns, and leads again, while stock clients continue")
    void leadsAndIsKilled(Cluster cluster, Clients clients) throws Exception {
        clients.createTopic("readings", 1, List.of(1, 2, 3));
        clients.createTopic("__consumer_offsets", 1, List.of(1, 2, 3));
        assertThat(clients.leader("readings", 0)).isEqualTo(1);
        var monitor = clients.consumer(Map.of("group.id", "monitors", "auto.offset.reset", "earliest"));
        monitor.subscribe(List.of("readings"));
        var producer = clients.producer(Map.of("delivery.timeout.ms", 30_000, "max.block.ms", 30_000));
        producer.send(new ProducerRecord<>("readings", "before")).get();
        assertThat(Clients.next(monitor, 1)).hasSize(1);
        assertThat(clients.coordinator("monitors")).isEqualTo(1);

        cluster.kill(1);
        producer.send(new ProducerRecord<>("readings", "meanwhile")).get();
        assertThat(clients.leader("readings", 0)).isNotEqualTo(1);
        assertThat(clients.controller()).isIn(2, 3);

        cluster.restart(1);
        Patience.await("three replicas are in sync").until(() -> clients.inSyncReplicas("readings", 0).equals(List.of(1, 2, 3)));
        clients.electFirstReplica("readings", 0);
        Patience.await("broker 1 leads").until(() -> clients.leader("readings", 0) == 1);
        producer.send(new ProducerRecord<>("readings", "after")).get();
        assertThat(clients.read(new TopicPartition("readings", 0), 3)).extracting(record -> record.value())
            .containsExactly("before", "meanwhile", "after");
    }
}
