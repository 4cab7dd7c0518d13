package brokerfromscratch.testkit.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyTestDriver;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A copy of a topology")
class TopologyCopyTest {
    private final StreamsBuilder builder = new StreamsBuilder();

    @TempDir
    private Path folder;

    @Test
    @DisplayName("has internal topics of its own, even if the original has run")
    void ownTopics() {
        builder.stream("in").groupBy((key, word) -> word).count(Materialized.as("n"));
        var original = builder.build();
        topicsWritten(original, "first");

        assertThat(topicsWritten(TopologyCopy.of(original, "second"), "second"))
            .containsExactlyInAnyOrder("second-n-repartition", "second-n-changelog");
    }

    @Test
    @DisplayName("leaves the original's internal topics unnamed")
    void originalStaysUnnamed() {
        builder.stream("in").groupBy((key, word) -> word).count(Materialized.as("n"));
        var original = builder.build();
        topicsWritten(TopologyCopy.of(original, "first"), "first");

        assertThat(topicsWritten(original, "second")).containsExactlyInAnyOrder("second-n-repartition", "second-n-changelog");
    }

    @Test
    @DisplayName("can join two tables by a foreign key")
    void foreignKey() {
        builder.<String, String>table("in").join(builder.table("ports"), port -> port, (port, name) -> name).toStream().to("out");

        try (var driver = driver(TopologyCopy.of(builder.build(), "app"), "app")) {
            send(driver, "ports", "HAM", "Hamburg");
            send(driver, "in", "Aurora", "HAM");

            assertThat(driver.createOutputTopic("out", new StringDeserializer(), new StringDeserializer()).readValuesToList())
                .containsExactly("Hamburg");
        }
    }

    private Set<String> topicsWritten(Topology topology, String id) {
        try (var driver = driver(topology, id)) {
            send(driver, "in", "key", "to");
            return driver.producedTopicNames();
        }
    }

    private TopologyTestDriver driver(Topology topology, String id) {
        var settings = new Properties();
        settings.put("application.id", id);
        settings.put("state.dir", folder.toString());
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        return new TopologyTestDriver(topology, settings);
    }

    private static void send(TopologyTestDriver driver, String topic, String key, String value) {
        driver.createInputTopic(topic, new StringSerializer(), new StringSerializer()).pipeInput(key, value);
    }
}
