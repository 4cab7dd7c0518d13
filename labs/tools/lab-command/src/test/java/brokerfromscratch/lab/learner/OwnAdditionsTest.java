package brokerfromscratch.lab.learner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskNames;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A reader who has added to our code")
@Tag("long")
class OwnAdditionsTest {
    private static final String HELPER = "    private static int first(RecordBatch batch) {\n        return 0;\n    }\n";

    private SmallCourse course;
    private LearnerContext context;
    private Piece storeBatch;

    /** The project is at step 33.4, and its answer to {@code storeBatch} has a variable named {@code first}. */
    @BeforeEach
    void fillProject(@TempDir Path root) throws Exception {
        course = OwnBrokerTest.course(root);
        context = LearnerContext.at(course.repository(), Terminal.into(System.out));
        storeBatch = task(32, "store-batch");
        Folders.fill(course.ownBroker().sources(), course.ownBroker().pieces().programAfter(33, 4));
        edit("Partition", "return batch.baseOffset();\n    }", "var first = batch.baseOffset();\n        return first;\n    }");
        writeRecordOfRelease26("32-store-batch: stub");
    }

    @Test
    @DisplayName("loses a pass only by changing a helper that the answer can reach")
    void helpers() throws IOException {
        var alone = project().checksum(storeBatch);
        addTo("Sequences", HELPER);
        addTo("Topics", "    static int first;\n");
        addTo("Partition", HELPER);
        assertThat(project().checksum(storeBatch)).isEqualTo(alone);

        edit("Partition", "return first;", "return first + first(batch) + Topics.first;");
        var withHelpers = project().checksum(storeBatch);
        edit("Topics", "static int first;", "static int first = 1;");
        var withOtherField = project().checksum(storeBatch);
        edit("Partition", "        return 0;\n", "        return 1;\n");
        assertThat(List.of(withHelpers, withOtherField, project().checksum(storeBatch))).doesNotHaveDuplicates();
    }

    @Test
    @DisplayName("keeps a pass of release 26, whose checksum included such a namesake")
    void earlierPass() throws IOException {
        addTo("Sequences", HELPER);
        writeRecordOfRelease26("32-store-batch: stub, passed " + project().checksumByWords(storeBatch));
        assertThat(Passed.of(context).hasPassed(storeBatch)).isFalse();

        TaskRoute.followProject(context);

        assertThat(Passed.of(context).hasPassed(storeBatch)).isTrue();
    }

    @Test
    @DisplayName("isn't sent back to given code that has become a task, and can open it later")
    void formerlyGiven() throws Exception {
        edit("Frames", "return frame;", "System.out.println(length);\n        return frame;");
        TaskRoute.followProject(context);

        assertThat(Passed.of(context).pending()).containsExactly(storeBatch);
        assertThat(TaskRoute.current(context).orElseThrow().tally(context.lab("31"))).endsWith("of 2 tasks");

        course.say(new StartCommand(), "--stub", "ReadRequests.fetch");
        assertThat(Passed.of(context).pending()).containsExactly(storeBatch, task(33, "fetch-waits"));
    }

    @Test
    @DisplayName("gets a task although they have added a line to the method that it replaces, and is shown that line")
    void replacedMethod() throws Exception {
        course.say(new StartCommand(), "33", "3");
        edit("ReadRequests", "return readAll(asked);", "System.out.println(asked);\n        return readAll(asked);");

        assertThat(course.say(new StartCommand(), "33", "4")).contains("System.out.println(asked);", "A copy");
        assertThat(Passed.of(context).pending()).contains(task(33, "fetch-waits"));
    }

    @Test
    @DisplayName("can name each task in a command, even if a lab has its method's name")
    void names() {
        assertThat(project().tasks()).allSatisfy(task ->
            assertThat(TaskNames.inPlaceOfLab(task.task().typed(), context.course())).map(Piece::id).contains(task.id()));
    }

    @Test
    @DisplayName("keeps their own comments directly above a task that they reset, and has only one doc comment there")
    void comments() throws Exception {
        var ours = storeBatch.added().stream().filter(line -> line.contains("/**")).findFirst().orElseThrow();
        edit("Partition", ours, "    // a note\n    /// Stores *my* batch.");

        course.say(new ResetCommand(), "storeBatch");

        assertThat(file("Partition")).content(UTF_8)
            .contains("    }\n\n    // a note\n    /// Stores *my* batch.\n    private long storeBatch(").doesNotContain(ours);
    }

    @Test
    @DisplayName("isn't told that a helper was replaced if it comes back with its answer")
    void goingBack() throws Exception {
        addTo("Partition", HELPER);
        edit("Partition", "return first;", "return first + first(batch);");

        assertThat(course.say(new StartCommand(), "31", "3")).contains("saved   Partition.storeBatch").doesNotContain("replaced");

        course.say(new StartCommand(), "32", "1");
        assertThat(file("Partition")).content(UTF_8).contains(HELPER);
    }

    @Test
    @DisplayName("runs a copy with our answers, in which each of their lines has its own number")
    void filledCopy() throws Exception {
        course.say(new ResetCommand(), "storeBatch");
        var theirs = project().files().get(storeBatch.path()).lines().toList();

        var copy = project().with(project().withOursOnSameLines(List.of(storeBatch)), ProjectRecord.NONE);

        assertThat(copy.state(storeBatch)).isEqualTo(TaskState.OURS);
        assertThat(copy.files().get(storeBatch.path()).lines()).hasSameSizeAs(theirs);
        assertThat(project().state(storeBatch)).isEqualTo(TaskState.OPEN);
    }

    private void writeRecordOfRelease26(String taskLine) throws IOException {
        Files.writeString(course.ownBroker().sources().resolve(ProjectRecord.PATH),
            "release: 26\npace: tasks\nstep: \"33.4\"\n" + taskLine + "\n");
    }

    private ReaderProject project() {
        return context.course().ownBroker().read();
    }

    private Piece task(int lab, String name) {
        return context.course().ownBroker().pieces().named(lab, name);
    }

    private Path file(String type) {
        return course.ownBroker().sources().resolve("ownbroker/" + type + ".java");
    }

    private void addTo(String type, String member) throws IOException {
        edit(type, "\n}\n", "\n\n" + member + "}\n");
    }

    private void edit(String type, String old, String fresh) throws IOException {
        var text = Files.readString(file(type));
        assertThat(text).containsOnlyOnce(old);
        Files.writeString(file(type), text.replace(old, fresh));
    }
}
