package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.Clients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.apache.kafka.clients.admin.LogDirDescription;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A broker whose folders are behind a symbolic link, like the temporary folder of macOS,")
@EnabledOnOs(value = {OS.LINUX, OS.MAC}, disabledReason = "on Windows, creating a link needs a privilege")
class LinkedFoldersCheck {
    private Path real;
    private Path linked;

    @BeforeEach
    void link(@TempDir Path folder) throws IOException {
        real = Files.createDirectory(folder.resolve("private")).toRealPath();
        linked = Files.createSymbolicLink(folder.resolve("var"), real);
    }

    @Test
    @DisplayName("reports them as they are configured, and accepts both spellings in a plan")
    void bothSpellings() throws Exception {
        try (var broker = startIn(linked); var clients = Clients.of("127.0.0.1:" + broker.port())) {
            clients.createTopic("readings", 1);

            assertThat(described(clients)).containsOnlyKeys(linked + "/a", linked + "/b");
            for (var path : List.of(linked + "/a", real + "/a")) {
                var plan = Map.of(new TopicPartitionReplica("readings", 0, 1), path);
                assertThat(clients.admin().alterReplicaLogDirs(plan).all()).succeedsWithin(Duration.ofMinutes(1));
            }
        }
    }

    @Test
    @DisplayName("does not take a missing disk for a new one if its list has the resolved paths, as release 6 wrote them")
    void missingDisk() throws Exception {
        startIn(real).close();
        Files.move(real.resolve("b"), real.resolve("away"));

        try (var broker = startIn(linked); var clients = Clients.of("127.0.0.1:" + broker.port())) {
            assertThat(described(clients)).containsOnlyKeys(linked + "/a", linked + "/b");
            assertThat(described(clients).get(linked + "/b").error()).isInstanceOf(KafkaStorageException.class);
            assertThat(real.resolve("b")).doesNotExist();
        }
    }

    private static EmbeddedBroker startIn(Path folder) throws IOException {
        return EmbeddedBroker.start(BrokerConfig.of(
            Map.of("node.id", "1", "listeners", "PLAINTEXT://127.0.0.1:0", "log.dirs", folder + "/a," + folder + "/b")));
    }

    private static Map<String, LogDirDescription> described(Clients clients) throws Exception {
        return clients.admin().describeLogDirs(List.of(1)).allDescriptions().get().get(1);
    }
}
