package shipping;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import minibroker.testing.TestCluster;
import minibroker.testing.WithCluster;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@WithCluster(security = "SASL_SSL", users = {"setup=secret", "ship=secret", "monitor=secret", "alarms=secret", "counts=secret",
    "witness=secret"}, acls = {
        "setup CREATE topic readings", "setup CREATE topic readings-dlt",
        "setup CREATE topic alarms", "setup CREATE topic counts",
        "ship WRITE topic readings",
        "monitor READ topic readings", "monitor WRITE topic readings-dlt", "monitor READ group monitors",
        "alarms READ topic readings", "alarms WRITE topic alarms", "alarms READ group alarms",
        "alarms CREATE,READ,WRITE topic alarms-*", "alarms WRITE transactional-id alarms-*",
        "counts READ topic readings", "counts WRITE topic counts", "counts READ group counts",
        "counts CREATE,READ,WRITE topic counts-*", "counts WRITE transactional-id counts-*",
        "witness WRITE topic readings", "witness READ topic counts"})
@DisabledIfSystemProperty(named = "minibroker.image", matches = ".+", disabledReason = "a broker in a container has no logins")
@DisplayName("With TLS, a login and ACLs")
class SecuredTest {
    TestCluster cluster;
    @TempDir Path folder;

    @Test
    @DisplayName("each command works with the rights that the README lists")
    void allCommands() throws Exception {
        try (var programs = new Programs(folder);
                var ship = new KafkaProducer<>(cluster.clientSettings("ship"), new StringSerializer(), new StringSerializer())) {
            programs.start(login("setup"), "topics").awaitExit(0);
            programs.start(login("ship"), "send", "c7", "sensor error").awaitExit(0);
            programs.start(login("ship"), "save", "c7", "-10").awaitExit(0);
            programs.start(login("monitor"), "monitor").awaitOutput("c7 has -10 degrees");
            programs.killAll();

            ship.send(new ProducerRecord<>(Settings.READINGS, "c7", "-9")).get();
            ship.send(new ProducerRecord<>(Settings.READINGS, "c7", "-8")).get();
            programs.start(login("alarms"), "alarms");
            assertThat(cluster.awaitRecords(Settings.ALARMS, 1, Topics.TIMEOUT)).containsExactly("too warm");
            programs.killAll();

            programs.start(service(), "serve").awaitOutput("RUNNING");
            assertThat(cluster.awaitRecords(Settings.COUNTS, 4, Topics.TIMEOUT)).containsExactly("1", "2", "3", "4");
            programs.start(login("witness"), "witness", "1").awaitOutput(" 0 wrong");
        }
    }

    @Test
    @DisplayName("a command fails without its rights")
    void missingRight() throws Exception {
        try (var programs = new Programs(folder)) {
            assertThat(programs.start(login("setup"), "send", "c7", "-18").awaitExit(1)).containsIgnoringCase("authoriz");
        }
    }

    private Map<String, String> service() throws IOException {
        var variables = new HashMap<>(login("counts"));
        variables.put("KAFKA_STATE_DIR", "state");
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            variables.put("KAFKA_APPLICATION_SERVER", "127.0.0.1:" + free.getLocalPort());
        }
        return variables;
    }

    private Map<String, String> login(String user) throws IOException {
        return Map.of("KAFKA_BOOTSTRAP_SERVERS", cluster.bootstrapServers(), "KAFKA_SECURITY_PROTOCOL", "SASL_SSL",
            "KAFKA_SSL_TRUSTSTORE_TYPE", "PEM", "KAFKA_SSL_TRUSTSTORE_CERTIFICATES", Files.readString(cluster.authority()),
            "KAFKA_SASL_MECHANISM", "PLAIN", "KAFKA_SASL_JAAS_CONFIG",
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=" + user + " password=secret;");
    }
}
