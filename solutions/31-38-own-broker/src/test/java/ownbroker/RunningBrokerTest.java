package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static ownbroker.Nodes.READINGS;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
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

    @ParameterizedTest(name = "{0} nodes")
    @ValueSource(ints = {1, 3})
    @DisplayName("refuses records when its heap is full, starts again with all others, and has room after a deletion")
    void fullHeap(int count) throws Exception {
        try (var nodes = new Nodes(folder, count).start(); var admin = nodes.admin(); var producer = nodes.producer()) {
            Nodes.createTopic(admin, "readings", 1);
            var offsets = new ArrayList<Long>();
            assertThatThrownBy(() -> {
                while (offsets.size() < 200) {
                    offsets.add(producer.send(new ProducerRecord<>("readings", "x".repeat(530_000))).get().offset());
                }
            }).hasCauseInstanceOf(PolicyViolationException.class).hasMessageContaining("larger -Xmx");

            nodes.kill();
            assertThat(nodes.start().readings().keySet()).isNotEmpty().containsExactlyElementsOf(offsets);

            admin.deleteTopics(List.of("readings")).all().get();
            Nodes.createTopic(admin, "alarms", 1);
            assertThat(producer.send(new ProducerRecord<>("alarms", "x".repeat(530_000))).get().offset()).isZero();
        }
    }

    @Test
    @DisplayName("ends if one request is too large for its heap, and names the fix")
    void outOfMemory() throws Exception {
        try (var nodes = new Nodes(folder, 1).start()) {
            catchThrowable(() -> nodes.send(1, new byte[70_000_000]));

            assertThat(nodes.process(1).waitFor()).isEqualTo(1);
            assertThat(nodes.output(1)).contains("larger -Xmx");
        }
    }
}
