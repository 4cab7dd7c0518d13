package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

@DisplayName("The addresses in an application's properties")
class AddressesTest {
    private static final String OURS = "one:1,two:2";
    private static final String BROKERS = "spring.cloud.stream.kafka.binder.brokers";
    private static final String EAST = "spring.cloud.stream.binders.east.environment.";
    private static final String WEST = "spring.cloud.stream.binders.west.environment.";

    private final MockEnvironment spring = new MockEnvironment();

    @ParameterizedTest
    @ValueSource(strings = {BROKERS, EAST + BROKERS, EAST + "spring.kafka.bootstrapServers",
        "spring.cloud.stream.kafka.streams.binder.brokers", "spring.kafka.admin.properties[bootstrap.servers]",
        "spring.cloud.stream.kafka.binder.consumer-properties.bootstrap.servers", "SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS"})
    @DisplayName("are replaced if Spring reads them")
    void ofSpring(String name) {
        start(Map.of(name, "production:9", "shop.kafka", "${" + name + "}"), Map.of());

        assertEquals(OURS, spring.getProperty(name));
    }

    @Test
    @DisplayName("get one broker for each element of a list, and the cluster's protocol")
    void lists() {
        var protocol = "spring.cloud.stream.kafka.binder.configuration.security.protocol";
        start(Map.of(BROKERS + "[1]", "b", BROKERS + "[2]", "c", protocol, "SSL"), Map.of());

        assertEquals(List.of("two:2", "one:1", "PLAINTEXT"), values(BROKERS + "[1]", BROKERS + "[2]", protocol));
    }

