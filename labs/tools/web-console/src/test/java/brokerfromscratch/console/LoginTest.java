package brokerfromscratch.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The console at a broker with logins")
class LoginTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    private static EmbeddedBroker broker;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        broker = EmbeddedBroker.start(BrokerConfig.of(Map.of("node.id", "1", "listeners", "SASL_PLAINTEXT://127.0.0.1:0",
            "log.dirs", data.toString(), "sasl.enabled.mechanisms", "PLAIN",
            "sasl.jaas.config", MODULE + "user_alice=\"herring\";")));
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    @DisplayName("logs in with all its clients, and ignores settings that are not about security")
    void logsIn() throws Exception {
        try (var console = new Console()) {
            console.connect("127.0.0.1:" + broker.port(), login("password=\"herring\";\nbootstrap.servers=none"));
            console.perform("create", new Form(Map.of("name", "readings", "partitions", "1", "replicas", "1")::get));

            await("the console shows the partitions").atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(console.view("readings").partitions())
                .extracting(Cluster.Partition::highWatermark).containsExactly(0L));
            assertThat(console.view("readings").toString()).doesNotContain("herring");
        }
    }

    @Test
    @DisplayName("reports a wrong password, without that password")
    void wrongPassword() {
        try (var console = new Console()) {
            assertThatThrownBy(() -> console.connect("127.0.0.1:" + broker.port(), login("password=\"mackerel\";")))
                .hasMessageContaining("Invalid username or password").hasMessageNotContaining("mackerel");
        }
    }

    @Test
    @DisplayName("does not quote a password whose quotation marks are missing")
    void brokenSetting() {
        assertThatThrownBy(() -> login("password=red herring;")).hasNoCause()
            .hasMessageContaining("sasl.jaas.config").hasMessageNotContaining("herring");
    }

    private static Login login(String rest) throws IOException {
        return Login.of("security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=" + MODULE
            + "username=\"alice\" " + rest);
    }
}
