package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static ownbroker.Nodes.READINGS;
import static ownbroker.Nodes.TIMEOUT;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What our broker does beyond the requirements of the labs. */
@Tag("long")
@DisplayName("The small broker")
class RunningBrokerTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {1, 3})
    @DisplayName("opens a journal of release 7, whose last batch has a wrong length")
    void released(int count) throws Exception {
        try (var nodes = new Nodes(folder, count)) {
            for (int id = 1; id <= count; id++) {
                for (var name : List.of("journal", "vote")) {
                    Files.copy(Path.of("src/test/resources/release-7", name), nodes.home(id).resolve(name));
                }
            }

            try (var consumer = nodes.start().consumer()) {
                assertThat(nodes.readings()).isEqualTo(Map.of(0L, "-18.5", 1L, "-18.0", 2L, "-17.5"));
                assertThat(consumer.committed(Set.of(READINGS)).get(READINGS).offset()).isEqualTo(3);
            }
        }
    }

    @Test
    @DisplayName("tells a transactional producer that it has no transactions")
    void transactions() throws Exception {
        try (var nodes = new Nodes(folder, 1).start(); var producer = nodes.transactionalProducer()) {
            assertThatThrownBy(producer::initTransactions).hasStackTraceContaining("This broker has no transactions.");
        }
    }

    @Test
    @DisplayName("ends when its heap is full, and names the fix")
    void fullHeap() throws Exception {
        try (var nodes = new Nodes(folder, 1).start(); var admin = nodes.admin()) {
            Nodes.createTopic(admin, "readings", 1);
            var producer = nodes.producer();

            for (int sent = 0; sent < 200 && nodes.process(1).isAlive(); sent++) {
                var response = producer.send(new ProducerRecord<>("readings", "x".repeat(900_000)));
                await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5))
                    .until(() -> response.isDone() || !nodes.process(1).isAlive());
            }

            producer.close(Duration.ZERO);
            assertThat(nodes.process(1).exitValue()).isEqualTo(1);
            assertThat(nodes.output(1)).contains("larger -Xmx");
        }
    }
}
