package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A workshop")
class WorkshopTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Deck DECK = new Deck(ROOT, Path.of("slides/02-segments.adoc"), """
        = Segments

        [.notes]
        --
        2 minutes.
        --

        step::2[]

        [#moment]
        == A kill

        [.notes]
        --
        4 minutes, then 5 minutes of work.
        --
        """);
    private static final String SAMPLE = """
        title: Files
        kind: An hour
        minutes: 50
        parts:
          - title: Search
            slides: [02 title..step-2]
          - lunch: 60
          - title: Kill
            slides: [02 moment]
        farewell: Thank you
        lessons: [Files tear.]
        """;

    @Test
    @DisplayName("takes its timetable from the notes of its slides, and from the minutes of the lab, and rounds the times")
    void timetable() throws IOException {
        assertThat(Timetables.table(workshop(SAMPLE))).containsSequence(
            "|09:00 |35 |Search (lab 02, step 2) |1",
            "|09:35 |60 |Lunch |5",
            "|10:35 |10 |Kill |6",
            "|10:45 |5 |Spare, until 10:50 |");
    }

    @Test
    @DisplayName("tells a late class which of the remaining slides to skip, and how much that saves")
    void cuts() throws IOException {
        var notes = new CutNotes(workshop(SAMPLE + "cuts: [{late: 15, skip: [02 title]}, {late: 30, skip: [02 title..moment]}]"));

        assertThat(Html.text(notes.from(0))).containsSubsequence("15 minutes late", "slide 3 in \"Search\". That saves 2 minutes",
            "30 minutes late", "slides 3, 4 in \"Search\", and slide 6 in \"Kill\". That saves 37 minutes");
        assertThat(Html.text(notes.from(1))).contains("Skip slide 6 in \"Kill\". That saves 9 minutes")
            .doesNotContain("15 minutes late");
        assertThat(new CutNotes(workshop(SAMPLE)).from(0)).isEmpty();
    }

    @Test
    @DisplayName("is the same if a Windows editor has saved it")
    void windows() throws IOException {
        assertThat(workshop("\uFEFF" + SAMPLE.replace("\n", "\r\n"))).isEqualTo(workshop(SAMPLE));
    }

    @Test
    @DisplayName("gets a warning if less than a tenth is spare, or if a slide is named twice")
    void warnings() throws IOException {
        var twice = workshop(SAMPLE.replace("02 moment", "02 step-2..moment"));

        assertThat(workshop(SAMPLE.replace("minutes: 50", "minutes: 49")).warnings()).singleElement().asString()
            .contains("the parts take 45 of 49 minutes");
        assertThat(twice.warnings()).singleElement().asString().contains("`02 step-2` is named twice");
        assertThat(twice.parts()).isEqualTo(workshop(SAMPLE).parts());
    }

    @Test
    @DisplayName("still builds after a slip that drops a part of its file, and gets a warning with the line")
    void slips() throws IOException {
        assertWarned("- lunch: 60\n  - title", "  title", "line 7: `title:` replaces the one in line 5");
        assertWarned("- title: Kill", "  title: Kill", "line 8: `title:` is ignored");
        assertWarned("farewell:", "cut: []\nfarewell:", "line 10: `cut:` is ignored");
        assertWarned("farewell:", "  - break: 5\nfarewell:", "line 10: a day can't begin or end with a break");
        assertWarned("[02 moment]", "[]", "line 9: `slides:` is empty");
        assertWarned("[02 moment]", "[]\ncuts: [{late: 5, skip: [02 moment]}]", "line 10: `02 moment` isn't in any part");
        assertWarned("Kill", "Kill #2", "line 8: `#` begins a comment");
        assertWarned("lunch: 60", "lunch: 0", "line 7: `lunch:` should be more than 0");
    }

    @Test
    @DisplayName("shows its lessons as they were typed")
    void lessons() throws IOException {
        var workshop = workshop(SAMPLE.replace("[Files tear.]", "\n  - Rule one: write it down\n  - No\n  - 4.10"));

        assertThat(workshop.lessons()).containsExactly("Rule one: write it down", "No", "4.10");
        assertThat(workshop.warnings()).singleElement().asString().startsWith("line 12: ").contains("quotes");
    }

    @Test
    @DisplayName("may use YAML's comments, anchors and merge keys")
    void yaml() throws IOException {
        var merged = SAMPLE.replace("- title: Search", "- &first\n    title: Search # a comment")
            .replace("- title: Kill", "- <<: *first\n    title: Kill").replace("lunch: 60", "<<: {lunch: 60}");

        assertThat(workshop(merged)).isEqualTo(workshop(SAMPLE));
    }

    @Test
    @DisplayName("loses a last part whose slides are gone, and the break before it")
    void emptyPart() throws IOException {
        var workshop = workshop(SAMPLE.replace("02 moment", "02 slide-9"));

        assertThat(workshop.parts()).map(Workshop.Part::title).containsExactly("Search");
        assertThat(workshop.warnings()).singleElement().asString().contains("skipped", "02 slide-9");
    }

    @Test
    @DisplayName("is rejected if a slide is unknown, or if a field is wrong")
    void mistakes() {
        assertRejected("02 moment", "02 kill", "that deck has title, step-2, moment");
        assertRejected("02 moment", "02 moment..title", "line 9: there is no `02 moment..title`");
        assertRejected("02 moment", "77 moment", "must name a deck and a slide");
        assertRejected("farewell:", "cuts: [{late: 15}]\nfarewell:", "`skip:` is missing");
        assertRejected("lunch: 60", "lunch: long", "line 7: `lunch:` must be a whole number");
    }

    @Test
    @DisplayName("of ours has its timetable in the book, and all core steps of its labs, unless it is planned with fewer")
    void ours() throws IOException {
        // A day has no room for three complete labs, and operators write no Java.
        var fewerSteps = new HashMap<>(Map.of("applications 07", "", "applications 10", "step-1 step-2",
            "applications 12", "step-1", "applications 23", "step-1", "operations 13", "", "operations 26", "step-3",
            "operations 27", "", "operations 28", "", "operations 29", ""));
        fewerSteps.putAll(Map.of("first-service 07", "", "first-service 10", "step-1 step-2",
            "first-service-spring 10", "step-1 step-2"));
        var problems = new Problems();
        var page = Files.readString(ROOT.resolve("book/teaching.adoc"));

        assertThat(Workshop.all(ROOT, problems)).isNotEmpty().allSatisfy(workshop -> {
            assertThat(page).contains("timetable::" + workshop.name() + "[]");
            for (var deck : workshop.slides().stream().map(Deck.Slide::deck).distinct().toList()) {
                var core = new StepSlides(ROOT, deck.name()).in(deck.text()).stream()
                    .filter(step -> step.yaml().get("kind").equals("core")).map(StepSlides.Step::id).toList();
                // The days from scratch have tasks in place of steps; see ScratchDaysTest.
                var planned = workshop.name().startsWith("scratch") ? ""
                    : fewerSteps.getOrDefault(workshop.name() + " " + deck.number(), String.join(" ", core));
                assertThat(workshop.slides()).filteredOn(slide -> slide.deck().equals(deck)).map(Deck.Slide::id)
                    .filteredOn(core::contains).isEqualTo(planned.isEmpty() ? List.of() : List.of(planned.split(" ")));
            }
        });
        assertThat(problems.all()).isEmpty();
    }

    private static void assertWarned(String right, String wrong, String start) throws IOException {
        assertThat(workshop(SAMPLE.replace(right, wrong)).warnings()).anyMatch(warning -> warning.startsWith(start), start);
    }

    private static void assertRejected(String right, String wrong, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> workshop(SAMPLE.replace(right, wrong)))
            .withMessageContaining(message);
    }

    private static Workshop workshop(String yaml) throws IOException {
        return Workshop.of("sample", yaml, new SlideFinder(List.of(DECK), Map.of()));
    }
}
