package minibroker.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A property")
class AddressKindTest {
    @ParameterizedTest
    @ValueSource(strings = {"shop.audit.brokers=live:9", "shop.brokers[0]=live:9", "shop.audit.broker=live:9",
        "shop.audit.bootstrapServers=live.example", "kafka.bootstrapAddress=live:9", "shop.bootstrap-servers=http://live:9",
        "KAFKA_HOST=live", "KAFKA_BROKERS=a.example,b.example", "KAFKA_URL=kafka+ssl://live:9096", "shop.kafka=[::1]:9",
        "camel.component.kafka.brokers=live:9", "metadata.broker.list=live:9", "shop.brokers.east=SSL://live:9",
        "kafka.clusters.east.servers=live:9", "shop.upstream=live:9092", "shop.upstream=kafka-1.example:9094",
        "shop.upstream=SASL_SSL://live:9", "mqtt.bridge.kafka.servers=live:9", "shop.metrics.brokers=live:9",
        "KAFKA_BOOTSTRAP_BROKERS_TLS=live:9", "shop.kafka.url=tcp://live:9092", "shop.kafka.cluster=live:9093",
        "shop.kafka.servers.east=live:9094"})
    @DisplayName("leads to Kafka if its name or its value says so")
    void kafka(String line) {
        assertThat(kindsIn(line)).containsOnly(AddressKind.KAFKA);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.kafka.properties.schema.registry.url=http://localhost:9", "SCHEMA_REGISTRY_HOST=live",
        "spring.kafka.producer.properties[schema.registry.url]=https://a:b@live,https://other", "shop.schemaRegistry=live:9",
        "spring.cloud.schema-registry-client.endpoint=http://live", "camel.component.kafka.schema-registry-u-r-l=http://live",
        "mp.messaging.incoming.auth.apicurio.registry.url=http://live", "kafka.registry.url=http://live",
        "shop.registry.url=http://live:8081", "shop.upstream=https://psrc-1.example", "SR=http://schema-registry.example",
        "shop.registry=http://live/apis/registry/v3", "shop.container.schema-registry.url=http://live",
        "shop.kafka.consumer.registry-url=https://live", "shop.kafka.schema.url=https://live"})
    @DisplayName("leads to a schema registry if its name or its value says so")
    void registry(String line) {
        assertThat(kindsIn(line)).containsOnly(AddressKind.SCHEMA_REGISTRY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.activemq.broker-url=tcp://mq:61616", "spring.artemis.broker-url=ssl://mq:9",
        "shop.broker-url=failover:(tcp://a:61616,tcp://b:61616)", "ACTIVEMQ_BROKERS=mq:9", "mqtt.broker=mq:9",
        "shop.broker=mq:1883", "shop.broker.url=ssl://mq:9", "MQTT_BROKER_HOST=mq.example", "CELERY_BROKER_URL=redis://r:6379/0",
        "eureka.client.service-url.defaultZone=http://registry:8761/eureka", "eureka.registry.url=http://eureka:8081",
        "CI_REGISTRY=registry.example", "DOCKER_REGISTRY_URL=https://registry.example", "REGISTRY_HOST=registry.example:5000",
        "CI_REGISTRY_IMAGE=registry.example/shop/schema-registry", "NPM_CONFIG_REGISTRY=http://nexus:8081/",
        "quarkus.container-image.registry=quay.io", "shop.kafka=apache/kafka:4.4.0", "pactbroker.host=pact.example:9292",
        "spring.couchbase.bootstrap-hosts=db:8091", "shop.brokers=acme,globex", "shop.broker.url=https://bank.example",
        "KAFKA_HOME=/opt/kafka", "KAFKA_PORT=9092", "logging.level.org.apache.kafka=WARN", "management.health.kafka=off",
        "shop.topics.kafka=orders.v1", "shop.serializer.kafka=org.apache.kafka.Serializer", "kafka.connect.url=http://c:8083",
        "kafka.zookeeper.servers=zk:2181", "spring.kafka.streams.properties.application.server=localhost:8080",
        "spring.kafka.properties.sasl.oauthbearer.token.endpoint.url=https://login.example/token",
        "spring.kafka.properties.schema.registry.basic.auth.user.info=shop:1234", "a.schema.registry.url=mock://a",
        "a.schema.registry.url=unused", "a.schema.registry.ssl.truststore.location=file:/etc/trust.jks",
        "spring.datasource.url=jdbc:h2:tcp://localhost:9092/shop", "alertmanager.address=alerts:9093",
        "minibroker.keep=spring.kafka.properties", "kafka.broker.topic=orders.kafka.events", "kafka.topic.host=host-events",
        "shop.kafka.topics.customer-address=crm.customer.address", "shop.kafka.groups.address=crm.address",
        "kafka.metrics.target=live:9090"})
    @DisplayName("leads to neither if it belongs to another product, or is no address")
    void neither(String line) {
        assertThat(kindsIn(line)).isEmpty();
    }

    private static List<AddressKind> kindsIn(String line) {
        var parts = line.split("=", 2);
        return Address.allIn(parts[1]).stream().flatMap(address -> AddressKind.of(parts[0], address).stream()).toList();
    }
}
