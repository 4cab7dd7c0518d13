package brokerfromscratch.lab.classroom;

import static brokerfromscratch.lab.tasks.TaskResult.State.FAILING;
import static brokerfromscratch.lab.tasks.TaskResult.State.FILLED_IN_BY_US;
import static brokerfromscratch.lab.tasks.TaskResult.State.NOT_FOUND;
import static brokerfromscratch.lab.tasks.TaskResult.State.NOT_TESTED;
import static brokerfromscratch.lab.tasks.TaskResult.State.OPEN;
import static brokerfromscratch.lab.tasks.TaskResult.State.SOLVED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Marks from the tasks")
class TaskMarksTest {
    private static final List<String> LABS = List.of("31-a", "32-a", "33-a");
    private static final boolean BY_TASKS = true;
    private static final boolean BY_CHECKS = false;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    @TempDir
    private Path out;

    @BeforeEach
    void roster() throws IOException {
        var book = book();
        book.use(RosterFile.read(Files.writeString(out.resolve("class.csv"),
            "Student,ID,Section,Lab 31 (1),Lab 32 (2)\nPoints Possible,,,100,100\nA,1,,,\nB,2,,,\nC,3,,,\n")));
        book.save(List.of(), false);
    }

    @Test
    @DisplayName("count all tasks of a single hand-in, and nothing for our answers")
    void single() throws IOException {
        run(BY_TASKS, sent("A", "day", SOLVED, SOLVED, SOLVED, OPEN),
            sent("B", "day", FILLED_IN_BY_US, FILLED_IN_BY_US, FILLED_IN_BY_US, FAILING));

        assertThat(imported("32-a")).containsExactly("A 75.00", "B 0.00");
        assertThat(out.resolve("totals.csv")).content(UTF_8).contains("\"A\",\"1\",3,4,3,");
        assertThat(out.resolve("feedback/feedback-A.html")).content(UTF_8).contains("3 of 4 tasks solved", "75 %")
            .doesNotContain("Each check", "don't change the points");
    }

    @Test
    @DisplayName("count each task once over the weeks, and leave a missed week missing")
    void weekly() throws IOException {
        run(BY_TASKS, sent("A", "week 1", SOLVED, OPEN));
        var term = run(BY_TASKS, sent("A", "week 2", SOLVED, SOLVED, SOLVED, SOLVED),
            sent("B", "week 2", SOLVED, SOLVED, SOLVED, OPEN));

        assertThat(term.sum("A", Grade::core).inWords()).isEqualTo("3 of 4");
        assertThat(imported("31-a")).containsExactly("A 50.00");
        assertThat(imported("32-a")).containsExactly("A 100.00", "B 50.00");
    }

    @Test
    @DisplayName("don't take earlier tasks from those who got further than the others")
    void uneven() throws IOException {
        var term = run(BY_TASKS, sent("A", "day", SOLVED, OPEN), sent("B", "day", SOLVED, SOLVED, SOLVED, OPEN));

        assertThat(term.points("B")).isEqualTo(3);
        assertThat(imported("31-a")).containsExactly("A 50.00", "B 100.00");
    }

    @Test
    @DisplayName("are the same for those who got further if the first run was interrupted")
    void interrupted() throws IOException {
        var further = sent("B", "day", SOLVED, SOLVED, SOLVED, OPEN);
        run(BY_TASKS, sent("A", "day", SOLVED, OPEN), Grade.without(further.origin(), "32-a", Grade.State.RUN_AGAIN, "Ctrl-C"));

        assertThat(run(BY_TASKS, sent("A", "day", SOLVED, OPEN), further).points("B")).isEqualTo(3);
    }

    @Test
    @DisplayName("leave out and name everybody with a task that couldn't be judged, but show what they have solved")
    void unjudged() throws IOException {
        run(BY_TASKS, sent("A", "day", OPEN, OPEN), sent("B", "day", SOLVED, NOT_TESTED), sent("C", "day", NOT_FOUND, NOT_FOUND));

        assertThat(imported("31-a")).containsExactly("A 0.00");
        assertThat(printed.toString(UTF_8)).containsPattern("left out .*: B; C");
        assertThat(out.resolve("totals.csv")).content(UTF_8)
            .contains("\"B\",\"2\",1,2,1,\"\",\"31-a\"", "Couldn't judge Task.t1");
        assertThat(out.resolve("feedback/feedback-C.html")).content(UTF_8).contains("this total isn't final");
    }

    @Test
    @DisplayName("decide between two hand-ins, but a zero doesn't hide one that couldn't be judged")
    void twice() throws IOException {
        run(BY_TASKS, checked(sent("A", "first", FILLED_IN_BY_US, FILLED_IN_BY_US), 5), sent("B", "first", SOLVED, NOT_TESTED),
            sent("C", "first", OPEN, OPEN));
        run(BY_TASKS, sent("A", "late", SOLVED, OPEN), sent("B", "late", SOLVED, FAILING),
            sent("C", "late", NOT_FOUND, NOT_FOUND));

        assertThat(imported("31-a")).containsExactly("A 50.00", "B 50.00");
    }

