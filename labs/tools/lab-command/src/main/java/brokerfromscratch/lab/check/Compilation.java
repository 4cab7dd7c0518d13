package brokerfromscratch.lab.check;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.SourceInMemory;
import brokerfromscratch.lab.marks.SourceLimits;
import brokerfromscratch.lab.pieces.StrayMember;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.lang.model.element.Element;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/**
 * Compiles Java sources, and copies manifests and resources. In the same process, the second compilation takes a tenth of the
 * first. Old class files are deleted before. A source beyond the {@link SourceLimits} gets a compile error.
 */
public final class Compilation implements AutoCloseable {
    private static final List<String> OPTIONS = List.of("--release", String.valueOf(Jdk.RELEASE), "-proc:none", "-implicit:none",
        "-g", "-parameters", "-nowarn", "-encoding", "UTF-8");

    private final JavaCompiler compiler;
    private final StandardJavaFileManager files;

    public Compilation() {
        compiler = Jdk.compiler();
        files = compiler.getStandardFileManager(null, Locale.ROOT, StandardCharsets.UTF_8);
    }

    /** Closes the jars of the class path. Windows can neither delete nor replace them before. */
    @Override
    public void close() {
        try {
            files.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Examines the declarations in the sources, and may return a problem. */
    interface DeclarationCheck {
        Optional<Problem> at(JavacTask task, Iterable<? extends Element> declared);
    }

    /** @param problem empty if everything is compiled */
    record Outcome(Optional<Problem> problem, List<Diagnostic<? extends JavaFileObject>> errors) {}

    /** Returns the errors; an empty list if everything is compiled. */
    public List<Diagnostic<? extends JavaFileObject>> compile(List<Path> sourceRoots, List<Path> classPath, Path output) {
        return compile(sourceRoots, Map.of(), classPath, output);
    }

    /** @param staticFields receives each static field whose value can change */
    public List<Diagnostic<? extends JavaFileObject>> compile(Path sourceRoot, List<Path> classPath, Path output,
            List<UnrepeatableCode.Place> staticFields) {
        return compile(List.of(sourceRoot), Map.of(), classPath, output, (task, elements) -> {
            UnrepeatableCode.in(task, elements).stream().filter(UnrepeatableCode.Place::isStaticField).forEach(staticFields::add);
            return Optional.empty();
        }).errors();
    }

    /** @param texts are compiled instead of the files with these names, which need not exist */
    public List<Diagnostic<? extends JavaFileObject>> compile(List<Path> sourceRoots, Map<Path, String> texts,
            List<Path> classPath, Path output) {
        return compile(sourceRoots, texts, classPath, output, (task, elements) -> Optional.empty()).errors();
    }

    /**
     * @param declared examines the declarations before errors in method bodies are reported, because a changed declaration can
     *                 cause errors in other places
     */
    Outcome compile(List<Path> sourceRoots, Map<Path, String> texts, List<Path> classPath, Path output,
            DeclarationCheck declared) {
        try {
            Folders.empty(output);
            for (var root : sourceRoots.stream().filter(root -> root.endsWith("src/main/java")).toList()) {
                Folders.copy(root.resolveSibling("resources"), output);
            }
            var sources = new ArrayList<JavaFileObject>();
            for (var text : texts.entrySet()) {
                if (isManifest(text.getKey())) {
                    Files.writeString(copyOf(text.getKey(), output), text.getValue());
                } else {
                    sources.add(new SourceInMemory(text.getKey(), text.getValue()));
                }
            }
            var others = sourceRoots.stream().flatMap(root -> MarkedLayer.sourceFiles(root).stream())
                .collect(Collectors.toCollection(ArrayList::new));
            others.removeAll(texts.keySet());
            var tooLarge = SourceLimits.ofSize(others, texts);
            if (tooLarge.isPresent()) {
                return refused(tooLarge.get());
            }
            for (var manifest : others.stream().filter(Compilation::isManifest).toList()) {
                Files.copy(manifest, copyOf(manifest, output), StandardCopyOption.REPLACE_EXISTING);
            }
            others.removeIf(Compilation::isManifest);
            files.getJavaFileObjectsFromPaths(others).forEach(sources::add);
            if (sources.isEmpty()) {
                return new Outcome(Optional.empty(), List.of());
            }
            files.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
            files.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            // Otherwise javac searches the class path for plugins, with a loader that keeps its jars open after an error.
            files.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
            files.setLocationFromPaths(StandardLocation.CLASS_OUTPUT, List.of(output));
            var problems = new DiagnosticCollector<JavaFileObject>();
            var task = (JavacTask) compiler.getTask(Writer.nullWriter(), files, problems, OPTIONS, null, sources);
            var outcome = new AtomicReference<Outcome>();
            return SourceLimits.parse(task, () -> outcome.set(compileParsed(task, problems, declared)))
                .map(Compilation::refused).orElseGet(outcome::get);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Outcome compileParsed(JavacTask task, DiagnosticCollector<JavaFileObject> problems,
            DeclarationCheck declared) throws IOException {
        if (errors(problems).isEmpty()) {
            var elements = task.analyze();
            var problem = declared.at(task, elements);
            if (problem.isPresent()) {
                return new Outcome(problem, List.of());
            }
        }
        if (errors(problems).isEmpty()) {
            task.generate();
        }
        return new Outcome(Optional.empty(), errors(problems));
    }

    private static Outcome refused(SourceLimits.Excess excess) {
        return new Outcome(Optional.empty(), List.of(new Refusal(excess)));
    }

    private static List<Diagnostic<? extends JavaFileObject>> errors(DiagnosticCollector<JavaFileObject> problems) {
        return StrayMember.errorsAmong(problems.getDiagnostics());
    }

    private static boolean isManifest(Path file) {
        return file.toString().endsWith(".yaml");
    }

    /** Manifests are resources of their package, which has a simple name. */
    private static Path copyOf(Path manifest, Path output) throws IOException {
        return Files.createDirectories(output.resolve(manifest.getParent().getFileName())).resolve(manifest.getFileName());
    }
}
