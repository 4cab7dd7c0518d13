package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import minibroker.runtime.TodoError;
import picocli.CommandLine;

/** A repository with one lab in it: 02, with three steps, of which the third is a stretch. */
final class SmallCourse {
    static final String FILE = "minibroker/segment/Segment.java";

    private static final String YAML = """
        lab: "02"
        name: segments
        title: Segments
        packageName: minibroker.segment
        learn: a file that only grows
        moment: a stock tool reads your file
        steps:
          - {number: 1, title: Append, kind: core, minutes: 10, file: Segment.java, member: append, hints: [
              {level: question, text: "Where does it end?"}, {level: idea, text: Ask the size.}, {level: code, text: return size;}]}
          - {number: 2, title: Read, kind: core, minutes: 20, file: Segment.java, member: read, hints: [
              {level: idea, text: Walk.}]}
          - {number: 3, title: Shrink, kind: stretch, minutes: 20, file: Segment.java}
        """;

    private static final String FINISHED = """
        package minibroker.segment;

        /** A segment. */
        final class Segment {
            int size;

            /** Appends. */
            void append(int bytes) {
                if (bytes < 0) {
                    throw new IllegalArgumentException();
                }
                // lesson::step1[todo="where does it end?"]
                size += bytes;
                grow();
                // end::step1
            }

            /** Reads. */
            int read(int position) {
                // lesson::step2[todo="walk"]
                var left = size - position;
                return left;
                // end::step2
            }

            // lesson-member::step1[]
            private void grow() {
                size++;
            }
            // end::step1
        }
        """;

    private final Repository repository;

    /** Another lab, with the same steps. */
    void addLab(String lab, String name) throws IOException {
        write("labs/" + lab + "-" + name + "/lab.yaml", YAML.replace("\"02\"", "\"" + lab + "\"").replace("name: segments", "name: " + name));
    }

    SmallCourse(Path root) throws IOException {
        repository = new Repository(root);
        write("labs/02-segments/lab.yaml", YAML);
        write("solutions/02-segments/src/main/java/" + FILE, FINISHED);
        listJars();
        write("solutions/06-fetch/src/main/java/minibroker/fetch/Fetch.java", "package minibroker.fetch; class Fetch {}");
        write("labs/02-segments/src/main/java/" + FILE, lab().starters().texts().get(FILE));
    }

    Repository repository() {
        return repository;
    }

    Progress progress() {
        return Progress.of(repository);
    }

    OwnBrokerProject ownBroker() {
        return Course.of(repository).ownBroker();
    }

    LayerLab lab() {
        return desk("", System.out).course().lab("02").layerFor("test");
    }

    Path file() {
        return repository.root().resolve("labs/02-segments/src/main/java").resolve(FILE);
    }

    String text() throws IOException {
        return Files.readString(file());
    }

    /** The learner writes. */
    void replace(String text, String with) throws IOException {
        if (!text().contains(text)) {
            throw new IllegalArgumentException("no '" + text + "' in " + text());
        }
        Files.writeString(file(), text().replace(text, with));
    }

    Path write(String path, String text) throws IOException {
        var file = repository.root().resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    /** The learner has finished lab 02. */
    void finish() {
        finish("02");
    }

    void finish(String lab) {
        var file = desk("", System.out).course().lab(lab).file();
        new Milestones(progress()).checked(file, file.steps().stream().collect(Collectors.toMap(step -> step.number(), step -> true)));
        new Milestones(progress()).momentChecked(file, true);
    }

    /** What {@code lab} alone prints. */
    String firstScreen() {
        var out = new ByteArrayOutputStream();
        CourseOverview.showBriefly(desk("", new PrintStream(out, true, StandardCharsets.UTF_8)));
        return out.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    /** What {@code lab --all} prints. */
    String overview() {
        var out = new ByteArrayOutputStream();
        CourseOverview.show(LearnerContext.at(repository, Terminal.into(new PrintStream(out, true, StandardCharsets.UTF_8))));
        return out.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    /** The list of jars that a build writes: here it has only the classes of layer 00, which contain {@code todo}. */
    private void listJars() throws IOException {
        var layer = repository.listOfJars().resolveSibling("libs/layer-00");
        var todo = "minibroker/runtime/TodoError.class";
        Files.createDirectories(layer.resolve(todo).getParent());
        try (var bytes = TodoError.class.getResourceAsStream("/" + todo)) {
            Files.copy(bytes, layer.resolve(todo));
        }
        Files.writeString(repository.listOfJars(), "libs/layer-00");
        new JarOutputStream(Files.newOutputStream(repository.testkitJar()), new Manifest()).close();
    }

    /** What a command prints when a person sits there who types {@code answers}, a line each. */
    String asked(String answers, LearnerCommand command, String... words) throws Exception {
        return run(print -> desk(answers, print), command, words);
    }

    /** What a command prints in a script: nobody can be asked. */
    String say(LearnerCommand command, String... words) throws Exception {
        return run(print -> LearnerContext.at(repository, Terminal.into(print)), command, words);
    }

    private static String run(Function<PrintStream, LearnerContext> desk, LearnerCommand command, String... words) throws Exception {
        new CommandLine(command).parseArgs(words);
        var out = new ByteArrayOutputStream();
        var context = desk.apply(new PrintStream(out, true, StandardCharsets.UTF_8));
        TaskRoute.followProject(context);
        command.at(context);
        return out.toString(StandardCharsets.UTF_8).replace(System.lineSeparator(), "\n");
    }

    private LearnerContext desk(String answers, PrintStream out) {
        var in = new ByteArrayInputStream(answers.getBytes(StandardCharsets.UTF_8));
        return LearnerContext.at(repository, Terminal.of(out, in));
    }
}
