package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.ClusterTest;
import brokerfromscratch.testkit.MiniBrokerOnly;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.management.ObjectName;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@MiniBrokerOnly("reads the metrics of brokers in this JVM")
@ClusterTest(on = ClusterKind.THREE_IN_JVM)
@DisplayName("The metrics of three brokers")
@Tag("long")
class MetricsCheck {
    private static final String TRAFFIC = "kafka.server:type=BrokerTopicMetrics,name=";
    private static final String REPLICAS = "kafka.server:type=ReplicaManager,name=";
    private static final String CONTROLLER = "kafka.controller:type=KafkaController,name=";
    private static final String RAFT = "kafka.server:type=raft-metrics";
    private static final String REQUESTS = "kafka.network:type=RequestMetrics,name=";

    private final Cluster cluster;

    MetricsCheck(Cluster cluster) {
        this.cluster = cluster;
    }

    @Test
    @DisplayName("count a record once, on its leader, and its bytes once for each consumer")
    void traffic(Clients clients) throws Exception {
        clients.createTopic("counted", 1, List.of(2, 3, 1));
        var producer = clients.producer();
        for (int i = 0; i < 7; i++) {
            producer.send(new ProducerRecord<>("counted", "reading " + i)).get();
        }
        clients.read("counted", 7);
        clients.read("counted", 7);

        var bytes = of(2, "kafka.log:type=Log,name=Size,topic=counted,partition=0", "Value");
        assertThat(ofAll(TRAFFIC + "MessagesInPerSec,topic=counted", "Count")).containsExactly(0.0, 7.0, 0.0);
        assertThat(ofAll(TRAFFIC + "BytesInPerSec,topic=counted", "Count")).containsExactly(0.0, bytes, 0.0);
        assertThat(ofAll(TRAFFIC + "BytesOutPerSec,topic=counted", "Count")).containsExactly(0.0, 2 * bytes, 0.0);
        assertThat(ofAll(TRAFFIC + "TotalProduceRequestsPerSec,topic=counted", "Count")).containsExactly(0.0, 7.0, 0.0);
        assertThat(of(2, TRAFFIC + "TotalFetchRequestsPerSec,topic=counted", "Count")).isPositive();
    }

    @Test
    @DisplayName("show the wait of a fetch as remote time")
    void remoteTime(Clients clients) throws Exception {
        clients.createTopic("empty", 1, List.of(1));
        var consumer = clients.consumer(Map.of("fetch.max.wait.ms", 200, "auto.offset.reset", "earliest"));
        consumer.assign(List.of(new TopicPartition("empty", 0)));

        eventually(() -> {
            consumer.poll(Duration.ofMillis(50));
            assertThat(of(1, REQUESTS + "RemoteTimeMs,request=FetchConsumer", "Max")).isGreaterThan(150);
        });
        var metrics = cluster.metrics(1);
        var parts = Stream.of("RequestQueue", "Local", "Remote", "ResponseSend")
                .mapToDouble(part -> metrics.get(REQUESTS + part + "TimeMs,request=FetchConsumer").get("Mean").doubleValue())
                .sum();
        assertThat(metrics.get(REQUESTS + "TotalTimeMs,request=FetchConsumer").get("Mean").doubleValue())
                .as("the sum of the parts").isCloseTo(parts, within(0.005));
    }

    @Test
    @DisplayName("count a rejected record as an error, and not as a record")
    void errors(Clients clients) throws Exception {
        clients.createTopic("small", 1, Map.of("max.message.bytes", "100"));

        assertThatThrownBy(clients.producer().send(new ProducerRecord<>("small", "x".repeat(200)))::get)
                .hasCauseInstanceOf(RecordTooLargeException.class);

        assertThat(of(clients.leader("small", 0), REQUESTS + "ErrorsPerSec,request=Produce,error=MESSAGE_TOO_LARGE", "Count"))
                .isEqualTo(1);
        assertThat(ofAll(TRAFFIC + "MessagesInPerSec,topic=small", "Count")).containsOnly(0.0);
    }

