package minibroker.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.mock.env.MockEnvironment;

@DisplayName("The addresses in an application's properties")
class AddressesTest {
    private static final String OURS = "one:1,two:2";
    private static final String BROKERS = "spring.cloud.stream.kafka.binder.brokers";
    private static final String EAST = "spring.cloud.stream.binders.east.environment.";
    private static final String WEST = "spring.cloud.stream.binders.west.environment.";

    private final Logger log = Logger.getLogger("minibroker.testing");
    private final List<String> warnedOf = new ArrayList<>();
    private final MockEnvironment spring = new MockEnvironment();

    @BeforeEach
    void collectWarnings() {
        log.setFilter(warning -> !warnedOf.add(warning.getMessage().split(" ")[0]));
    }

    @AfterEach
    void printWarningsAgain() {
        log.setFilter(null);
    }

    @ParameterizedTest
    @ValueSource(strings = {BROKERS, EAST + BROKERS, EAST + "spring.kafka.bootstrapServers",
        "spring.cloud.stream.kafka.streams.binder.brokers", "spring.kafka.admin.properties[bootstrap.servers]",
        "spring.cloud.stream.kafka.binder.consumer-properties.bootstrap.servers", "SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS"})
    @DisplayName("are replaced if Spring reads them")
    void ofSpring(String name) {
        start(Map.of(name, "production:9", "shop.kafka", "${" + name + "}"), Map.of());

        assertEquals(OURS, spring.getProperty(name));
        assertEquals(List.of(), warnedOf);
    }

    @Test
    @DisplayName("get one broker for each element of a list, and the cluster's protocol")
    void lists() {
        var protocol = "spring.cloud.stream.kafka.binder.configuration.security.protocol";
        start(Map.of(BROKERS + "[1]", "b", BROKERS + "[2]", "c", protocol, "SSL"), Map.of());

        assertEquals(List.of("two:2", "one:1", "PLAINTEXT"), values(BROKERS + "[1]", BROKERS + "[2]", protocol));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.kafka.properties.schema.registry.url", "shop.audit.bootstrapServers", "shop.brokers[0]",
        "KAFKA_HOST", "spring.cloud.schema-registry-client.endpoint", "camel.component.kafka.brokers"})
    @DisplayName("stay, and cause a warning, if no framework that we know reads them as a broker's")
    void ofOthers(String name) {
        start(Map.of(name, "production:9", "logging.level.kafka", "WARN", "a.registry.url", "mock://a", "b.brokers", "${unset}"),
            Map.of());

        assertEquals("production:9", spring.getProperty(name));
        assertEquals(List.of(name), warnedOf);
    }

    @Test
    @DisplayName("stay in a named binder if the test sets them, directly or as a placeholder")
    void secondCluster() {
        start(Map.of(EAST + BROKERS, "production:9", WEST + BROKERS, "${west:production:9}"),
            Map.of(EAST + BROKERS, "east:3", "west", "west:4", BROKERS, "production:9"));

        assertEquals(List.of("east:3", "west:4", OURS), values(EAST + BROKERS, WEST + BROKERS, BROKERS));
    }

    @Test
    @DisplayName("stay without a warning if minibroker.keep lists them")
    void kept() {
        start(Map.of(EAST + BROKERS, "east:3", WEST + BROKERS, "production:9", "shop.brokers", "east:3"),
            Map.of("minibroker.keep", "shop.brokers, spring.cloud.stream.binders.east, spring.cloud.stream.binders.w"));

        assertEquals(List.of("east:3", OURS), values(EAST + BROKERS, WEST + BROKERS));
        assertEquals(List.of(), warnedOf);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mp.messaging.incoming.orders.bootstrap.servers", "quarkus.kafka-streams.bootstrap-servers",
        "mp.messaging.connector.smallrye-kafka.bootstrap.servers", "kafka-streams.producer.bootstrap.servers"})
    @DisplayName("are replaced if Quarkus reads them")
    void ofQuarkus(String name) {
        var addresses = new Addresses(OURS, any -> null);

        assertEquals(Map.of(name, OURS), addresses.replacements(List.of(name, "shop.bootstrap.servers"), Addresses.OF_QUARKUS));
    }

    @Test
    @DisplayName("stop the test if a binder would read them from an environment variable")
    void ofJvm() {
        var withVariable = new MockEnvironment() {
            @Override
            public Map<String, Object> getSystemEnvironment() {
                return Map.of("SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS", "production:9");
            }
        };

        var refusal = assertThrows(IllegalStateException.class,
            () -> new SpringAddresses(withVariable, Map.of()).refuseAddressesOfJvm(new Addresses(OURS, any -> null)));

        assertTrue(refusal.getMessage().contains("SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS"), refusal.getMessage());
    }

    @Test
    @DisplayName("are replaced before the next bean if the application puts a source in front of ours")
    void lateSource() {
        var vault = new MapPropertySource("vault", Map.of(BROKERS, "production:9", "shop.brokers", "production:9"));
        try (var context = new GenericApplicationContext()) {
            new SpringAddresses(spring, Map.of("bootstrap.servers", OURS)).addTo(context);
            context.addBeanFactoryPostProcessor(beans -> spring.getPropertySources().addFirst(vault));
            context.registerBean("address", String.class, () -> spring.getProperty(BROKERS));
            context.refresh();

            assertEquals(OURS, context.getBean("address"));
            assertEquals(List.of("shop.brokers"), warnedOf);
        }
    }

    private void start(Map<String, Object> ofApplication, Map<String, Object> ofTest) {
        spring.getPropertySources().addFirst(new MapPropertySource("application", ofApplication));
        spring.getPropertySources().addFirst(new MapPropertySource("Inlined Test Properties", ofTest));
        new SpringAddresses(spring, Map.of("bootstrap.servers", OURS)).postProcessBeanFactory(null);
    }

    private List<String> values(String... names) {
        return List.of(names).stream().map(spring::getProperty).toList();
    }
}
