package brokerfromscratch.lab.classroom.deciding;

import static brokerfromscratch.lab.tasks.TaskResult.State.FAILING;
import static brokerfromscratch.lab.tasks.TaskResult.State.FILLED_IN_BY_US;
import static brokerfromscratch.lab.tasks.TaskResult.State.NOT_FOUND;
import static brokerfromscratch.lab.tasks.TaskResult.State.NOT_TESTED;
import static brokerfromscratch.lab.tasks.TaskResult.State.OPEN;
import static brokerfromscratch.lab.tasks.TaskResult.State.SOLVED;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.running.OurShare;
import brokerfromscratch.lab.classroom.showing.SampleClass;
import brokerfromscratch.lab.classroom.showing.SampleTerm;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("Marks from the tasks")
class TaskMarksTest {
    private static final String CANVAS = "Student,ID,Section,Lab 31 (1),Lab 32 (2)\nPoints Possible,,,100,100\n"
        + "A,1,,,\nB,2,,,\nC,3,,,\n";

    @TempDir
    private Path out;
    private SampleTerm term;

    @BeforeEach
    void begin() {
        term = new SampleTerm(out);
    }

    @Test
    @DisplayName("count all tasks of a single hand-in, and nothing for our answers")
    void single() throws IOException {
        run(sent("A", SOLVED, SOLVED, SOLVED, OPEN), sent("B", FILLED_IN_BY_US, FILLED_IN_BY_US, FILLED_IN_BY_US, FAILING));
        assertThat(imported("32-a")).containsExactly("A 75.00", "B 0.00");
        assertThat(term.text("feedback/feedback-A.html")).contains("3 of 4 tasks solved", "75 %")
            .doesNotContain("Each check", "don't change the points");
    }

    @Test
    @DisplayName("count each task once over the weeks, and leave a missed week missing")
    void weekly() throws IOException {
        run(sent("A", SOLVED, OPEN));
        run(sent("A", SOLVED, SOLVED, SOLVED, SOLVED), sent("B", SOLVED, SOLVED, SOLVED, OPEN));
        assertThat(term.marks()).containsExactly("A 1 2", "B - 1", "C - -");
    }

    @Test
    @DisplayName("leave out and name everybody with a task that couldn't be judged, but show what they have solved")
    void unjudged() throws IOException {
        assertThat(run(sent("A", OPEN, OPEN), sent("B", SOLVED, NOT_TESTED), sent("C", NOT_FOUND, NOT_FOUND)))
            .containsPattern("left out .*: B; C");
        assertThat(imported("31-a")).containsExactly("A 0.00");
        assertThat(term.text("totals.csv")).contains("\"B\",\"2\",1,2,1,\"\",\"31-a\"", "Couldn't judge Task.t1");
        assertThat(term.text("feedback/feedback-C.html")).contains("this total isn't final");
    }

    @Test
    @DisplayName("decide between two hand-ins, but a zero doesn't hide one that couldn't be judged")
    void twice() throws IOException {
        run(checked(sent("A", FILLED_IN_BY_US, FILLED_IN_BY_US), 5), sent("B", SOLVED, NOT_TESTED), sent("C", OPEN, OPEN));
        run(sent("A", SOLVED, OPEN), sent("B", SOLVED, FAILING), sent("C", NOT_FOUND, NOT_FOUND));
        assertThat(imported("31-a")).containsExactly("A 50.00", "B 50.00");
    }

    @Test
    @DisplayName("keep the points of the checks, which count again when the lab counts checks again")
    void backAndForth() throws IOException {
        var taker = sent("A", FILLED_IN_BY_US, FILLED_IN_BY_US);
        run(checked(taker, 5));
        run(taker, sent("B", SOLVED, SOLVED));
        assertThat(imported("31-a")).containsExactly("A 0.00", "B 100.00");
        run(checked(sent("C", SOLVED, OPEN), 1));
        assertThat(imported("31-a")).containsExactly("A 100.00", "C 20.00");
        assertThat(term.text("grades.csv")).contains("with --no-tasks");
    }

    @Test
    @DisplayName("name those who have solved homework, and those whose new partner keeps it from counting")
    void homework() throws IOException {
        run(sent("A", SOLVED, OPEN), sent("C", OPEN, OPEN));
        assertThat(run(sent("A & B", SOLVED, SOLVED, OPEN, OPEN), sent("C", OPEN, OPEN, SOLVED, OPEN)))
            .contains("homework   A, 31-a", "B, 31-a: A & B.zip doesn't count, because A had", "grade --lab 31 --homework")
            .doesNotContain("changed", "C, 31-a");
    }

