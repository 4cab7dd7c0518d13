package brokerfromscratch.lab.check;

import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How the checks of the failure tests run. They need the learner's {@code Monitor1} beside the one that we shipped, so the
 * job's finished files are compiled, too, as {@code ShippedMonitor1} and so on. The testkit's package {@code trial} judges.
 *
 * @param given files and folders to compile with the learner's sources. Of two files with one name, the later is taken
 * @param jars  Spring, in that edition
 */
public record ExerciseRun(List<String> given, List<String> jars) implements Judge {
    /** One check starts about twenty brokers. */
    private static final int USUAL_LIMITS = 12;

    @Override
    public long limitMs(long usualMs) {
        return USUAL_LIMITS * usualMs;
    }

    @Override
    public List<Path> files() {
        return given.stream().map(Path::of).toList();
    }

    @Override
    public List<Path> libraries() {
        return jars.stream().map(Path::of).toList();
    }

    @Override
    public Optional<Problem> compile(CheckSession session, RunnerRequest request, LearnerClasses classes) {
        var sources = Path.of(request.sources());
        var shipped = Path.of(request.finished());
        var ours = new LinkedHashMap<Path, Path>();
        files().stream().flatMap(ExerciseRun::javaFiles).forEach(file -> ours.put(file.getFileName(), file));
        var theirs = javaFiles(sources).filter(file -> !ours.containsKey(file.getFileName())).toList();
        var problem = session.compileExercise(Stream.concat(theirs.stream(), ours.values().stream()).toList(), renamed(shipped),
            request, classes);
        if (problem.isEmpty()) {
            listChanged(theirs, sources, shipped, classes.folder());
        }
        return problem;
    }

    private static Map<Path, String> renamed(Path shipped) {
        var texts = new HashMap<Path, String>();
        javaFiles(shipped).filter(file -> !file.toString().endsWith("Test.java")).forEach(file -> {
            var name = file.getFileName().toString().replace(".java", "");
            texts.put(file.resolveSibling("Shipped" + name + ".java"), text(file).replace(name, "Shipped" + name));
        });
        return texts;
    }

    /** The checks look for tests only in these classes, and judge a monitor only once it's among them. */
    private static void listChanged(List<Path> files, Path sources, Path shipped, Path output) {
        var changed = files.stream().map(file -> MarkedLayer.name(sources, file))
            .filter(name -> !Files.exists(shipped.resolve(name))
                || !text(shipped.resolve(name)).equals(text(sources.resolve(name))))
            .map(name -> name.replace(".java", "").replace('/', '.')).toList();
        try {
            Files.write(output.resolve("changed-classes.txt"), changed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> javaFiles(Path root) {
        return MarkedLayer.sourceFiles(root).stream().filter(file -> file.toString().endsWith(".java"));
    }

    private static String text(Path file) {
        return String.join("\n", OpenTodo.linesOf(file));
    }

    @Override
    public void announce(LearnerClasses classes, LabClassPath classPath) {
        // the class loader of the checks has the learner's classes
    }

    @Override
    public List<Integer> inOrder(Stream<Integer> steps) {
        return steps.toList();
    }

    @Override
    public List<CheckPlan.CheckClass> parts(CheckPlan.CheckClass checks) {
        return checks.parts();
    }

    @Override
    public List<CheckResult> run(ClassRun part, Set<Integer> red, List<UnrepeatableCode.Place> unrepeatable) {
        part.inProgress().blameBusyComputer(false);
        return part.once(red);
    }

    @Override
    public boolean untilRed() {
        return false;
    }

    @Override
    public void ended(CheckResult check, LabReport soFar, JobListener listener) {
        // the complete report follows within seconds
    }
}
