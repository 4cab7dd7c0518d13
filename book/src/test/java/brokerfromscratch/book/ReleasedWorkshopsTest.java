package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The samples are the released files that have changed since, each named after the first release that had it. */
@DisplayName("An instructor's workshop from an earlier release")
class ReleasedWorkshopsTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path SAMPLES = ROOT.resolve("book/src/test/resources/released-workshops");
    private static final Path IDS = SAMPLES.resolve("slide-ids.txt");

    private static SlideFinder finder;

    @BeforeAll
    static void readDecks() throws IOException {
        finder = SlideFinder.read(ROOT);
    }

    @Test
    @DisplayName("keeps all of its parts")
    void everyFile() throws IOException {
        try (var files = Files.list(SAMPLES)) {
            assertThat(files.filter(file -> !file.equals(IDS))).isNotEmpty().allSatisfy(file ->
                assertThat(workshop(file).parts()).filteredOn(part -> !part.isBreak())
                    .hasSize(Files.readString(file).split("- title:").length - 1));
        }
    }

    @Test
    @DisplayName("shows the successors of its slides in the old order, and names the one that is gone")
    void successors() throws IOException {
        var workshop = workshop(SAMPLES.resolve("10-scratch.yaml"));

        assertThat(workshop.slides()).map(Deck.Slide::id)
            .containsSequence("given", "task-settings-self", "answer-settings-self", "task-validate", "answer-validate", "lock")
            .filteredOn(id -> id.startsWith("task-")).hasSize(10);
        assertThat(workshop.warnings()).anyMatch(each -> each.endsWith("`guided extend` no longer exists, so it is skipped"));
    }

    @Test
    @DisplayName("can name any released slide")
    void everyId() throws IOException {
        var released = new TreeMap<String, Set<String>>();
        Files.readAllLines(IDS).stream().map(line -> List.of(line.split(" ")))
            .forEach(words -> released.put(words.get(0), new TreeSet<>(words.subList(1, words.size()))));
        assertThat(finder.decks()).map(Deck::number).containsAll(released.keySet());

        for (var deck : finder.decks()) {
            var current = deck.slides().stream().map(Deck.Slide::id).filter(id -> !id.startsWith("slide-")).toList();
            var ids = released.computeIfAbsent(deck.number(), any -> new TreeSet<>());
            for (var gone : ids.stream().filter(id -> !current.contains(id)).toList()) {
                assertThat(finder.formerIds().getOrDefault(deck.number(), Map.of()).keySet())
                    .withFailMessage("Deck %s has lost the released slide `%s`. List it in slides/former-ids.yaml.",
                        deck.number(), gone)
                    .contains(gone);
                var warnings = new ArrayList<String>();
                assertThat(finder.find(deck.number() + " " + gone, warnings).size() + warnings.size()).as(gone).isOne();
            }
            ids.addAll(current);
        }
        if (System.getProperty("promises.update") != null) {
            Files.write(IDS, released.keySet().stream().map(deck -> deck + " " + String.join(" ", released.get(deck))).toList());
        }
    }

    private static Workshop workshop(Path file) throws IOException {
        return Workshop.of("ours", Files.readString(file), finder);
    }
}
