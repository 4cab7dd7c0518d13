package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.utils.AppInfoParser;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import shop.Orders;

@DisplayName("@WithCluster")
class WithClusterTest {
    @Test
    @DisplayName("is tested here with a client whose classes the broker could not use")
    void oldClient() {
        assertThat(AppInfoParser.getVersion()).startsWith("3.9.");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @DisplayName("gives the broker lz4's native code, because the JVM warns about its Java code")
    void nativeLz4() throws ReflectiveOperationException {
        var factory = BrokerLoader.get().loadClass("net.jpountz.lz4.LZ4Factory").getMethod("fastestInstance").invoke(null);

        assertThat(factory).hasToString("LZ4Factory:JNI");
    }

    @Test
    @DisplayName("gives a class one cluster, ends its faults after each test, and deletes it in the end")
    void lifeOfACluster() {
        var summary = run(Used.class);

        assertThat(summary.getFailures()).extracting(TestExecutionSummary.Failure::getException).isEmpty();
        assertThat(summary.getTestsSucceededCount()).isEqualTo(3);
        assertThat(Used.data).doesNotExist();
        assertThat(Used.ofClass).isNull();
    }

    @Test
    @DisplayName("fails a test whose rule never matched, even after a repair, unless the rule is cancelled or optional")
    void unmatchedRules() {
        var summary = run(Unmatched.class);

        assertThat(summary.getTestsSucceededCount()).isEqualTo(2);
        assertThat(summary.getFailures()).map(failure -> failure.getException().getMessage()).satisfiesExactlyInAnyOrder(
            message -> assertThat(message).contains("never matched: Produce", "optional()"),
            message -> assertThat(message).contains("never matched: OffsetCommit").doesNotContain("Fetch"));
    }

    @Test
    @DisplayName("has a stand-in for other frameworks, which names an unmatched rule once, and at the latest when it's closed")
    void endTest() {
        try (var cluster = Clusters.start(1, Map.of())) {
            cluster.next("Produce").loseResponse();

            assertThatThrownBy(cluster::endTest).isInstanceOf(AssertionError.class).hasMessageContaining("matched: Produce");
            cluster.next("Fetch").loseResponse();
            cluster.repair();

            assertThatThrownBy(cluster::close).hasMessageContaining("matched: Fetch").hasMessageNotContaining("Produce");
            assertThatThrownBy(() -> cluster.kill(1)).hasMessage("this cluster is closed");
        }
    }

    @Test
    @DisplayName("fails a class whose rule never matched, if that was made outside of its own tests")
    void unmatchedRuleOfNoTest() {
        assertThat(run(UnmatchedInTheEnd.class).getFailures()).singleElement()
            .satisfies(failure -> assertThat(failure.getException()).hasStackTraceContaining("never matched: Produce"));
    }

    @Test
    @DisplayName("opens a fixed port, says so if that is taken, and frees it again")
    void fixedPort() throws IOException {
        int port;
        try (var taken = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            port = taken.getLocalPort();
            assertThatThrownBy(() -> Clusters.start(1, port, Map.of(), "")).hasMessageContaining("cannot listen on port " + port);
        }
        for (int round = 0; round < 2; round++) {
            try (var cluster = Clusters.start(1, port, Map.of(), "")) {
                assertThat(cluster.bootstrapServers()).isEqualTo("127.0.0.1:" + port);
            }
        }
    }

    @Test
    @DisplayName("names what is wrong with it")
    void mistakes() {
        assertThat(run(NoValue.class).getFailures().get(0).getException()).hasMessageContaining("\"name=value\"");
        assertThat(run(BadTopic.class).getFailures().get(0).getException()).hasMessageContaining("\"two words\"");
        assertThatThrownBy(() -> Clusters.start(2, Map.of())).hasMessageContaining("one broker or three");
        assertThatThrownBy(() -> Clusters.start(1, Map.of("num.partitions", "many"))).hasMessageContaining("num.partitions");
        assertThatThrownBy(() -> Clusters.start(1, Map.of("log.dirs", "mine"))).hasMessageContaining("remove the setting");
        assertThatThrownBy(() -> Clusters.start(1, 0, Map.of(), "apache/kafka")).hasMessageContaining("testcontainers-kafka");
    }

    @ParameterizedTest
    @CsvSource({"min.insync.replica, min.insync.replicas", "max.message.bytes, message.max.bytes",
        "retention.ms, log.retention.ms", "NUM_PARTITIONS, num.partitions", "listener.name.a.max.conections, max.connections"})
    @DisplayName("refuses a setting that neither broker knows, and offers the nearest name")
    void unknownSetting(String unknown, String nearest) {
        assertThatThrownBy(() -> Clusters.start(1, Map.of(unknown, "3")))
            .hasMessageContaining(unknown.replace("listener.name.a.", "")).hasMessageEndingWith("the nearest name is " + nearest);
    }

    @Test
    @DisplayName("accepts a setting that only one of the brokers has")
    void settingsOfEither() {
        try (var cluster = Clusters.start(1, Map.of("num.io.threads", "2", "coordination", "raft", "log.roll.hours", "1"))) {
            assertThat(cluster.brokerIds()).containsExactly(1);
        }
    }

    @Test
    @DisplayName("accepts the settings that Kafka reads under a prefix")
    void settingsWithPrefix() {
        var settings = Map.of("listener.name.a.scram-sha-512.connections.max.reauth.ms", "9000", "metrics.jmx.exclude", "a.*",
            "metrics.context.team", "shop", "remote.log.metadata.topic.replication.factor", "1");
        try (var cluster = Clusters.start(1, settings)) {
            assertThat(cluster.brokerIds()).containsExactly(1);
        }
    }

    @Test
    @DisplayName("lets a plug-in's setting through to an image, but not a typo")
    void settingsOfImage() {
        assertThatThrownBy(() -> Clusters.start(1, 0, Map.of("rsm.config.chunk.size", "3"), "apache/kafka"))
            .hasMessageContaining("testcontainers-kafka");
        assertThatThrownBy(() -> Clusters.start(1, 0, Map.of("min.insync.replica", "3"), "apache/kafka"))
            .hasMessageContaining("min.insync.replicas");
    }

    private static TestExecutionSummary run(Class<?> tests) {
        return TestClasses.run(false, tests);
    }

    @WithCluster(topics = "orders", partitions = 2, settings = "num.partitions = 5")
    @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
    static class Used {
        static TestCluster ofClass;
        static Path data;
        TestCluster ofTest;

        @Test
        @Order(1)
        void leavesFaults(TestCluster cluster) throws Exception {
            assertThat(cluster).isSameAs(ofClass).isSameAs(ofTest);
            try (var admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
                data = Path.of(admin.describeLogDirs(List.of(1)).allDescriptions().get().get(1).keySet().iterator().next());
            }
            assertThat(data).exists();
            cluster.next(1000, "Produce").failWith("INVALID_RECORD").optional();
            cluster.kill(1);
        }

        @Test
        @Order(2)
        void findsNone() throws Exception {
            try (var producer = Orders.producer(ofTest, Map.of())) {
                producer.send(new ProducerRecord<>("orders", "mangoes")).get();
                assertThat(producer.partitionsFor("orders")).hasSize(2);
                assertThat(producer.partitionsFor("created-on-demand")).hasSize(5);
            }
        }

        @Nested
        class Inside {
            @Test
            void shares(TestCluster cluster) {
                assertThat(cluster).isSameAs(ofClass);
            }
        }
    }

    @WithCluster
    static class Unmatched {
        TestCluster cluster;

        @Test
        void forgotten() {
            cluster.next("Produce").loseResponse();
        }

        @Test
        void repaired() {
            cluster.next("OffsetCommit").loseResponse();
            cluster.repair();
            cluster.next("Fetch").loseResponse().cancel();
        }

        @Test
        void cancelled() {
            cluster.next("Produce").loseResponse().cancel();
        }

        @Test
        void optional() {
            cluster.next("Produce").loseResponse().optional();
        }
    }

    @WithCluster
    static class UnmatchedInTheEnd {
        @Test
        void passes() {}

        @AfterAll
        static void makesRule(TestCluster cluster) {
            cluster.next("Produce").loseResponse();
        }
    }

    @WithCluster(settings = "num.partitions")
    static class NoValue {
        @Test
        void neverRuns() {}
    }

    @WithCluster(topics = "two words")
    static class BadTopic {
        @Test
        void neverRuns() {}
    }
}
