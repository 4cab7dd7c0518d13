package brokerfromscratch.book;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A deck for the lesson before the lab")
class DecksTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();

    private final Problems problems = new Problems();

    @Test
    @DisplayName("has a slide for each step, with its file, its minutes and its requirements")
    void steps(@TempDir Path work) throws IOException {
        var deck = new StepSlides(ROOT, "18-raft-log").includedIn("= A\n\nstep::1[]\n\nstep::3[]\n", work, problems);

        assertThat(deck).hasLineCount(5).contains("18-raft-log-step-1.adoc[]");
        assertThat(work.resolve("18-raft-log-step-1.adoc")).content(UTF_8)
            .containsSubsequence("== Step 1: ", " minutes*", "`LeaderState.java`", "must\n\n. ", "./lab hint 18 1", "[.notes]");
        assertThat(problems.all()).singleElement().asString().endsWith("add the line `step::2[]`");
    }

    @Test
    @DisplayName("shows a step's promise and its folded rules, but not its worked answer")
    void foldedRules(@TempDir Path work) throws IOException {
        new StepSlides(ROOT, "13-replication").includedIn("= A\n\nstep::3[]\n", work, problems);

        assertThat(work.resolve("13-replication-step-3.adoc")).content(UTF_8)
            .containsSubsequence("*Your promise:* a producer", "Your code must\n\n. return nothing")
            .doesNotContain("====", "Nothing at 99");
    }

    @Test
    @DisplayName("can show a step in parts, whose minutes must add up to the lab's")
    void parts(@TempDir Path work) throws IOException {
        new StepSlides(ROOT, "02-segments").includedIn("= A\n\nstep::1[minutes=8]\n\nstep::1[minutes=2]\n", work, problems);

        assertThat(work.resolve("02-segments-step-1a.adoc")).content(UTF_8).contains("*8 minutes*", "visit every batch");
        assertThat(work.resolve("02-segments-step-1b.adoc")).content(UTF_8).contains("[start=2]")
            .doesNotContain("visit every batch");
        assertThat(problems.all()).first().asString().endsWith("the parts of step 1 must take 30 minutes together");
    }

    @Test
    @DisplayName("names each file in which a step has something to write")
    void files(@TempDir Path work) throws IOException {
        for (var deck : Deck.all(ROOT)) {
            var steps = new StepSlides(ROOT, deck.name());
            steps.includedIn(deck.text(), work, problems);
            var shown = steps.in(deck.text());
            for (var source : sources(ROOT.resolve("solutions/" + deck.name() + "/src/main"))) {
                var marks = Pattern.compile("lesson::step(\\d+)").matcher(Files.readString(source)).results()
                    .map(mark -> mark.group(1)).toList();
                shown.stream().filter(step -> marks.contains(step.number().toString())).forEach(step ->
                    assertThat(work.resolve(deck.name() + "-" + step.id() + ".adoc")).content(UTF_8)
                        .contains("`" + source.getFileName() + "`"));
            }
        }
        assertThat(work.resolve("02-segments-step-2.adoc")).content(UTF_8).contains("SparseIndex.java", "BatchLookup.java");
        assertThat(problems.all()).isEmpty();
    }

    @Test
    @DisplayName("has the chapter's answers in the notes of its questions")
    void answersInNotes(@TempDir Path work) throws IOException {
        var slide = "include::{root}/book/chapters/02-segments.adoc[tag=predict]\n\n[.notes]\n--\n3 minutes.\n";

        assertThat(AnswerNotes.includedIn(slide + "--\n", ROOT, work)).startsWith(slide + "include::").hasLineCount(6);
        assertThat(work.resolve("answers-02-segments.adoc")).content(UTF_8).contains("The last 13 bytes").endsWith("\n--\n");
    }

    @Test
    @DisplayName("begins with its question, and its place in the broker")
    void title() throws IOException {
        var titles = TitleSlide.read(ROOT);
        var plain = "<section class=\"title\"><h1>Name</h1><aside>notes</aside></section>";

        assertThat(Deck.all(ROOT)).allSatisfy(deck ->
            assertThat(titles.in(plain, deck)).containsSubsequence("?</h1>", "class=\"marked\"", "<aside>notes"));
        assertThat(titles.in(plain, Deck.read(ROOT, Path.of("slides/33-own-disk.adoc")))).contains(">Journal<");
    }

    @Test
    @DisplayName("is printed without the slides that are solutions")
    void hidden() {
        var idea = "<section id=\"idea\" class=\"small\">a solution?</section>";

        assertThat(Solutions.removedFrom(idea + "\n<section id=\"ours\" class=\"solution small\">\ncode</section>").strip())
            .isEqualTo(idea);
    }

    @Test
    @DisplayName("shows each answer of JShell only after a key")
    void answers() {
        var html = Listings.withPrompts(
            "<code class=\"\" data-lang=\"jshell\">jshell&gt; a()\njshell&gt; b()\n$1\njshell&gt; c()\n2</code>");

        assertThat(List.of(Decks.withAnswersOnKeys(html).split("<span class=\"fragment\">"))).map(Html::text)
            .containsExactly("jshell> a() jshell> b()", "$1 jshell> c()", "2");
    }

    @Test
    @DisplayName("must mark the code that the learner writes as a solution, and have it at the end")
    void unmarked() {
        var listing = "== Ours\n\ninclude::{layer}/Group.java[tag=join]\n\n";

        Solutions.check("right", "= A\n\n[.solution]\n" + listing, List.of("Group.java"), problems);
        Solutions.check("unmarked", "= A\n\n" + listing, List.of("Group.java"), problems);
        Solutions.check("early", "= A\n\n[.solution]\n" + listing + "== More\n", List.of("Group.java"), problems);

        assertThat(problems.all()).map(problem -> problem.split(":")[0]).containsExactly("unmarked", "early");
    }

    private static List<Path> sources(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java")).toList();
        }
    }
}
