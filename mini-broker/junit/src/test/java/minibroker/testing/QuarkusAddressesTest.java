package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("In Quarkus, an address from a source that outranks the test's")
class QuarkusAddressesTest {
    private static final String COMMON = "kafka.bootstrap.servers";
    private static final String CHANNEL = "mp.messaging.outgoing.audit.bootstrap.servers";
    private static final Map<String, String> OURS = Map.of(Addresses.OF_CLUSTER, "test:1", COMMON, "test:1");

    @ParameterizedTest
    @ValueSource(strings = {COMMON, CHANNEL, "KAFKA_BOOTSTRAP_SERVERS", "quarkus.kafka-streams.bootstrap-servers[0]"})
    @DisplayName("is replaced, even in a profile or behind a placeholder")
    void replaced(String name) {
        assertEquals("test:1", read(name, OURS, Map.of(name, "production:9")));
        assertEquals("test:1", read(name, OURS, Map.of("%test." + name, "${unset}")));
        assertEquals("test:1", read("shop.kafka", OURS, Map.of(name, "production:9", "shop.kafka", "${" + name + "}")));
    }

    @Test
    @DisplayName("stays if minibroker.keep lists it, if a test resource sets it, or if the test has no cluster of ours")
    void kept() {
        assertEquals("east:3", read(CHANNEL, OURS, Map.of(CHANNEL, "east:3", "minibroker.keep", "mp.messaging.outgoing.audit")));
        assertEquals("east:3", read(CHANNEL, Map.of(Addresses.OF_CLUSTER, "test:1", CHANNEL, "east:3"), Map.of()));
        assertEquals("east:3", read(COMMON, Map.of(), Map.of(COMMON, "east:3")));
    }

    @Test
    @DisplayName("fails the first read of any property if Quarkus doesn't know it as a broker's, even if its source comes late")
    void refused() {
        var production = Map.of("shop.audit.brokers", "${audit:production:9}", "%prod.a.brokers", "production:9",
            "mp.messaging.connector.smallrye-kafka.apicurio.registry.url", "http://production/apis/registry/v3");
        var config = builder(OURS).withSources(context -> List.<ConfigSource>of(new PropertiesConfigSource(production, "vault")));

        assertThatThrownBy(() -> config.build().getValue(COMMON, String.class)).hasMessageContainingAll(
            "shop.audit.brokers=${kafka.bootstrap.servers}", "apicurio.registry.url=mock://test")
            .hasMessageNotContaining("%prod");
    }

    @Test
    @DisplayName("passes if it is for the test profile, kept, mocked or the cluster's, or if a test resource hides it")
    void passes() {
        var application = Map.of("%test.a.brokers", "east:3", "b.brokers", "east:3", "minibroker.keep", "b",
            "c.schema.registry.url", "mock://c", "d.brokers", "${" + COMMON + "}", "mqtt.broker", "mosquitto:1883");
        var config = builder(Map.of(Addresses.OF_CLUSTER, "test:1", COMMON, "test:1", "e.brokers", "east:3"))
            .withSources(new PropertiesConfigSource(application, "application", 250))
            .withSources(new EnvConfigSource(Map.of("E_BROKERS", "production:9"), 300)).build();

        assertEquals("east:3", config.getValue("e.brokers", String.class));
    }

    private static SmallRyeConfigBuilder builder(Map<String, String> ofTestResources) {
        return new SmallRyeConfigBuilder().addDefaultInterceptors().addDiscoveredInterceptors().withProfile("test")
            .withSources(new PropertiesConfigSource(ofTestResources, "test resources", 399));
    }

    private static String read(String name, Map<String, String> ofTestResources, Map<String, String> outranking) {
        return builder(ofTestResources).withSources(new PropertiesConfigSource(outranking, "system properties", 400))
            .build().getValue(name, String.class);
    }
}
