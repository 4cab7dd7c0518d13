package brokerfromscratch.checks.security;

import brokerfromscratch.brokers.Certificates;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.testkit.TemporaryFolders.IfPossible;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@DisplayName("The keys of TLS")
@Timeout(60)                                                    // a node that accepts its keys would wait for the others
@Tag("long")
class KeysAtStartCheck {
    @TempDir(deletionStrategy = IfPossible.class)
    private static Path folder;
    private static Map<String, String> pems;

    @BeforeAll
    static void makeKeys() throws IOException {
        var certificates = Certificates.in(folder.resolve("keys"));
        var expired = Files.readString(certificates.issueExpired("expired", "ip:127.0.0.1"));
        pems = Map.of("VALID", Files.readString(certificates.issue("valid", "ip:127.0.0.1")), "EXPIRED", expired,
                "AUTHORITY", Files.readString(certificates.authority()),
                "STRANGER", expired.substring(0, expired.indexOf("END CERTIFICATE")) + "END CERTIFICATE-----");
    }

    @ParameterizedTest(name = "{0}={1}")
    @CsvSource(delimiter = '|', textBlock = """
            ssl.keystore.key  | EXPIRED                    | the private key does not belong to the certificate CN=valid
            ssl.cipher.suites | TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256 | ssl.cipher.suites do not fit this key
            ssl.key.password  | never-used                 | openssl pkcs8 -topk8
            """)
    @DisplayName("stop the start of a single broker if no handshake can succeed")
    void unusable(String name, String value, String advice) {
        assertThatThrownBy(() -> start(alone(), name, value).kill()).hasMessageContaining(advice);
    }

    @ParameterizedTest(name = "{0}={1}")
    @CsvSource(delimiter = '|', textBlock = """
            listener.name.controller.ssl.truststore.certificates | STRANGER              | on the listener CONTROLLER
            listener.name.plaintext.ssl.truststore.certificates  | STRANGER              | on the listener PLAINTEXT
            ssl.keystore.key ssl.keystore.certificate.chain      | EXPIRED               | CN=expired expired on
            advertised.listeners                                 | PLAINTEXT://localhost:1 | No name matching localhost
            ssl.principal.mapping.rules                          | RULE:^OU=(.*)$/$1/    | No rules apply to CN=valid
            """)
    @DisplayName("stop the start of a node if the other nodes would reject it")
    void rejected(String names, String value, String advice) throws IOException {
        var ports = Ports.take(4);
        var node = NodeSettings.of(1).listen(Listener.CLIENTS, ports.get(3), ports.get(3))
                .listen(Listener.QUORUM, ports.get(0), ports.get(0)).quorum(ports.subList(0, 3)).toMap();

        assertThatThrownBy(() -> start(node, names, value).kill()).hasMessageContaining(advice);
    }

    @Test
    @DisplayName("of a single broker need not be in its own trust store")
    void onlyForClients() throws IOException {
        var broker = start(alone(), "ssl.truststore.certificates", "STRANGER");
        try {
            assertThat(broker.port()).isPositive();
        } finally {
            broker.kill();
        }
    }

    private static Map<String, String> alone() {
        return NodeSettings.alone(0).toMap();
    }

    private static EmbeddedBroker start(Map<String, String> node, String names, String value) throws IOException {
        var settings = new TreeMap<>(node);
        settings.putAll(Map.of("log.dirs", Files.createTempDirectory(folder, "data").toString(), "ssl.client.auth", "required",
                "listener.security.protocol.map", "PLAINTEXT:SSL,CONTROLLER:SSL", "ssl.keystore.type", "PEM",
                "ssl.keystore.key", pems.get("VALID"), "ssl.keystore.certificate.chain", pems.get("VALID"),
                "ssl.truststore.type", "PEM", "ssl.truststore.certificates", pems.get("AUTHORITY")));
        List.of(names.split(" ")).forEach(name -> settings.put(name, pems.getOrDefault(value, value)));
        return EmbeddedBroker.start(BrokerConfig.of(settings));
    }
}
