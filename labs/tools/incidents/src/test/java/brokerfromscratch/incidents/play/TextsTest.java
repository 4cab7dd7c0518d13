package brokerfromscratch.incidents.play;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.incidents.cases.Catalogue;
import brokerfromscratch.incidents.cases.Texts;
import brokerfromscratch.incidents.scene.Names;
import brokerfromscratch.lab.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TextsTest {
    private final List<Texts> all = Catalogue.all().stream().map(Texts::of).toList();

    @Test
    @DisplayName("each incident has a report, three hints and a debrief, and all their placeholders are known")
    void complete() {
        assertThat(all).allSatisfy(texts -> {
            var story = new StoryPrinter(texts, Names.of(1), "folder", false);
            assertThat(texts).hasNoNullFieldsOrProperties();
            assertThat(texts.hints()).hasSize(3);
            assertThat(texts.mistakes()).isNotEmpty();
            if (texts.level().equals("hard")) {
                assertThat(texts.debrief()).as("the source").contains("https://");
            } else {
                assertThat(texts.metric().name()).isIn(MetricsTable.DASHBOARD);
            }
            assertThat(story.filled(texts.report() + texts.hints() + texts.debrief())).doesNotContainPattern("\\{[a-z]+}");
        });
    }

    @Test
    @DisplayName("no two incidents have the same name, and none has that of a command")
    void names() {
        assertThat(all).map(Texts::name).doesNotHaveDuplicates().doesNotContainAnyElementsOf(Game.COMMANDS)
            .doesNotContain("night");
    }

    @Test
    @DisplayName("the report of a surprise is the same for all incidents")
    void surpriseReport() {
        assertThat(all.stream().map(texts -> {
            var printed = new ByteArrayOutputStream();
            new StoryPrinter(texts, Names.of(1), "folder", true).report(Terminal.into(new PrintStream(printed, true, UTF_8)));
            return printed.toString(UTF_8);
        }).distinct()).singleElement().asString().contains("seed 1");
    }

    @Test
    @DisplayName("a seed always chooses the same surprise, and each incident without a download has a seed")
    void surpriseChoice() {
        var chosen = LongStream.rangeClosed(1, 100).mapToObj(seed -> Catalogue.chosenBy(seed, Catalogue.LEVELS)).toList();

        assertThat(Catalogue.chosenBy(1, Catalogue.LEVELS)).hasSameClassAs(chosen.get(0));
        assertThat(chosen).map(Texts::of).hasSameElementsAs(
            Catalogue.all().stream().filter(incident -> !incident.downloads()).map(Texts::of).toList());
        assertThat(Texts.of(Catalogue.chosenBy(1, List.of("hard"))).level()).isEqualTo("hard");
    }

    @Test
    @DisplayName("both pages list each incident")
    void pages() throws IOException {
        for (var texts : all) {
            assertThat(Files.readString(Path.of("README.md")))
                .contains(String.join(" | ", texts.name(), texts.level(), texts.title()));
            assertThat(Files.readString(Path.of("INSTRUCTORS.md"))).contains("| " + texts.name() + " |");
        }
    }

    @Test
    @DisplayName("a seed always gives the same names, and twenty neighbours get different ones")
    void seeds() {
        assertThat(Names.of(7)).isEqualTo(Names.of(7));
        assertThat(LongStream.rangeClosed(1, 20).mapToObj(seed -> Names.of(seed).placeholders())).doesNotHaveDuplicates();
    }
}
