package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.book.Deck.Slide;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The three days from scratch")
class ScratchDaysTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final List<Workshop> DAYS = Stream.of("scratch", "scratch-2", "scratch-3")
        .map(name -> Workshop.read(ROOT, name, new Problems()).orElseThrow()).toList();
    private static final List<Slide> SLIDES = DAYS.stream().flatMap(day -> day.slides().stream()).toList();
    private static final String TEXT = SLIDES.stream().map(Slide::source).collect(Collectors.joining());

    static List<Slide> slides() {
        return SLIDES;
    }

    @Test
    @DisplayName("pose each task or give it out as homework, in the book's order, and end each lab with its stock client")
    void tasks() {
        var tasks = Pieces.read(ROOT.resolve(SmallBrokerMacro.MODULE)).tasks();
        var posed = SLIDES.stream().map(Slide::id).filter(id -> id.matches("(task|gift)-.*")).map(id -> id.substring(5));

        assertThat(posed).isEqualTo(tasks.stream().map(Piece::name).toList());
        assertThat(tasks).allSatisfy(task -> assertThat(TEXT).containsAnyOf("answer::" + task.name() + "[",
            "`./lab start --stub " + task.task().method() + "`"));
        assertThat(SLIDES).filteredOn(slide -> slide.id().equals("moment")).map(slide -> slide.deck().number())
            .containsExactly("31", "32", "33", "34", "35", "36", "37", "38");
    }

    @Test
    @DisplayName("begin with the first task's command and with watch, and the room writes no code before that task")
    void beginning() {
        var before = SLIDES.stream().takeWhile(slide -> !slide.id().startsWith("task-")).toList();

        assertThat(TEXT.substring(TEXT.indexOf("`./lab "))).startsWith("`./lab start read`");
        assertThat(before).filteredOn(slide -> slide.work() > 0).map(Slide::source).singleElement().asString()
            .containsSubsequence("#setup", "`./lab watch`", "[.notes]");
    }

    @Test
    @DisplayName("let a pair that missed a day join at that day's first lab")
    void joining() {
        assertThat(TEXT).containsSubsequence("task::fetch-waits", "`./lab start fetchOne`", "task::fetch-one",
            "task::recent-majority", "`./lab start fits`", "task::fits");
    }

    @Test
    @DisplayName("each have a quick hand-in after their last task")
    void handIns() {
        assertThat(TEXT).containsSubsequence("task::fetch-waits", "hand-in 33 --tasks", "#join-2", "task::recent-majority",
            "hand-in 36 --tasks", "#join-3", "task::make-room", "hand-in 38 --tasks");
    }

    @Test
    @DisplayName("repeat the earlier labs' checks only before the exam, and never replace a pair's whole program")
    void commands() {
        assertThat(Pattern.compile("`\\./lab check (\\d\\d)`").matcher(TEXT).results()).map(check -> check.group(1))
            .containsExactly("38");
        assertThat(TEXT).contains("`./lab check 38 --exam`").doesNotContainPattern("lab start [\\d ]*--ours");
    }

    @Test
    @DisplayName("show the minutes of work that the timetable counts")
    void minutes() {
        assertThat(SLIDES).filteredOn(slide -> slide.source().contains("[.now]")).isNotEmpty()
            .allSatisfy(slide -> assertThat(slide.source()).contains("[.now]\n*" + slide.work() + " minutes*"));
    }

    @Test
    @DisplayName("each have cuts that make up for 15 and for 30 minutes")
    void cuts() {
        for (var day : DAYS) {
            assertThat(day.cuts()).map(Workshop.Cut::minutesLate).containsExactly(15, 30);
            assertThat(day.cuts()).allSatisfy(cut -> assertThat(day.slides().stream().filter(cut.slides()::contains)
                .mapToInt(slide -> slide.minutes() + slide.work()).sum()).isGreaterThanOrEqualTo(cut.minutesLate()));
        }
    }

    @Test
    @DisplayName("quote only titles that the chapters have")
    void titles() throws IOException {
        var chapters = new StringBuilder();
        for (var deck : Deck.all(ROOT).stream().filter(Deck::isOfSmallBroker).toList()) {
            chapters.append(LabSteps.chapter(ROOT, deck.name()));
        }

        assertThat(Pattern.compile("challenge \"(.+?)\"").matcher(TEXT).results()).isNotEmpty()
            .allSatisfy(title -> assertThat(chapters).containsPattern("(?m)^\\..*" + Pattern.quote(title.group(1)) + "$"));
    }
}
