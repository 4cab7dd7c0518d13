package brokerfromscratch.lab.pieces;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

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
        var compiler = ToolProvider.getSystemJavaCompiler();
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

    private static JavaFileObject forJavac(String name, String text) {
        return new SimpleJavaFileObject(URI.create("text:/" + name), JavaFileObject.Kind.SOURCE) {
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

    /**
     * @param parameters a method's parameter types, or null for a field or a class
     * @param text       as it was typed
     * @param code       as javac prints it, without comments
     */
    record Member(String name, List<String> parameters, String text, String code) {
        boolean mentions(String word) {
            return Pattern.compile("\\b" + Pattern.quote(word) + "\\b").matcher(code).find();
        }

        boolean hasSignatureOf(Member other) {
            return name.equals(other.name) && Objects.equals(parameters, other.parameters);
        }
    }

    List<String> imports() {
        return unit.getImports().stream().map(each -> each.toString().strip()).toList();
    }

    List<Member> members() {
        var members = new ArrayList<Member>();
        var classes = unit.getTypeDecls().stream().filter(ClassTree.class::isInstance).map(ClassTree.class::cast);
        for (var tree : classes.flatMap(type -> type.getMembers().stream()).filter(each -> start(each) < end(each)).toList()) {
            var parameters = tree instanceof MethodTree method
                ? method.getParameters().stream().map(each -> String.valueOf(each.getType())).toList() : null;
            members.add(new Member(nameOf(tree), parameters, text.substring(start(tree), end(tree)), tree.toString()));
        }
        return members;
    }

    private static String nameOf(Tree member) {
        if (member instanceof MethodTree method) {
            return method.getName().toString();
        } else if (member instanceof VariableTree field) {
            return field.getName().toString();
        }
        return member instanceof ClassTree type ? type.getSimpleName().toString() : "<block>";
    }

    /** Returns the member with the same name and parameter types. */
    Optional<Member> counterpartOf(Member other) {
        return members().stream().filter(other::hasSignatureOf).findFirst();
    }
}
