package brokerfromscratch.lab.pieces;

import brokerfromscratch.lab.Jdk;
import brokerfromscratch.lab.marks.SourceInMemory;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;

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
        var sources = IntStream.range(0, texts.size())              // a compact source file gives its name to its class
            .mapToObj(index -> new SourceInMemory("File" + index + ".java", texts.get(index))).toList();
        try (var manager = compiler.getStandardFileManager(problems, null, null)) {
            var task = (JavacTask) compiler.getTask(null, manager, problems, List.of("-proc:none", "-Xmaxerrs", "100000"),
                null, sources);
            var files = new ArrayList<ParsedFile>();
            for (var unit : task.parse()) {
                var file = new ParsedFile(texts.get(files.size()), unit, Trees.instance(task).getSourcePositions(), 0);
                files.add(file.withFirstError(problems, sources.get(files.size())));
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ParsedFile withFirstError(DiagnosticCollector<JavaFileObject> problems, JavaFileObject source) {
        var line = problems.getDiagnostics().stream()
            .filter(problem -> problem.getKind() == Diagnostic.Kind.ERROR && problem.getSource() == source)
            .mapToLong(error -> (StrayMember.isReportedBy(error) ? StrayMember.in(this, source) : error).getLineNumber()).min();
        return new ParsedFile(text, unit, positions, (int) line.orElse(0));
    }

    /** Returns the members in a class's body. The components of a record are fields for javac, but they are in its header. */
    public static Stream<? extends Tree> membersOf(ClassTree type) {
        return type.getMembers().stream().filter(member -> !(member instanceof VariableTree field)
            || type.getKind() != Tree.Kind.RECORD || field.getModifiers().getFlags().contains(Modifier.STATIC));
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
