package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.tasks.Mishap;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The record that Git carries to another computer")
@Tag("long")
class TwoComputersTest {
    private SmallCourse course;
    private LearnerContext context;
    private Piece task;
    private Path record;
    private Path topics;

    @BeforeEach
    void answerLastTaskOfFirstLab(@TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        context = LearnerContext.at(course.repository(), Terminal.into(System.out));
        start("validate");
        task = context.course().ownBroker().pieces().named(31, "validate");
        record = course.ownBroker().sources().resolve(ProjectRecord.PATH);
        topics = course.ownBroker().sources().resolve(task.path());
        Files.writeString(topics, Files.readString(topics).replace(String.join("\n", task.task().stub()), "return null;"));
    }

    @Test
    @DisplayName("has the passed tasks, the finished labs and the exam, and repeating them there doesn't change it")
    void earned() throws Exception {
        quickTests(Verdict.Kind.PASSED);
        context.course().ownBrokerLabs().forEach(lab -> course.finish(lab.lab()));
        ProgressUpdate.examinationPassed(context, true);
        var screen = course.firstScreen();
        var pushed = Files.readString(record);

        changeComputer();
        assertThat(course.firstScreen()).isEqualTo(screen).contains("8 of 8", "done; to repeat it");

        Passed.of(context).noteGreen(Stop.of(task)::equals);
        quickTests(Verdict.Kind.PASSED);
        ProgressUpdate.examinationPassed(context, true);
        assertThat(record).usingCharset(UTF_8).hasContent(pushed);

        Files.writeString(topics, Files.readString(topics).replace("return null;", "return Errors.NONE;"));
        changeComputer();
        assertThat(Passed.of(context).pending()).containsExactly(task);
    }

    @Test
    @DisplayName("keeps the passes of both sides of a conflict, and the later step")
    void conflict() throws Exception {
        Files.writeString(record, """
            release: 11
            pace: tasks
            <<<<<<< HEAD
            step: "31.3"
            31-validate: stub, passed %s
            ||||||| base
            step: "32.1"
            =======
            step: "31.2"
            31-validate: answer, passed other
            lab-31: done
            >>>>>>> origin/main
            """.formatted(Passed.of(context).project().checksum(task)));

        assertThat(start()).contains("your answers: 1", "Lab 32, step 1");
        assertThat(record).content(UTF_8).contains("31-validate: stub, passed", "lab-31: done").doesNotContain("=======");
    }

    @Test
    @DisplayName("lets an answer of release 10 go on, but calls it passed only while today's tests pass")
    void olderVerdicts() throws Exception {
        course.write(".lab/progress.json", """
            {"tasks": {"31-validate": {"given": "STUB", "untestedStep": 3, "passed": "%x"}}}"""
            .formatted(Arrays.hashCode(Files.readAllBytes(topics))));
        TaskRoute.followProject(context);
        assertThat(Passed.of(context).pending()).isEmpty();
        start("32");
        assertThat(record).content(UTF_8).contains("31-validate: stub, green");

        quickTests(Verdict.Kind.PASSED);
        assertThat(record).content(UTF_8).contains("31-validate: stub, passed");

        quickTests(Verdict.Kind.FAILED);
        assertThat(record).content(UTF_8).contains("31-validate: stub, green");
    }

    @Test
    @DisplayName("knows of an answer that was set aside, so ours doesn't take its place unasked")
    void setAside() throws Exception {
        start("31", "1");
        changeComputer();
        start("31", "2");

        assertThatThrownBy(() -> start("32")).hasMessageContainingAll("Topics.validate", "set aside", "start 32 --ours");
        assertThat(start("31", "3")).contains("set aside", "write   Topics.validate");
    }

    @Test
    @DisplayName("takes a running watch to its lab, once a conflict is resolved")
    void watched() throws Exception {
        var watched = new WatchedProject(context, context.lab("31"), null);
        start("32");
        var resolved = Files.readString(topics);

        Files.writeString(topics, "<<<<<<< HEAD\n" + resolved);
        assertThat(watched.look()).map(Mishap::kind).contains(Mishap.Kind.CONFLICT);

        Files.writeString(topics, resolved);
        assertThat(watched.look()).isEmpty();
        assertThat(watched.assignment().stop().lab()).isEqualTo(32);
    }

    private void changeComputer() throws IOException {
        Folders.delete(course.repository().learner());
        TaskRoute.followProject(context);
    }

    private void quickTests(Verdict.Kind kind) {
        var tests = List.of(new Verdict.Test("a test", kind, List.of(), null));
        Passed.of(context).note(new RulesReport(Optional.empty(), List.of(new Verdict(task, task.id(), tests))));
    }

    private String start(String... arguments) throws Exception {
        return course.say(new StartCommand(), arguments);
    }
}
