package brokerfromscratch.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.brokers.machine.BrokerFailure;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The settings of a node")
class NodeSettingsTest {
    /** Without a locale, Java can name only paths in ASCII. */
    private static final boolean ALLOWS_ACCENTS =
        Charset.forName(System.getProperty("sun.jnu.encoding", "US-ASCII")).newEncoder().canEncode('\u00e4');

    @TempDir
    private Path root;

    @Test
    @DisplayName("say in ASCII where it listens and where its data is, even if the path has blanks and backslashes")
    void file() throws IOException {
        assertIsWrittenInAscii(root.resolve((ALLOWS_ACCENTS ? "K\u00e4se" : "Wurst") + " und Brot\\data"));
    }

    @Test
    @Tag("long")                                // the build server has a locale only for the long command
    @DisplayName("do that for a path with an accent, too")
    void accent() throws IOException {
        assumeTrue(ALLOWS_ACCENTS, "this JVM can't name a path with an accent");

        assertIsWrittenInAscii(root.resolve("K\u00e4se"));
    }

    private void assertIsWrittenInAscii(Path data) throws IOException {
        var file = NodeSettings.alone(9092).data(data).write(root.resolve("server.properties"));

        var read = new Properties();
        try (var in = Files.newBufferedReader(file, StandardCharsets.US_ASCII)) {
            read.load(in);
        }
        assertThat(Files.readAllLines(file)).startsWith("node.id=1", "listeners=PLAINTEXT://127.0.0.1:9092").hasSize(3);
        assertThat(Path.of(read.getProperty("log.dirs"))).isEqualTo(data);
    }

    @Test
    @DisplayName("refuse data in a path with a comma, because log.dirs would take it for two directories")
    void comma() {
        assertThatThrownBy(() -> NodeSettings.alone(0).data(root.resolve("a,b")))
            .isInstanceOf(BrokerFailure.class).hasMessageContaining("comma");
    }

    @Test
    @DisplayName("have the usual ports, and name the link in place of the listener behind it")
    void links() throws IOException {
        var plan = ClusterPlan.processes(3, file -> List.of()).at(BrokerCluster.ports(9092)).link(Listener.REMOTE);
        try (var cluster = plan.build()) {
            var link = cluster.links(Listener.REMOTE).get(1);

            assertThat(cluster.broker(2).settings().toMap()).containsEntry("node.id", "2")
                .containsEntry("controller.quorum.voters", "1@127.0.0.1:9093,2@127.0.0.1:9193,3@127.0.0.1:9293")
                .containsEntry("advertised.listeners", "PLAINTEXT://127.0.0.1:9192,REMOTE://127.0.0.1:" + link.port())
                .containsEntry("listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,REMOTE:PLAINTEXT");
        }
    }

    @Test
    @DisplayName("let the link of a single node lead to the first listener that the user has chosen")
    void otherListeners() {
        var settings = NodeSettings.of(1).listen(Listener.CLIENTS, 0, 4711).with(Map.of("listeners", "SSL://127.0.0.1:0"));

        assertThat(settings.toMap()).containsEntry("advertised.listeners", "SSL://127.0.0.1:4711");
    }

    @Test
    @DisplayName("have no listener without security, if security is asked for")
    void secured() {
        var security = new Security("SASL_SSL").withPasswords("node", Map.of("node", "secret"));

        var settings = security.applyTo(NodeSettings.alone(9092).listen(Listener.QUORUM, 9093, 9093)).toMap();

        assertThat(settings).containsEntry("listeners", "SASL_SSL://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093")
            .containsEntry("listener.security.protocol.map", "SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL")
            .containsKeys("listener.name.sasl_ssl.plain.sasl.jaas.config", "listener.name.controller.plain.sasl.jaas.config");
    }

    @Test
    @DisplayName("leave the listeners of a container to Testcontainers, and name the voters by their hosts")
    void container() {
        var settings = NodeSettings.of(2).listen(Listener.CLIENTS, 0, 4711).quorum(List.of(1, 2, 3));

        assertThat(settings.inContainer(3, id -> "host-" + id + ":9094").toMap())
            .doesNotContainKeys("listeners", "advertised.listeners")
            .containsEntry("controller.quorum.voters", "1@host-1:9094,2@host-2:9094,3@host-3:9094")
            .containsEntry("transaction.state.log.replication.factor", "3").containsEntry("transaction.state.log.min.isr", "2");
    }
}
