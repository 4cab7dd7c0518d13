package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.Task;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.tasks.TaskRoute;
import brokerfromscratch.brokers.machine.Checkout;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import picocli.CommandLine;

/** A learner's clone, whose other folders are links to the built repository. Its commands run in this process. */
final class Computer implements AutoCloseable {
    static final Pieces OURS = Pieces.read(Checkout.root().resolve("solutions/31-38-own-broker"));

    private static final List<String> LINKED = List.of("labs/tools", "labs/02-segments", "labs/31-38-own-broker/steps",
        "labs/31-38-own-broker/src/test", "solutions", "mini-broker", "book", "target/lab/quick-tests");

    private final Path root;
    private final Course course;

    Computer(Path root) throws IOException {
        this.root = root;
        course = Course.of(new Repository(root));
        Folders.fill(sources(), OwnBrokerSource.EMPTY.files());
        for (var part : LINKED) {
            Files.createDirectories(root.resolve(part).getParent());
            Files.createSymbolicLink(root.resolve(part), Files.createDirectories(Checkout.root().resolve(part)));
        }
    }

    Path root() {
        return root;
    }

    Path sources() {
        return course.ownBroker().sources();
    }

    ReaderProject project() {
        return course.ownBroker().read();
    }

    LearnerContext context() {
        return context(System.out);
    }

    private LearnerContext context(PrintStream out) {
        var repository = new Repository(root);
        return new LearnerContext(repository, course, Progress.of(repository), Terminal.into(out));
    }

    /** Runs a command such as {@code start 33}. Returns what it prints, or its refusal after {@code lab: }. */
    String lab(String typed) throws Exception {
        var words = typed.split(" ");
        var command = Map.of("start", new StartCommand(), "reset", new ResetCommand(), "import", new ImportCommand(),
            "hint", new HintCommand()).get(words[0]);
        new CommandLine(command).parseArgs(Arrays.copyOfRange(words, 1, words.length));
        var out = new ByteArrayOutputStream();
        var context = context(new PrintStream(out, true, StandardCharsets.UTF_8));
        TaskRoute.followProject(context);
        try {
            command.at(context);
            return out.toString(StandardCharsets.UTF_8);
        } catch (LabException e) {
            return "lab: " + e.getMessage();
        }
    }

    String text(String path) {
        return project().files().get(path);
    }

    /** Replaces the first match. Returns false if there is none. */
    boolean edit(String path, String regex, String replacement) throws IOException {
        var text = project().files().getOrDefault(path, "");
        var changed = text.replaceFirst(regex, replacement);
        if (!changed.equals(text)) {
            Files.writeString(sources().resolve(path), changed);
        }
        return !changed.equals(text);
    }

    /** Writes statements in place of a task's stub. */
    void answer(Piece task, String code) throws IOException {
        edit(task.path(), "throw new UnsupportedOperationException\\(\"" + Task.YOUR_TURN + task.task().method() + "\"\\);",
            Matcher.quoteReplacement(code));
    }

    /** Does what Git does: it brings the sources, but no progress. */
    void pull(Computer other) throws IOException {
        Folders.copy(other.sources(), Folders.empty(sources()));
    }

    @Override
    public void close() throws IOException {
        for (var part : LINKED) {
            Files.delete(root.resolve(part));       // otherwise JUnit warns about each link
        }
    }
}
