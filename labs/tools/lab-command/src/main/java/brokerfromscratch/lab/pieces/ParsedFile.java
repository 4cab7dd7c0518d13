package brokerfromscratch.lab.pieces;

import brokerfromscratch.lab.Jdk;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;

/**
 * The text of a Java file with its syntax tree.
 *
 * @param errorLine the line of the first syntax error, or 0. After an error, the tree is only javac's best guess
 */
public record ParsedFile(String text, CompilationUnitTree unit, SourcePositions positions, int errorLine) {
    public static ParsedFile of(String text) {
        return of(List.of(text)).get(0);
    }

    /** Parses the files of a program, and keeps their names and their order. */
    public static Map<String, ParsedFile> of(Map<String, String> texts) {
        var parsed = of(List.copyOf(texts.values())).iterator();
        var files = new LinkedHashMap<String, ParsedFile>();
        texts.keySet().forEach(name -> files.put(name, parsed.next()));
        return files;
    }

    /** Parses many texts in one call, because starting javac takes longer than parsing. */
    public static List<ParsedFile> of(List<String> texts) {
        if (texts.isEmpty()) {
            return List.of();
        }
        var compiler = Jdk.compiler();
        var problems = new DiagnosticCollector<JavaFileObject>();
        var sources = IntStream.range(0, texts.size()).mapToObj(index -> forJavac(index + ".java", texts.get(index))).toList();
        try (var manager = compiler.getStandardFileManager(problems, null, null)) {
            var task = (JavacTask) compiler.getTask(null, manager, problems, List.of("-proc:none", "-Xmaxerrs", "100000"),
                null, sources);
            var files = new ArrayList<ParsedFile>();
            for (var unit : task.parse()) {
                files.add(new ParsedFile(texts.get(files.size()), unit, Trees.instance(task).getSourcePositions(),
                    firstError(problems, sources.get(files.size()))));
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a source for javac, which compares the last part of the path with the name of a public class. */
    public static JavaFileObject forJavac(String path, String text) {
        return new SimpleJavaFileObject(URI.create("text:/" + URLEncoder.encode(path, StandardCharsets.UTF_8)),
                JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
    }

    private static int firstError(DiagnosticCollector<JavaFileObject> problems, JavaFileObject source) {
        return problems.getDiagnostics().stream()
            .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR && problem.getSource() == source)
            .mapToInt(problem -> (int) problem.getLineNumber()).findFirst().orElse(0);
    }

    /** Returns the offset of a tree's first character. */
    public int start(Tree tree) {
        return (int) positions.getStartPosition(unit, tree);
    }

    /** Returns the offset after a tree's last character, or -1 if javac has made the tree up. */
    public int end(Tree tree) {
        return (int) positions.getEndPosition(unit, tree);
    }
}