    @Test
    @DisplayName("fail the test if no framework replaces them, with a line that cures it, and without their values")
    void refused() {
        var production = Map.<String, Object>of("shop.audit.brokers[0]", "production:9", "shop.audit.brokers[1]", "production:10",
            "KAFKA_HOST", "production", "a.schema.registry.url", "https://shop:secret@${host:production}");

        assertThatThrownBy(() -> start(production, Map.of())).message().doesNotContain("secret").contains(
            "@TestPropertySource(properties = {\"a.schema.registry.url=mock://test\", \"KAFKA_HOST=nowhere.invalid\", "
                + "\"shop.audit.brokers=${spring.kafka.bootstrap-servers}\"})");

        start(production, Map.of("a.schema.registry.url", "mock://test", "KAFKA_HOST", "nowhere.invalid",
            "shop.audit.brokers", "${spring.kafka.bootstrap-servers}", "spring.kafka.bootstrap-servers", "any:1"));
        assertEquals(OURS, spring.getProperty("shop.audit.brokers"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"${east}", "${unset:${east}}", "localhost:${port}", "${host}:9092", "PLAINTEXT://one:1", "${unset}",
        "${shop.brokers}", "mock://a", ""})
    @DisplayName("pass if they lead to the test's own servers, or nowhere")
    void ofTest(String value) {
        start(Map.of("shop.brokers", value), Map.of("east", "east:3", "port", "3", "host", "east"));

        assertThat(spring.getPropertySources().get("mini-broker-addresses").containsProperty("shop.brokers")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"${east},production:9", "production:${port}", "kafka-${host}.example:9", "${unset:localhost:9092}"})
    @DisplayName("fail the test if it sets only a part of them")
    void partlyOfTest(String value) {
        assertThatThrownBy(() -> start(Map.of("shop.brokers", value), Map.of("east", "east:3", "port", "3", "host", "east")))
            .hasMessageContaining("in shop.brokers.");
    }

    @Test
    @DisplayName("get the test's value in every spelling")
    void spellings() {
        spring.getPropertySources().addLast(new SystemEnvironmentPropertySource("variables", Map.of("SHOP_BROKERS", "live:9")));
        start(Map.of("shop.auditBrokers", "production:9"), Map.of("shop.brokers", "east:3", "shop.audit-brokers", "west:4"));

        assertEquals(List.of("east:3", "west:4"), values("SHOP_BROKERS", "shop.auditBrokers"));
    }

    @Test
    @DisplayName("stay in a named binder if the test sets them, directly or as a placeholder")
    void secondCluster() {
        start(Map.of(EAST + BROKERS, "production:9", WEST + BROKERS, "${west:production:9}"),
            Map.of(EAST + BROKERS, "east:3", "west", "west:4", BROKERS, "production:9"));

        assertEquals(List.of("east:3", "west:4", OURS), values(EAST + BROKERS, WEST + BROKERS, BROKERS));
    }

    @Test
    @DisplayName("stay if minibroker.keep lists them")
    void kept() {
        start(Map.of(EAST + BROKERS, "east:3", WEST + BROKERS, "production:9", "shop.brokers", "east:3"),
            Map.of("minibroker.keep", "shop.brokers, spring.cloud.stream.binders.east, spring.cloud.stream.binders.w"));

        assertEquals(List.of("east:3", OURS), values(EAST + BROKERS, WEST + BROKERS));
    }

    @Test
    @DisplayName("stay if minibroker.keep is a list, or spells them differently, but not if it only begins like them")
    void keptInOtherForms() {
        var keep = Map.<String, Object>of("minibroker.keep[0]", "shop.audit", "minibroker.keep[1]", "shop.east1");

        assertThatThrownBy(() -> start(Map.of("SHOP_AUDIT_BROKERS", "a:9", "shop.east1.brokers[0]", "b:9",
            "shop.auditor.brokers", "c:9", "shop.east2.brokers", "d:9"), keep))
            .hasMessageContaining("in shop.auditor.brokers, shop.east2.brokers.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mp.messaging.incoming.orders.bootstrap.servers", "quarkus.kafka-streams.bootstrap-servers",
        "mp.messaging.connector.smallrye-kafka.bootstrap.servers", "kafka-streams.producer.bootstrap.servers",
        "quarkus.messaging.outgoing.audit.bootstrap.servers"})
    @DisplayName("are replaced if Quarkus reads them")
    void ofQuarkus(String name) {
        var addresses = new Addresses(OURS, any -> null);

        assertEquals(Map.of(name, OURS), addresses.replacements(List.of(name, "shop.bootstrap.servers"), Addresses.OF_QUARKUS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"SPRING_CLOUD_STREAM_KAFKA_BINDER_BROKERS", "SPRING_KAFKA_PROPERTIES_SCHEMA_REGISTRY_URL"})
    @DisplayName("stop the test if a binder would read them from an environment variable")
    void ofJvm(String variable) {
        var withVariable = new MockEnvironment() {
            @Override
            public Map<String, Object> getSystemEnvironment() {
                return Map.of(variable, "production:9");
            }
        };

        assertThatThrownBy(addressesIn(withVariable)::refuseAddressesOfJvm).hasMessageContaining(variable);
    }

    @Test
    @DisplayName("are replaced before the next bean if the application puts a source in front of ours")
    void lateSource() {
        assertEquals(OURS, readWithLateSource(BROKERS));
    }

    @Test
    @DisplayName("fail the test if such a source outranks the test's own value")
    void lateSourceOfOthers() {
        spring.getPropertySources().addFirst(new MapPropertySource("Inlined Test Properties", Map.of("shop.brokers", "east:3")));

        assertThatThrownBy(() -> readWithLateSource("shop.brokers")).hasStackTraceContaining("in shop.brokers.");
    }

    private Object readWithLateSource(String name) {
        var vault = new MapPropertySource("vault", Map.of(name, "production:9"));
        try (var context = new GenericApplicationContext()) {
            addressesIn(spring).addTo(context);
            context.addBeanFactoryPostProcessor(beans -> spring.getPropertySources().addFirst(vault));
            context.registerBean("address", String.class, () -> spring.getProperty(name));
            context.refresh();
            return context.getBean("address");
        }
    }

    private void start(Map<String, Object> ofApplication, Map<String, Object> ofTest) {
        spring.getPropertySources().addFirst(new MapPropertySource("application", ofApplication));
        spring.getPropertySources().addFirst(new MapPropertySource("Inlined Test Properties", ofTest));
        addressesIn(spring).postProcessBeanFactory(new DefaultListableBeanFactory());
    }

    private static SpringAddresses addressesIn(MockEnvironment environment) {
        return new SpringAddresses(environment, AddressesTest.class, Map.of("bootstrap.servers", OURS));
    }

    private List<String> values(String... names) {
        return List.of(names).stream().map(spring::getProperty).toList();
    }
}
