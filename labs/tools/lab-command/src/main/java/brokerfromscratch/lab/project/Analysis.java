package brokerfromscratch.lab.project;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.marks.SourceInMemory;
import brokerfromscratch.lab.pieces.StrayMember;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;

/** Lets javac check programs in memory. It writes no class files, and runs none of the code. */
public final class Analysis implements AutoCloseable {
    /** @param place the line that doesn't compile */
    public record CompileError(Place place, String message) {}

    /** @param units by path. Their names are resolved, even if there is an error in a method */
    record Outcome(Map<String, CompilationUnitTree> units, Trees trees, Optional<CompileError> firstError) {}

    private static final List<String> OPTIONS = List.of("--release", String.valueOf(Jdk.RELEASE), "-proc:none", "-nowarn");

    private final StandardJavaFileManager manager;

    /** @param classPath the jars that a small broker may use */
    public Analysis(List<Path> classPath) throws IOException {
        manager = Jdk.compiler().getStandardFileManager(null, Locale.ROOT, null);
        manager.setLocationFromPaths(StandardLocation.CLASS_PATH, classPath);
        manager.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
        manager.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
    }

    /** Returns the jars from which these classes were loaded. */
    public static List<Path> jarsOf(Class<?>... classes) {
        return Stream.of(classes).map(type -> type.getProtectionDomain().getCodeSource().getLocation().toString()).distinct()
            .map(location -> Path.of(URI.create(location))).toList();
    }

    public Optional<CompileError> firstError(Map<String, String> program) {
        return program.isEmpty() ? Optional.empty() : of(program).firstError();
    }

    Outcome of(Map<String, String> program) {
        var paths = List.copyOf(program.keySet());
        var sources = new ArrayList<JavaFileObject>();
        paths.forEach(path -> sources.add(new SourceInMemory(path, program.get(path))));
        var problems = new DiagnosticCollector<JavaFileObject>();
        var task = (JavacTask) Jdk.compiler()
            .getTask(null, manager, problems, OPTIONS, null, sources);
        var units = new LinkedHashMap<String, CompilationUnitTree>();
        try {
            task.parse().forEach(unit -> units.put(paths.get(units.size()), unit));
            task.analyze();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var error = StrayMember.errorsAmong(problems.getDiagnostics()).stream().findFirst();
        return new Outcome(units, Trees.instance(task), error.map(found -> {
            var path = paths.get(Math.max(0, sources.indexOf(found.getSource())));
            return new CompileError(Place.of(path, program.get(path), (int) found.getLineNumber()),
                found.getMessage(Locale.ROOT));
        }));
    }

    @Override
    public void close() throws IOException {
        manager.close();
    }
}
