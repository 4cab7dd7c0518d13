package brokerfromscratch.lab.publish;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.course.LayerLab;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.marks.MarkedLayer;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Plays one of the book's scripts with the learner's code. A script fails unless each of its sentences is true, and each method
 * of the learner notes that it was called. So a recording is never one of the finished code alone.
 */
final class ScriptRecorder {
    private static final String BOOK = "book/src/main/java/brokerfromscratch/book";
    private static final String MAIN = "brokerfromscratch.book.scripts.ForReadme";
    private static final int LIMIT_SECONDS = 120;
    private static final Map<String, String> SCRIPTS = Map.ofEntries(Map.entry("01", "torn-write"), Map.entry("02", "torn-write"),
        Map.entry("06", "waiting-fetch"),
        Map.entry("07", "late-member"), Map.entry("08", "three-rebalances:1"), Map.entry("11", "crashed-swap"),
        Map.entry("13", "high-watermark"), Map.entry("14", "lost-reading"), Map.entry("15", "slow-leader"),
        Map.entry("17", "two-candidates"), Map.entry("18", "committed-and-safe"), Map.entry("20", "lost-response"),
        Map.entry("21", "zombie"), Map.entry("22", "stable-offset"), Map.entry("23", "late-reading"),
        Map.entry("29", "lost-site"), Map.entry("30", "three-rebalances:0"), Map.entry("39", "shared-jobs"));

    private final Repository repository;
    private final Terminal terminal;
    private final Path work;
    private List<Path> withScripts;                        // null until they are compiled

    /** @param methods those of the learner that were called, as {@code Class.method}; none for a whole program of theirs */
    record Picture(String title, String svg, List<String> methods) {}

    ScriptRecorder(Repository repository, Terminal terminal, Path work) {
        this.repository = repository;
        this.terminal = terminal;
        this.work = work;
    }

    /** @param isLearners true for a step that has passed with the learner's code. The finished code completes the others */
    Optional<Picture> of(LayerLab lab, Path sources, IntPredicate isLearners) throws IOException, InterruptedException {
        if (!SCRIPTS.containsKey(lab.lab()) || !Files.isDirectory(repository.root().resolve(BOOK))) {
            return Optional.empty();
        }
        var code = LearnerCode.ofCopy(lab, sources, isLearners, work.resolve("classes"));
        if (!code.hasAny()) {
            return Optional.empty();
        }
        var completed = code.writeTo(work.resolve("sources"));
        for (var file : MarkedLayer.sourceFiles(completed)) {
            Files.writeString(file, notingCalls(file, code.names()));
        }
        try {
            return Optional.of(play(SCRIPTS.get(lab.lab()), completed));
        } catch (LabException e) {
            terminal.say("  No recording, because %s", e.getMessage());
            return Optional.empty();
        }
    }

    private Picture play(String script, Path sources) throws IOException, InterruptedException {
        if (withScripts == null) {
            var folders = Stream.of("scripts", "scenes").map(repository.root().resolve(BOOK)::resolve).toList();
            withScripts = Layers.compile(repository, folders, work.resolve("scripts"));
        }
        var classPath = new ArrayList<>(withScripts);
        classPath.add(0, Layers.compile(repository, List.of(sources), work.resolve("classes")).get(0));
        var out = Folders.empty(work.resolve("out"));
        var command = ChildProcess.java(ChildProcess.joined(classPath), List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=off"),
            MAIN, List.of(script, out.toString()));
        if (ChildProcess.run(command, LIMIT_SECONDS, "it did not finish in time") != 0) {
            throw new LabException("your code doesn't do what the book's script says:%n%s".formatted(
                Files.readString(out.resolve("output.txt")).lines().dropWhile(line -> !line.startsWith("Exception in")).limit(3)
                    .map("    "::concat).collect(Collectors.joining(System.lineSeparator()))));
        }
        var lines = Files.readAllLines(out.resolve("called.txt"));
        if (lines.size() == 1) {
            throw new LabException("the book's script doesn't call any methods from the steps you've finished");
        }
        return new Picture(lines.get(0), Files.readString(out.resolve("recording.svg")), lines.subList(1, lines.size()));
    }

    /**
     * Returns a source in which each method of the learner begins by setting a system property.
     *
     * @param names complete classes, and single methods as {@code Class.method}
     */
    static String notingCalls(Path file, List<String> names) throws IOException {
        var type = file.getFileName().toString().replace(".java", "");
        var byPosition = new TreeMap<Long, String>();
        var compiler = Jdk.compiler();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var task = (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(file));
            var unit = task.parse().iterator().next();
            new TreeScanner<Void, Void>() {
                @Override
                public Void visitMethod(MethodTree method, Void nothing) {
                    var name = type + "." + method.getName();
                    var isConstructor = method.getReturnType() == null;
                    if (method.getBody() != null && !isConstructor && (names.contains(type) || names.contains(name))) {
                        byPosition.put(Trees.instance(task).getSourcePositions().getStartPosition(unit, method.getBody()), name);
                    }
                    return null;
                }
            }.scan(unit, null);
        }
        var text = new StringBuilder(Files.readString(file));
        byPosition.descendingMap().forEach((brace, name) ->
            text.insert(brace.intValue() + 1, "System.setProperty(\"called.%s\", \"\");".formatted(name)));
        return text.toString();
    }
}
