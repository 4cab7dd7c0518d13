package brokerfromscratch.lab.pages;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.ExerciseLibraries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("lab slides")
class DeckNamesTest {
    private static final Path ROOT = Path.of("../../..");
    private static final Pattern COMMAND = Pattern.compile("lab slides ([a-z0-9][a-z0-9-]*)");

    private static List<String> decks;

    @BeforeAll
    static void findDecks() throws IOException {
        decks = SlidesCommand.decksIn(ROOT.resolve("slides"));
    }

    @Test
    @DisplayName("opens each deck by the complete name that its list and the timetables print")
    void completeNames() {
        assertThat(decks).contains("28-operations", "operations").allSatisfy(name -> assertThat(opened(name)).isEqualTo(name));
    }

    @Test
    @DisplayName("opens a chapter's deck by its number, or by its last word")
    void shortNames() {
        assertThat(List.of("2", "02", "segments")).map(DeckNamesTest::opened).containsOnly("02-segments");
    }

    @Test
    @DisplayName("opens the deck that a page names")
    void namedInPages() throws IOException {
        assertThat(namesInPages(ROOT)).isNotEmpty()
            .allSatisfy(name -> assertThat(opened(name)).matches(name.matches("\\d\\d") ? name + "-.+" : name));
    }

    @Test
    @DisplayName("opens a day's Spring edition only in an archive that was made for Spring")
    void edition(@TempDir Path root) throws IOException {
        var repository = new Repository(root);
        assertThat(SlidesCommand.inEdition("first-service", decks, repository)).isEqualTo("first-service");

        var mark = ExerciseLibraries.markOfSpringArchive(repository);
        Files.createDirectories(mark.getParent());
        Files.createFile(mark);

        assertThat(SlidesCommand.inEdition("first-service", decks, repository)).isEqualTo("first-service-spring");
        assertThat(SlidesCommand.inEdition("operations", decks, repository)).isEqualTo("operations");
    }

    private static String opened(String typed) {
        return ReadCommand.chosen(typed, decks, "deck");
    }

    /** Does not enter the folders of the build, because other modules change them meanwhile. */
    private static Set<String> namesInPages(Path folder) throws IOException {
        var names = new TreeSet<String>();
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                var name = file.getFileName().toString();
                if (name.endsWith(".adoc") || name.endsWith(".md")) {
                    COMMAND.matcher(Files.readString(file)).results().forEach(found -> names.add(found.group(1)));
                } else if (Files.isDirectory(file) && !name.matches("\\..*|src|target|node_modules")) {
                    names.addAll(namesInPages(file));
                }
            }
        }
        return names;
    }
}
