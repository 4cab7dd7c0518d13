package brokerfromscratch.checks;

import static brokerfromscratch.checks.Queue.finish;
import static brokerfromscratch.checks.Queue.take;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.PublicProtocol;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("long")
@PublicProtocol
@ClusterTest(on = ClusterKind.THREE_IN_JVM, settings = {"offsets.topic.num.partitions=1", "broker.session.timeout.ms=3000",
    "group.share.heartbeat.interval.ms=500", "group.share.min.heartbeat.interval.ms=500"})
@DisplayName("A share group of Kafka's own consumers on three brokers")
class ShareFailoverCheck {
    private static final int JOBS = 60;

    private final Set<String> seen = new TreeSet<>();
    private final Set<String> confirmed = new TreeSet<>();

    @Test
    @Timeout(300)                       // three nodes of Kafka need almost two minutes on a busy machine
    @DisplayName("gets each job, and no confirmed one again, while its leader and its coordinator are killed")
    void survivesKills(Cluster cluster, Clients clients) throws Exception {
        assumeTrue(cluster.brokerIds().size() == 3, "not checked: needs three brokers");
        try (var queue = new Queue("jobs", cluster, clients)) {
            clients.admin().listConsumerGroupOffsets("any").all().get();              // waits for a coordinator
            var coordinator = clients.leader("__consumer_offsets", 0);
            clients.createTopic(queue.name, 1, List.of(coordinator % 3 + 1, (coordinator + 1) % 3 + 1, coordinator));
            queue.set("share.auto.offset.reset", "earliest");
            queue.add(IntStream.range(0, JOBS).mapToObj(number -> "job " + number).toArray(String[]::new));
            var holder = queue.worker(1);
            var first = take(holder);                               // keeps the start offset at 0
            var worker = queue.worker(5);

            work(worker, JOBS / 3);
            cluster.kill(coordinator);
            work(worker, 2 * JOBS / 3);
            assertThat(seen).as("the lock of the first job outlives the coordinator").doesNotContain(first.get(0).value());
            cluster.restart(coordinator);
            await().atMost(Queue.PATIENCE).until(() -> clients.inSyncReplicas("__consumer_offsets", 0).size() == 3);
            cluster.kill(clients.leader(queue.name, 0));
            work(worker, JOBS);

            queue.awaitLag(0);
        }
    }

    private void work(ShareConsumer<String, String> worker, int untilSeen) {
        while (seen.size() < untilSeen) {
            var taken = take(worker);
            var jobs = taken.stream().map(ConsumerRecord::value).toList();
            assertThat(jobs).noneMatch(confirmed::contains);
            seen.addAll(jobs);
            if (finish(worker, taken, AcknowledgeType.ACCEPT).isEmpty()) {
                confirmed.addAll(jobs);
            }
        }
    }
}