    @Test
    @DisplayName("keep the points of the checks, which count again when the lab is graded without the option")
    void backAndForth() throws IOException {
        var taker = sent("A", "day", FILLED_IN_BY_US, FILLED_IN_BY_US);
        run(BY_CHECKS, checked(taker, 5));
        run(BY_TASKS, taker, sent("B", "day", SOLVED, SOLVED));
        assertThat(imported("31-a")).containsExactly("A 0.00", "B 100.00");

        var term = run(BY_CHECKS, checked(sent("C", "late", SOLVED, OPEN), 1));

        assertThat(imported("31-a")).containsExactly("A 100.00", "C 20.00");
        assertThat(term.counted("B", "31-a").orElseThrow().grade().firstFailure()).contains("with --no-tasks");
    }

    @Test
    @DisplayName("leave no file to import from the checks if nobody could be judged")
    void staleImport() throws IOException {
        run(BY_CHECKS, checked(sent("A", "day", NOT_FOUND, NOT_FOUND), 5));
        run(BY_TASKS, sent("A", "day", NOT_FOUND, NOT_FOUND));

        assertThat(out.resolve("canvas-31-a.csv")).doesNotExist();
        assertThat(printed.toString(UTF_8)).containsPattern("left out .*: A");
    }

    @Test
    @DisplayName("are remembered by the grade book while other labs count checks, and keep what releases 10 and 11 stored")
    void sample() throws IOException {
        var row = """
            {"origin": {"folder": "/w", "file": "%s", "name": "%<s", "signed": "", "time": "", "hash": "h",
                        "sender": {"platform": "NONE", "name": "", "id": "", "late": false}},
             "lab": "31-a", "failures": [], "notes": [], "copies": {"notes": [], "fingerprints": {}}, %s}""";
        var checked = """
            "state": "CORE_GREEN", "scores": {"1": {"title": "One", "points": 5, "maxPoints": 5}}""";
        var task = """
            , "tasks": [{"id": "31-self", "step": 2, "method": "Settings.self", "state": "SOLVED", "remark": "%s"}]""";
        TextFiles.write(out.resolve("book/31-a.json"), "{\"schema\": 1, \"countsTasks\": true, \"grades\": [%s, %s, %s]}"
            .formatted(row.formatted("A", "\"state\": \"BY_TASKS\", \"scores\": {}" + task.formatted("")),
                row.formatted("B", checked + task.formatted("began as the course's answer")), row.formatted("C", checked)));

        var term = run(BY_CHECKS, checked(sent("A", "another week"), 3));

        assertThat(imported("31-a")).containsExactly("A 100.00", "B 100.00");
        assertThat(printed.toString(UTF_8)).doesNotContain("changed");
        assertThat(imported("02-a")).containsExactly("A 3.00");
        assertThat(term.sum("A", Grade::core).inWords()).isEqualTo("4 of 6");
    }

    @Test
    @DisplayName("name those who have solved homework, and then those whose mark it has changed")
    void homework() throws IOException {
        run(BY_TASKS, sent("D", "day 1", SOLVED, FILLED_IN_BY_US), sent("B", "day 1", SOLVED, OPEN));
        run(BY_TASKS, sent("D", "day 2", SOLVED, SOLVED, OPEN, OPEN), sent("B", "day 2", SOLVED, OPEN, SOLVED, OPEN));
        assertThat(printed.toString(UTF_8)).contains("D, 31-a: has since solved Task.t1", "grade for 31-a")
            .doesNotContain("changed");

        run(BY_TASKS, sent("D", "day 2", SOLVED, SOLVED), sent("B", "day 2", SOLVED, OPEN), sent("C", "day 2", OPEN, OPEN));

        assertThat(printed.toString(UTF_8)).contains("D, 31-a: from 1 of 2 to 2 of 2", "C, 31-a: from missing to 0 of 2")
            .doesNotContain("B, 31-a");
        assertThat(out.resolve("feedback/feedback-D.html")).content(UTF_8).contains("2 of 2 tasks solved");
    }

    @Test
    @DisplayName("don't call a new partner's earlier answers homework, even after the pair has split up")
    void newPartner() throws IOException {
        run(BY_TASKS, sent("A", "day 1", SOLVED, OPEN));
        run(BY_TASKS, sent("A & B", "day 2", SOLVED, OPEN, OPEN, OPEN));
        run(BY_TASKS, sent("B", "day 3", SOLVED, OPEN, OPEN, OPEN, OPEN, OPEN));

        assertThat(printed.toString(UTF_8)).contains("B, 31-a: no points for Task.t0, which A had already handed in")
            .doesNotContain("homework", "grade for");
    }

