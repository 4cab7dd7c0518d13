package brokerfromscratch.lab.publish;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The published page")
class FinalesTest {
    private static final String OPERATIONS = "13 15 17 26 27 28";
    private static final String SHORT = "02 06 07 13 17 20";
    private static final Map<String, String> SOURCES = Map.of("13", "a", "26", "m", "27", "b", "28", "c");

    @TempDir
    private Path root;

    @Test
    @DisplayName("begins with the night on the route for operations, and says whose code took part")
    void night() throws IOException {
        progress("operations", OPERATIONS, "operations");
        playNight();
        playDemo();

        assertThat(page(SOURCES)).containsSubsequence("I have finished the operations route", "## A night on call",
            "### Silence after the audit", "with no hint. Nothing was lost.", "AcksAll (lab 13); Authorizer (lab 27)",
            "at attempt 2. It came at a cost:", "- 200 readings of \\<ships\\> are gone.", "only the course's code",
            "exactly those sources", "My work in labs 26 and 28 wasn't used", "## The finale, tried before");
        assertThat(page(Map.of("13", "changed", "27", "b"))).contains("doesn't contain the sources for lab 13 as they were then");
        assertThat(finales().missing()).isEmpty();
    }

    @Test
    @DisplayName("begins with the demo on the short route, even if a night was played")
    void demo() throws IOException {
        progress("short", SHORT, "short");
        playNight();
        playDemo();

        assertThat(page(SOURCES)).containsSubsequence("## The finale of the short route", "## A night on call");
    }

    @Test
    @DisplayName("lacks the finale of the learner's own route, and never that of another")
    void missing() throws IOException {
        progress("operations", "13 27", "");
        playDemo();

        assertThat(finales().missing()).contains("incident night");
        assertThat(page(SOURCES)).startsWith("I am on the operations route, with labs 15, 17, 26 and 28 and its finale");
    }

    @Test
    @DisplayName("does not take the finale of the short route for that of the route for applications")
    void otherRoute() throws IOException {
        progress("applications", SHORT + " 10 12 23 40 41", "short");
        playDemo();

        assertThat(page(Map.of("07", "a"))).containsSubsequence("its finale comes next", "## The finale of the short route\n");
        assertThat(finales().missing()).contains("demo --mine --brokers 3");
    }

    @Test
    @DisplayName("ends the route from scratch with the examination, and not with the demo")
    void fromScratch() throws IOException {
        progress("scratch", "31 32 33 34 35 36 37 38", "scratch");
        assertThat(finales().missing()).isEmpty();
        playDemo();

        assertThat(page(Map.of("38", "a")))
            .containsSubsequence("I have finished the route from scratch", "its exam.", "## The finale, tried before");
    }

    private void progress(String route, String finished, String finale) throws IOException {
        var labs = Stream.of(finished.split(" ")).map("\"%s\": {\"finished\": \"once\"}"::formatted);
        Folders.write(root.resolve(".lab/progress.json"), """
            {"route": "%s", "finales": ["%s"], "labs": {%s}}""".formatted(route, finale, labs.collect(Collectors.joining(","))));
    }

    private void playNight() throws IOException {
        Files.copy(Path.of("src/test/resources/nights/release-7.json"), root.resolve(".lab/night.json"));
    }

    private void playDemo() throws IOException {
        Files.writeString(root.resolve(".lab/finale.json"), """
            {"date": "2026-12-01", "sources": {"13": "a"}, "summary": ["It ran."], "story": []}""");
    }

    private String page(Map<String, String> sources) {
        var page = new Markdown();
        finales().writeTo(page, sources);
        return page.toString();
    }

    private Finales finales() {
        var context = LearnerContext.at(new Repository(root), Terminal.into(System.out));
        return new Finales(context, new Privacy(List.of(root), List.of()));
    }
}
