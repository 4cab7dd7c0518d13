package brokerfromscratch.book;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import brokerfromscratch.book.Deck.Slide;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("In the slides, a task of the small broker")
class TaskSlidesTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final List<Piece> TASKS = Pieces.read(ROOT.resolve(SmallBrokerMacro.MODULE)).tasks();
    private static final TaskSlides ELECTION = new TaskSlides(ROOT, "36-own-election");
    private static final Pattern PICTURE = Pattern.compile("(?<=image::|target=)own-[\\w-]+");

    private final Problems problems = new Problems();

    @Test
    @DisplayName("has the chapter's goal, the stub, the command and the minutes, and the hint only in the notes")
    void slide(@TempDir Path work) throws IOException {
        var box = ELECTION.boxes().get(2);
        var minutes = LabSteps.of(ROOT, ELECTION.name()).get(2).get("taskMinutes");
        var deck = ELECTION.includedIn("= A\n\ntask::recent-majority[omit=1+2]\n", work, problems);

        assertThat(deck).hasLineCount(3).contains("include::");
        assertThat(work.resolve("36-own-election-task-recent-majority.adoc")).content(UTF_8).doesNotContain(box.blocks().get(0))
            .containsSubsequence("*" + minutes + " minutes*", "`./lab start hasMajority`", box.blocks().get(1),
                "boolean hasMajority() {", "Your turn: hasMajority", "`./lab check 36 3 --rules`", "[.notes]", box.hint());
        assertThat(problems.all()).singleElement().asString().contains("for each of [check-timer, vote, recent-majority]");
    }

    @Test
    @DisplayName("shows every requirement that its box lists, but not the story")
    void requirements(@TempDir Path work) throws IOException {
        for (var deck : Deck.all(ROOT).stream().filter(Deck::isOfSmallBroker).toList()) {
            var slides = new TaskSlides(ROOT, deck.name());
            slides.includedIn(deck.text(), work, problems);
            for (var box : slides.boxes()) {
                var lists = box.blocks().stream().filter(block -> block.startsWith("* ")).toList();

                assertThat(lists).as(box.name()).hasSize(1);
                assertThat(work.resolve(deck.name() + "-task-" + box.name() + ".adoc")).content(UTF_8).contains(lists)
                    .doesNotContain(box.blocks().get(0), "--ours");
            }
        }
    }

    @Test
    @DisplayName("lists what an answer can use below the stub, one sentence per item")
    void helpers(@TempDir Path work) throws IOException {
        ELECTION.includedIn("task::vote[]\n", work, problems);

        assertThat(Files.readString(work.resolve("36-own-election-task-vote.adoc")))
            .containsPattern("----\n\n\\[.helpers]\n\\* .*`Cluster.NOBODY`\\.\n\\* .*`setVote.*\\.\n\n\\[.commands]");
    }

    @Test
    @DisplayName("has the minutes that its line states, however long the chapter takes to read")
    void ownMinutes() throws IOException {
        assertThat(ELECTION.in("task::check-timer[minutes=7]\n\ntask::vote[minutes=12]\n")).map(TaskSlides.Task::minutes)
            .containsExactly(7, 12);
    }

    @Test
    @DisplayName("otherwise shares its step's minutes with the step's other tasks, and no minute is lost by rounding")
    void shares() throws IOException {
        var minutes = (int) LabSteps.of(ROOT, ELECTION.name()).get(1).get("taskMinutes");
        var tasks = ELECTION.in("task::check-timer[weight=6]\n\ntask::vote[]\n");

        assertThat(tasks).map(TaskSlides.Task::minutes)
            .containsExactly(Math.round(minutes * 6 / 7f), minutes - Math.round(minutes * 6 / 7f));
    }

    @Test
    @DisplayName("is rejected if its name or an attribute is wrong, and so is an answer that isn't marked as a solution")
    void wrongLines() {
        for (var line : List.of("task::fits[]", "task::vote[minutes=0]", "task::vote[hours=1]", "task::vote[weight=0]")) {
            assertThatIllegalArgumentException().isThrownBy(() -> ELECTION.in(line)).withMessageContaining("a task of lab 36");
        }
        Solutions.check("deck", "= A\n\ntask::vote[]\n\n== Ours\n\nanswer::vote[lab=36]\n", List.of(), problems);

        assertThat(problems.all()).containsExactly("deck: a slide with `answer::vote[lab=36]` needs `[.solution]`");
    }

    @Test
    @DisplayName("follows its failure, and is followed by our answer and a wrong one, which only the solutions have")
    void order() throws IOException {
        for (var task : TASKS) {
            var deck = deckOf(task);
            var name = task.name();

            assertThat(deck.slides()).map(Slide::id)
                .containsSequence("failure-" + name, "task-" + name, "answer-" + name, "wrong-" + name);
            assertThat(deck.text()).as("the wrong answer to %s: a question, the code, and a [.harm.fragment] paragraph", name)
                .containsPattern("#wrong-" + name + "]\n== .*\\?\n\nanswer::" + name + "\\[.*mistake=.*\n\n"
                    + "\\[.harm.fragment]\n.");
            assertThat(Solutions.lesson(deck.text())).contains("task::" + name).doesNotContain("answer::");
        }
    }

    @Test
    @DisplayName("has a wrong answer whose lines are marked as wrong, above the right ones")
    void verdicts() throws IOException {
        assertThat(compared("38-own-failures", "longer-is-newer")).containsSubsequence("var lastTerm",
            "class=\"wrong\"", "if (lastTerm &gt; otherEnd", "class=\"right\"", "if (lastTerm != otherEnd", "return size()");
        assertThat(compared("35-own-groups", "flags-not-cleared"))
            .containsSubsequence("class=\"wrong\"", "(nothing here)", "class=\"right\"", "hasRejoined = false");
    }

    private static String compared(String lab, String mistake) throws IOException {
        var answer = WrongAnswer.allOf(ROOT, lab).stream().filter(each -> each.name().equals(mistake)).findFirst().orElseThrow();
        var task = TASKS.stream().filter(each -> each.name().equals(answer.text("task"))).findFirst().orElseThrow();
        return new AnswerListings(task, new CodeLines(code -> code)).wrong(answer);
    }

    @Test
    @DisplayName("that is its lab's last one is followed by the lab's check, with the commands that each pair needs first")
    void lastTask(@TempDir Path work) throws IOException {
        for (var deck : Deck.all(ROOT).stream().filter(Deck::isOfSmallBroker).toList()) {
            var slides = new TaskSlides(ROOT, deck.name());
            slides.includedIn(deck.text(), work, problems);
            var last = slides.boxes().get(slides.boxes().size() - 1);
            var catchUp = Files.readString(work.resolve(deck.name() + "-task-" + last.name() + ".adoc"))
                .replaceFirst("(?s).*?(`./lab start [\\w.]+`).*", "$1");
            var isInLastStep = last.step() == LabSteps.of(ROOT, deck.name()).size();
            var start = "`./lab start " + deck.number();

            assertThat(deck.slides()).filteredOn(slide -> slide.id().equals("moment"))
                .map(slide -> slide.source().substring(0, slide.source().indexOf("[.notes]"))).singleElement().asString()
                .contains("[.command]\n" + (isInLastStep ? "Read the result in" : start + "` and then look at")
                    + " `./lab watch`")
                .containsSubsequence("Behind?", catchUp, start + " --tasks --ours`", "`watch`?* Run `./lab check")
                .matches(text -> text.contains("In this lab without") != deck.number().equals("38"));
        }
    }

    @Test
    @DisplayName("isn't given away by an earlier slide or its notes, in its deck or on the three days")
    void noSpoilers(@TempDir Path work) throws IOException {
        var days = ScratchDaysTest.slides();
        for (var deck : Deck.all(ROOT).stream().filter(Deck::isOfSmallBroker).toList()) {
            new TaskSlides(ROOT, deck.name()).includedIn(deck.text(), work, problems);
        }
        for (var task : TASKS) {
            var deck = deckOf(task);
            var spoilers = spoilers(task, deck).toArray(String[]::new);

            assertThat(shownUpTo(task, deck.slides(), work)).as(task.name()).doesNotContain(spoilers);
            assertThat(shownUpTo(task, days, work)).as("%s, on the days", task.name()).doesNotContain(spoilers);
        }
        assertThat(problems.all()).isEmpty();
    }

    /** Returns what states the task's rule: our answer and its lines, the pictures in its fold, and the step's requirements. */
    private static List<String> spoilers(Piece task, Deck deck) throws IOException {
        var box = new TaskSlides(ROOT, deck.name()).boxes().stream().filter(each -> each.name().equals(task.name())).findFirst();
        var spoilers = new ArrayList<>(List.of("answer::" + task.name() + "[", deck.number() + " step-" + task.step()));
        task.task().body().stream().map(String::strip).filter(line -> line.length() > 25).forEach(spoilers::add);
        PICTURE.matcher(box.orElseThrow().answer()).results().map(MatchResult::group).forEach(spoilers::add);
        // Where a task replaces a method, the chapter shows the old one first.
        spoilers.removeAll(task.removed().stream().map(String::strip).toList());
        return spoilers;
    }

    /** Includes the task's own slide. If a day gives the task out, that is all slides. */
    private static String shownUpTo(Piece task, List<Slide> slides, Path work) throws IOException {
        var ids = slides.stream().map(Slide::id).toList();
        var own = ids.indexOf("task-" + task.name());
        var shown = new ArrayList<String>();
        for (var slide : own < 0 ? slides : slides.subList(0, own + 1)) {
            var generated = work.resolve(slide.deck().name() + "-" + slide.id() + ".adoc");
            shown.addAll(List.of(slide.deck().number() + " " + slide.id(), slide.source(),
                Files.exists(generated) ? Files.readString(generated) : ""));
        }
        return String.join("\n", shown);
    }

    private static Deck deckOf(Piece task) throws IOException {
        return Deck.all(ROOT).stream().filter(deck -> deck.number().equals(String.valueOf(task.lab()))).findFirst().orElseThrow();
    }
}
