package brokerfromscratch.checks;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.nio.file.Files;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@MiniBrokerOnly("it changes a file of the broker")
@ClusterTest(settings = "offsets.topic.num.partitions=1")
@DisplayName("A share group on a single broker")
class SharePowerCutCheck {
    @Test
    @DisplayName("gets the jobs that reuse offsets after its log has lost records")
    void logIsShorter(Cluster cluster, Clients clients) throws Exception {
        try (var queue = new Queue("jobs", cluster, clients)) {
            clients.createTopic(queue.name, 1);
            queue.set("share.auto.offset.reset", "earliest");
            queue.add("a", "b");
            try (var worker = queue.worker(10)) {
                Queue.work(worker, 2, ACCEPT);
            }
            cluster.kill(cluster.onlyBroker());
            Files.write(cluster.dataOf(cluster.onlyBroker()).resolve("jobs-0/00000000000000000000.log"), new byte[0]);
            cluster.restart(cluster.onlyBroker());

            queue.awaitLag(0);                                      // the coordinator has loaded the group
            queue.add("c", "d", "e");
            assertThat(Queue.work(queue.worker(10), 1, ACCEPT)).containsExactly("c1", "d1", "e1");
        }
    }
}