    @Test
    @DisplayName("show who leads the quorum, and that the others copy its records")
    void quorum(Clients clients) throws Exception {
        clients.createTopic("committed", 1);

        eventually(() -> {
            var leader = clients.controller();
            var follower = leader % 3 + 1;
            assertThat(ofAll(RAFT, "current-leader")).containsOnly((double) leader);
            assertThat(cluster.brokerIds()).extracting(id -> cluster.metrics(id).get(RAFT).get("current-state").toString())
                    .containsExactlyInAnyOrder("leader", "follower", "follower");
            assertThat(of(leader, RAFT, "commit-latency-avg")).isPositive();
            assertThat(of(follower, RAFT, "fetch-records-rate")).isPositive();
            assertThat(of(follower, RAFT, "high-watermark")).isEqualTo(of(leader, RAFT, "log-end-offset"));
            assertThat(of(follower, "kafka.server:type=raft-channel-metrics", "incoming-byte-total")).isPositive();
        });
    }

    @Test
    @DisplayName("count a connection while it is open")
    void connections() throws Exception {
        var name = "kafka.server:type=socket-server-metrics,listener=PLAINTEXT,networkProcessor=0";
        var port = Integer.parseInt(cluster.bootstrapServers().split(",")[0].replaceFirst(".*:", ""));
        var sockets = new ArrayList<Socket>();
        for (int i = 0; i < 20; i++) {
            sockets.add(new Socket(InetAddress.getByName("127.0.0.1"), port));
        }
        eventually(() -> assertThat(of(1, name, "connection-count")).isGreaterThanOrEqualTo(20));

        for (var socket : sockets) {
            socket.close();
        }

        eventually(() -> assertThat(of(1, name, "connection-count")).isLessThan(20));
    }

    @Test
    @DisplayName("show a broker that has stopped, and what that means for each partition")
    void stoppedBroker(Clients clients) throws Exception {
        clients.createTopic("on-two", 1, List.of(1, 3));
        clients.createTopic("on-one", 1, List.of(3));

        cluster.stop(3);
        try {
            eventually(() -> {
                assertThat(ofAll(CONTROLLER + "ActiveControllerCount", "Value")).containsExactlyInAnyOrder(1.0, 0.0, 0.0);
                assertThat(of(1, CONTROLLER + "FencedBrokerCount", "Value")).isEqualTo(1);
                assertThat(of(1, CONTROLLER + "OfflinePartitionsCount", "Value")).isEqualTo(1);
                assertThat(ofAll(REPLICAS + "UnderMinIsrPartitionCount", "Value")).containsExactly(1.0, 0.0, 0.0);
                assertThat(of(1, REPLICAS + "UnderReplicatedPartitions", "Value")).isPositive();
            });
            assertThat(of(1, REPLICAS + "IsrShrinksPerSec", "Count")).as("shrinks, without those of the controller").isZero();
        } finally {
            cluster.restart(3);
        }
        eventually(() -> assertThat(ofAll(REPLICAS + "UnderReplicatedPartitions", "Value")).containsOnly(0.0));
    }

    @Test
    @DisplayName("are in the JMX of their JVM under different names")
    void jmx() throws Exception {
        var server = ManagementFactory.getPlatformMBeanServer();

        for (var address : cluster.bootstrapServers().split(",")) {
            var name = CONTROLLER + "ActiveBrokerCount,broker=\"" + address + "\"";
            eventually(() -> assertThat(server.getAttribute(new ObjectName(name), "Value")).isEqualTo(3L));
            var quorum = new ObjectName(RAFT + ",broker=\"" + address + "\"");
            eventually(() -> assertThat(server.getAttribute(quorum, "current-state")).isIn("leader", "follower"));
        }
    }

    private double of(int brokerId, String name, String attribute) {
        return cluster.metrics(brokerId).getOrDefault(name, Map.of(attribute, 0)).get(attribute).doubleValue();
    }

    private List<Double> ofAll(String name, String attribute) {
        return cluster.brokerIds().stream().map(id -> of(id, name, attribute)).toList();
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1)).pollInSameThread().ignoreExceptions().untilAsserted(assertion);
    }
}
