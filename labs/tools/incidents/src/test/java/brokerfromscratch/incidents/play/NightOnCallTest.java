package brokerfromscratch.incidents.play;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.incidents.cases.Catalogue;
import brokerfromscratch.incidents.cases.Texts;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Night;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A night on call")
class NightOnCallTest {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final Terminal terminal = Terminal.into(new PrintStream(printed, true, UTF_8));
    @TempDir
    private Path root;
    private LearnerContext context;

    @BeforeEach
    void finishTheLabs() throws IOException {
        context = LearnerContext.at(new Repository(root), terminal);
        var labs = Stream.of("13", "15", "17", "26", "27", "28").map("\"%s\": {\"finished\": \"once\"}"::formatted);
        Folders.write(context.repository().progressFile(),
            "{\"route\": \"operations\", \"labs\": {" + labs.collect(Collectors.joining(",")) + "}}");
    }

    @Test
    @DisplayName("goes from easy to hard, needs no download, and leaves out the incidents of chapter 28")
    void choice() throws IOException {
        var incidents = Night.INCIDENTS.stream().map(name -> Catalogue.named(name).orElseThrow()).toList();

        assertThat(incidents).map(incident -> Texts.of(incident).level()).isEqualTo(Catalogue.LEVELS);
        assertThat(incidents).noneMatch(incident -> incident.downloads());
        assertThat(Files.readString(Path.of("../../../book/chapters/28-operations.adoc"))).doesNotContain(Night.INCIDENTS);
    }

    @Test
    @DisplayName("continues with the incident that was interrupted, with the same seed, and counts that attempt")
    void interrupted() throws IOException {
        var first = begin(5);
        repairNext(first);
        first.begun();

        var second = begin(6);

        assertThat(Texts.of(second.ring(terminal)).name()).isEqualTo(Night.INCIDENTS.get(1));
        assertThat(second.seed()).isEqualTo(5);
        assertThat(second.begun()).isEqualTo(2);
    }

    @Test
    @DisplayName("counts an incident once, however often its verdict is green")
    void greenTwice() throws IOException {
        var night = begin(5);
        night.repaired(repairNext(night), terminal);

        assertThat(Night.open(context.repository()).orElseThrow().repairs()).hasSize(1);
    }

    @Test
    @DisplayName("ends the route with its third repair, and names the labs that took no part")
    void complete() throws IOException {
        var night = begin(5);
        repairNext(night);
        repairNext(night);
        assertThat(night.route().isFinalePassed(context.progress())).isFalse();

        repairNext(night);

        assertThat(night.route().isFinalePassed(context.progress())).isTrue();
        assertThat(printed.toString(UTF_8).replaceAll("\\s+", " "))
            .containsSubsequence("labs 15, 17, 26, 27 and 28 did not take part",
            "the end of the operations route", "the other incidents");
    }

    @Test
    @DisplayName("that is complete stays saved while another one is begun")
    void again() throws IOException {
        var night = begin(5);
        while (!night.isComplete()) {
            repairNext(night);
        }

        var another = begin(6);
        another.begun();

        assertThat(Texts.of(another.ring(terminal)).name()).isEqualTo(Night.INCIDENTS.get(0));
        assertThat(Night.passed(context.repository())).map(Night::seed).contains(5L);
    }

    private NightOnCall begin(long randomSeed) {
        return new NightOnCall(context, Optional.empty(), randomSeed);
    }

    private Night.Repair repairNext(NightOnCall night) throws IOException {
        var texts = Texts.of(night.ring(terminal));
        var repair = new Night.Repair(texts.name(), texts.level(), texts.title(), "2026-12-29", "after 1 min", List.of(),
            new TreeMap<>(Map.of("13", "a")), new TreeMap<>(Map.of("13", List.of("AcksAll"))));
        night.repaired(repair, terminal);
        return repair;
    }
}