    @Test
    @DisplayName("still name a new pair's real homework, and credit it without the partner's answers")
    void newPartnerWithHomework() throws IOException {
        run(BY_TASKS, sent("A", "day 1", SOLVED, OPEN), sent("B", "day 1", FAILING, OPEN));
        run(BY_TASKS, sent("A & B", "day 2", SOLVED, SOLVED, OPEN, OPEN));

        assertThat(printed.toString(UTF_8)).containsSubsequence("A, 31-a: has since solved Task.t1",
            "B, 31-a: has since solved Task.t1", "B, 31-a: no points for Task.t0", "grade for 31-a");

        var term = run(BY_TASKS, sent("A & B", "day 2", SOLVED, SOLVED));

        assertThat(imported("31-a")).containsExactly("A 100.00", "B 50.00");
        assertThat(term.counted("B", "31-a").orElseThrow().grade().counted().get(0).remark()).isEqualTo(Marks.FROM_PARTNER);
    }

    @Test
    @DisplayName("stay as they are when an earlier lab is added, until their own lab is graded again")
    void earlierLab() throws IOException {
        var later = sent("A", "week 2", SOLVED, SOLVED, SOLVED, OPEN);
        run(BY_TASKS, later);
        run(BY_TASKS, sent("A", "week 1", SOLVED, OPEN));

        assertThat(imported("32-a")).containsExactly("A 75.00");
        assertThat(book().asStored().sum("A", Grade::core).inWords()).isEqualTo("3 of 4");
        assertThat(printed.toString(UTF_8)).contains("32-a keeps its marks").doesNotContain("changed");

        run(BY_TASKS, later);

        assertThat(printed.toString(UTF_8)).contains("A, 32-a: from 3 of 4 to 1 of 2");
    }

    @Test
    @DisplayName("show the instructor how many answers are the same as ours, if that is known, and deduct nothing")
    void sameAsOurs() throws IOException {
        var tasks = List.of(new TaskResult("31-t0", 1, "Task.t0", SOLVED, "", true),
            new TaskResult("31-t1", 1, "Task.t1", SOLVED, "", false));
        run(BY_TASKS, sent("A", "day", tasks));
        run(BY_TASKS, sent("B", "before release 12", SOLVED, OPEN));

        assertThat(imported("31-a")).contains("A 100.00");
        assertThat(out.resolve("totals.csv")).content(UTF_8).contains(",same as ours\r\n", "coincide): Task.t0.\",1\r\n")
            .containsPattern("\"B\".*,\r\n");
        assertThat(out.resolve("grades.html")).content(UTF_8).contains("<td>2<small>1 the same as ours", SameAsOurs.CAUTION);
        assertThat(out.resolve("feedback/feedback-A.html")).content(UTF_8).doesNotContain("same as ours");
    }

    private GradeBook book() throws IOException {
        return new GradeBook(out, lab -> List.of());
    }

    private Term run(boolean byTasks, Grade... grades) throws IOException {
        var book = book();
        var labs = Stream.of(grades).map(Grade::lab).toList();
        var before = book.asStored();
        book.count(labs, byTasks);
        var term = book.save(List.of(grades), false);
        var files = SmallClass.writePages(term, out);
        var terminal = Terminal.into(new PrintStream(printed, true, UTF_8));
        var report = new MarksReport(term, List.of(grades), terminal);
        new Imports(term, HandEntered.in(out), false, terminal).writeTo(files, labs, report.tellChanges(before), false);
        report.tellOtherLabs(lab -> "grade for " + lab);
        return term;
    }

    private Stream<String> imported(String lab) throws IOException {
        return Files.readAllLines(out.resolve("canvas-" + lab + ".csv")).stream().skip(2)
            .map(line -> line.replace("\"", "").replaceAll(",.*,", " "));
    }

    /** Each lab has two tasks, so their number decides the lab. Without any, it is a lab of the large broker. */
    private static Grade sent(String name, String folder, TaskResult.State... states) {
        var tasks = IntStream.range(0, states.length)
            .mapToObj(i -> new TaskResult(31 + i / 2 + "-t" + i, 1, "Task.t" + i, states[i], "a reason")).toList();
        return sent(name, folder, tasks);
    }

    private static Grade sent(String name, String folder, List<TaskResult> tasks) {
        return new Grade(new Grade.Origin(folder, name + ".zip", Sender.NONE, name, name, "", folder),
            tasks.isEmpty() ? "02-a" : LABS.get(tasks.size() / 2 - 1), Grade.State.BY_TASKS, Map.of(), List.of(), List.of(),
            List.of(), Grade.Copies.NONE, tasks, List.of(), null);
    }

    private static Grade checked(Grade grade, int points) {
        return grade.withChecksOf(new Grade(grade.origin(), grade.lab(), Grade.State.INCOMPLETE,
            Map.of(1, new Grade.Score("One", points, 5)), List.of(), List.of(), List.of(), Grade.Copies.NONE));
    }
}
