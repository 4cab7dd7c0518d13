package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.Cluster;
import brokerfromscratch.testkit.ClusterKind;
import brokerfromscratch.testkit.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.runtime.DirectoryStorage;
import minibroker.runtime.Environment;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Windows cannot delete a folder in which a file is open. Linux can, but it lists the open files of a process. */
@EnabledOnOs(OS.LINUX)
@DisplayName("A broker that ends inside a JVM")
@Tag("long")
class OpenFilesCheck {
    @Test
    @DisplayName("has no open file after a kill: none of its logs, its metadata or its snapshots")
    void killed() throws Exception {
        var settings = Map.of("metadata.log.max.record.bytes.between.snapshots", "1024");
        try (var cluster = ClusterKind.THREE_IN_JVM.start(settings)) {
            try (var clients = Clients.of(cluster)) {
                clients.createTopic("readings", 20, Map.of());
                clients.producer().send(new ProducerRecord<>("readings", "one")).get();
            }
            for (var id : cluster.brokerIds()) {
                var data = cluster.dataOf(id);
                Patience.await("a checkpoint is written").ignoreExceptions().until(() -> filesIn(data).contains(".checkpoint"));
                assertThat(openFilesIn(data).toString()).contains("readings-0", "__cluster_metadata-0");
                cluster.kill(id);
                assertThat(openFilesIn(data)).isEmpty();
            }
        }
    }

    @Test
    @DisplayName("has no open file after a kill during a compaction, and does not clean up")
    void killedDuringCompaction() throws Exception {
        try (var cluster = ClusterKind.IN_JVM.start(Map.of("log.cleaner.backoff.ms", "10", "log.cleaner.io.buffer.size", "20000",
                "log.cleaner.io.max.bytes.per.second", "500000"))) {
            var data = cluster.dataOf(1);
            fillSegments(cluster);
            Patience.await("the cleaner has opened a file")
                    .pollInterval(Duration.ofMillis(5)).until(() -> openFilesIn(data).toString().contains("cleaned"));
            cluster.kill(1);
            assertThat(openFilesIn(data)).isEmpty();
            assertThat(filesIn(data)).contains("cleaned").doesNotContain("cleanshutdown");
        }
    }

    @Test
    @DisplayName("has no open file after a clean stop, although old segments were waiting for their deletion")
    void stopped() throws Exception {
        try (var cluster = ClusterKind.IN_JVM.start(Map.of("log.cleaner.backoff.ms", "10"))) {
            var data = cluster.dataOf(1);
            fillSegments(cluster);
            Patience.await("a deleted segment is open").until(() -> openFilesIn(data).toString().contains(".deleted"));
            cluster.stop(1);
            assertThat(openFilesIn(data)).isEmpty();
        }
    }

    @Test
    @DisplayName("has closed its files when it gives up its directory, so its worker cannot write to those of the next broker")
    void abandoned(@TempDir Path data) throws IOException {
        var node = new Simulation(1).addNode("broker");
        node.boot(SimNode::name);
        var env = new Environment(node.env().clock(), node.env().random(), new DirectoryStorage(data), null, node.env().worker());
        var logs = LogDirectory.open(env, node.loop(), LogDirectorySettings.defaults(1), DerivedStateFactory.NONE);
        env.storage().open("unfinished");
        logs.abandon();
        assertThat(openFilesIn(data)).isEmpty();
    }

    /** Compaction is turned on last, so that it cannot end before the test looks. */
    private static void fillSegments(Cluster cluster) throws Exception {
        try (var clients = Clients.of(cluster)) {
            clients.createTopic("limits", 1, Map.of("segment.bytes", "1048576"));
            var producer = clients.producer();
            for (int i = 0; i < 150; i++) {
                producer.send(new ProducerRecord<>("limits", "container-" + i % 10, "x".repeat(10_000)));
            }
            producer.flush();
            var compact = new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET);
            clients.admin().incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "limits"),
                List.of(compact))).all().get();
        }
    }

    private static List<Path> openFilesIn(Path folder) throws IOException {
        var open = new ArrayList<Path>();
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (var descriptor : descriptors) {
                try {
                    open.add(Files.readSymbolicLink(descriptor));
                } catch (IOException e) {
                    // it was closed in the meantime
                }
            }
        }
        var real = folder.toRealPath();
        return open.stream().filter(file -> file.startsWith(real)).map(real::relativize).toList();
    }

    private static String filesIn(Path folder) throws IOException {
        try (var files = Files.walk(folder)) {
            return files.map(folder::relativize).toList().toString();
        }
    }
}
