package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static ownbroker.Journals.folderWith;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A journal is written as the terms of its entries, so "110" is from a node that has left its cluster and written alone. */
@DisplayName("A cluster's node")
class WrittenAloneTest {
    private static final Path RELEASED = Path.of("src/test/resources/release-11-alone/journal");

    @ParameterizedTest
    @ValueSource(strings = {"0", "000", "110", "0010"})
    @DisplayName("refuses a journal that a single broker wrote last, and doesn't even cut off its torn end")
    void refuses(String terms) throws IOException {
        var folder = folderWith(terms);
        var file = Files.writeString(folder.resolve("journal"), "torn", StandardOpenOption.APPEND);
        var before = Files.readAllBytes(file);

        assertThatThrownBy(() -> new Journal(folder, true)).hasMessageContaining("copied-" + terms.length());

        assertThat(file).hasBinaryContent(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "112", "001"})
    @DisplayName("opens a cluster's journal, even if a power loss has left zeros at its end")
    void opens(String terms) throws IOException {
        var folder = folderWith(terms);
        Files.write(folder.resolve("journal"), new byte[24], StandardOpenOption.APPEND);

        assertThat(new Journal(folder, true).size()).isEqualTo(terms.length());
    }

    @Test
    @DisplayName("refuses a copy to which a single broker has added an entry")
    void outdatedPermission() throws IOException {
        var folder = folderWith("000");
        Files.createFile(folder.resolve("copied-2"));

        assertThatThrownBy(() -> new Journal(folder, true)).hasMessageContaining("copied-3");
    }

    @Test
    @Tag("long")
    @DisplayName("serves a single broker's records from release 11 after the steps that its refusal names")
    void migrates(@TempDir Path folder) throws Exception {
        try (var nodes = new Nodes(folder, 3)) {
            Files.copy(RELEASED, nodes.home(1).resolve("journal"));
            nodes.launch(List.of(1));
            await().atMost(Nodes.TIMEOUT).until(() -> !nodes.process(1).isAlive());
            assertThat(nodes.output(1)).contains("The broker cannot start", "copied-2");

            Files.createFile(nodes.home(1).resolve("copied-2"));
            for (var name : List.of("journal", "copied-2")) {
                Files.copy(nodes.home(1).resolve(name), nodes.home(2).resolve(name));
                Files.copy(nodes.home(1).resolve(name), nodes.home(3).resolve(name));
            }

            try (var producer = nodes.start().producer()) {
                producer.send(new ProducerRecord<>("readings", "-18.0")).get();
            }
            assertThat(nodes.readings()).isEqualTo(Map.of(0L, "-18.5", 1L, "-18.0"));
        }
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "00, 2", "0012, 2"})
    @DisplayName("may truncate after a single broker's last entry")
    void truncates(String terms, int index) throws IOException {
        var journal = new Journal(folderWith(terms));

        journal.truncate(index);

        assertThat(journal.size()).isEqualTo(index);
    }

    @Test
    @Tag("long")
    @DisplayName("ends instead of removing a single broker's entries, if the other nodes didn't get their copies")
    void copyWentWrong(@TempDir Path folder) throws Exception {
        try (var nodes = new Nodes(folder, 3).start(List.of(2, 3)); var admin = nodes.admin()) {
            Nodes.createTopic(admin, "newer", 1);
            var journal = Files.copy(RELEASED, nodes.home(1).resolve("journal"));
            Files.createFile(nodes.home(1).resolve("copied-2"));

            nodes.launch(List.of(1));

            await().atMost(Nodes.TIMEOUT).until(() -> !nodes.process(1).isAlive());
            assertThat(nodes.process(1).exitValue()).isEqualTo(1);
            assertThat(nodes.output(1)).contains("the leader lacks entries that a single broker wrote", "Keep the other");
            assertThat(journal).hasSameBinaryContentAs(RELEASED);
        }
    }
}