    @Test
    @DisplayName("stay as they are when an earlier lab is added, and the totals count each task once")
    void earlierLab() throws IOException {
        run(sent("A", SOLVED, SOLVED, SOLVED, OPEN));
        assertThat(run(sent("A", SOLVED, OPEN))).contains("32-a keeps its marks").doesNotContain("changed");
        run(sent("A", SOLVED, SOLVED, SOLVED, OPEN));
        assertThat(term.text("totals.csv")).contains("\"A\",\"1\",3,4,1,3,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"A,31,2, | 3", "A,31,1, | 3", "A,31,0, | 3", "A,32,3, | 3", "A,32,4, | 4",
        "A,32,2.5, | 2.5", "A,32,0, | 1", "A,31,2,;A,32,4, | 4"})
    @DisplayName("count each task once in the totals even if one of two overlapping labs is corrected")
    void correctedOverlap(String rows, String total) throws IOException {
        var later = sent("A", SOLVED, SOLVED, SOLVED, OPEN);
        var earlier = sent("A", SOLVED, OPEN);
        run(later.withTasks("32-own-records", later.tasks()));
        term.correct(rows.split(";"));
        run(earlier.withTasks("31-own-topics", earlier.tasks()));
        assertThat(term.text("totals.csv")).contains("\"A\",\"1\"," + total + ",4,");
    }

    @Test
    @DisplayName("show the instructor how many answers are the same as ours, if that is known, and deduct nothing")
    void sameAsOurs() throws IOException {
        run(sent("A", List.of(new TaskResult("31-t0", 1, "Task.t0", SOLVED, "", true),
            new TaskResult("31-t1", 1, "Task.t1", SOLVED, "", false))), sent("B", SOLVED, OPEN));
        assertThat(imported("31-a")).contains("A 100.00");
        assertThat(term.text("totals.csv")).contains(",same as ours\r\n", "coincide): Task.t0.\",1\r\n")
            .containsPattern("\"B\".*,\r\n");
        assertThat(term.text("grades.html")).contains("<td>2<small>1 the same as ours");
        assertThat(term.text("feedback/feedback-A.html")).doesNotContain("same as ours");
    }

    @Test
    @DisplayName("come without the notes on our code, which a lab that counts checks keeps")
    void ourCode() throws IOException {
        var project = checked(sent("A", SOLVED, SOLVED), 5)
            .with(List.of("Try `lab <reset>`."), new OurShare(95, false, List.of(1)));
        run(project);
        assertThat(term.text("totals.csv")).contains("95% of");

        run(sent("B", SOLVED, OPEN));

        assertThat(term.text("feedback/feedback-A.html")).contains("2 of 2 tasks solved", "<code>lab &lt;reset&gt;</code>");
        assertThat(List.of(term.text("feedback/feedback-A.html"), term.text("grades.html"), term.text("totals.csv")))
            .allSatisfy(text -> assertThat(text).doesNotContain("95% of", "Has our code", "`"));
    }

    private String run(Grade... grades) throws IOException {
        return term.roster(CANVAS).run(grades);
    }

    private Stream<String> imported(String lab) throws IOException {
        return term.lines("canvas-" + lab + ".csv").stream().skip(2).map(line -> line.replaceAll(",.*,", " "));
    }

    /** Each lab has two tasks, so their number decides the lab. */
    private static Grade sent(String name, TaskResult.State... states) {
        return sent(name, IntStream.range(0, states.length)
            .mapToObj(i -> new TaskResult(31 + i / 2 + "-t" + i, 1, "Task.t" + i, states[i], "a reason")).toList());
    }

    private static Grade sent(String name, List<TaskResult> tasks) {
        var lab = tasks.getLast().lab() + "-a";
        return new Grade(SampleClass.origin(name + ".zip", name, lab, tasks.toString()), lab, Grade.State.BY_TASKS, Map.of(),
            List.of(), List.of(), List.of(), new Grade.Copies(List.of(), Map.of(), List.of()), tasks);
    }

    private static Grade checked(Grade grade, int points) {
        return new Grade(grade.origin(), grade.lab(), Grade.State.INCOMPLETE, Map.of(1, new Grade.Score("One", points, 5)),
            List.of(), List.of(), List.of(), grade.copies(), grade.tasks());
    }
}
