package brokerfromscratch.lab.slips;

import com.sun.source.util.JavacTask;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/**
 * A parsed file.
 *
 * @param members   by names such as {@code Journal.append()} and {@code Journal.file}. {@code Journal} is the class's header,
 *                  and each further overload has one more apostrophe
 * @param errorLine the line of the first syntax error, or 0. After an error, the members are only javac's best guess
 */
record Outline(Source source, Map<String, Code> members, int errorLine) {
    /** Parses many files in one call, because starting javac takes longer than parsing. */
    static List<Outline> of(List<Source> sources) {
        if (sources.isEmpty()) {
            return List.of();
        }
        var compiler = ToolProvider.getSystemJavaCompiler();
        var problems = new DiagnosticCollector<JavaFileObject>();
        var files = IntStream.range(0, sources.size()).mapToObj(index -> sources.get(index).forJavac(index)).toList();
        try (var manager = compiler.getStandardFileManager(problems, null, null)) {
            var task = (JavacTask) compiler.getTask(null, manager, problems, List.of("-proc:none", "-Xmaxerrs", "100000"),
                null, files);
            var outlines = new ArrayList<Outline>();
            for (var unit : task.parse()) {
                var source = sources.get(outlines.size());
                var members = new MemberScanner(source, unit, Trees.instance(task).getSourcePositions()).members();
                outlines.add(new Outline(source, members, firstError(problems, files.get(outlines.size()))));
            }
            return outlines;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static int firstError(DiagnosticCollector<JavaFileObject> problems, JavaFileObject file) {
        return problems.getDiagnostics().stream()
            .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR && problem.getSource() == file)
            .mapToInt(problem -> (int) problem.getLineNumber()).findFirst().orElse(0);
    }
}
