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
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * The imports and members of a Java file, as text that can be moved to another file.
 *
 * @param members   those of its top-level classes, without any that has a syntax error
 * @param errorLine the line of the first syntax error, if there is one
 */
record ParsedFile(List<String> imports, List<Member> members, Optional<Long> errorLine) {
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

    static ParsedFile of(String text) {
        var source = new SimpleJavaFileObject(URI.create("text:/File.java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return text;
            }
        };
        var problems = new DiagnosticCollector<JavaFileObject>();
        var task = (JavacTask) ToolProvider.getSystemJavaCompiler()
            .getTask(null, null, problems, List.of("-proc:none"), null, List.of(source));
        try {
            var unit = task.parse().iterator().next();
            var errors = problems.getDiagnostics().stream().filter(each -> each.getKind() == Diagnostic.Kind.ERROR).toList();
            return new ParsedFile(unit.getImports().stream().map(each -> each.toString().strip()).toList(),
                membersOf(text, unit, Trees.instance(task).getSourcePositions(), errors),
                errors.stream().map(Diagnostic::getLineNumber).findFirst());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Member> membersOf(String text, CompilationUnitTree unit, SourcePositions positions,
            List<? extends Diagnostic<?>> errors) {
        var members = new ArrayList<Member>();
        var classes = unit.getTypeDecls().stream().filter(ClassTree.class::isInstance).map(ClassTree.class::cast);
        for (var tree : classes.flatMap(type -> type.getMembers().stream()).toList()) {
            var start = (int) positions.getStartPosition(unit, tree);
            var end = (int) positions.getEndPosition(unit, tree);
            if (start < end && errors.stream().noneMatch(error -> start <= error.getPosition() && error.getPosition() <= end)) {
                var parameters = tree instanceof MethodTree method
                    ? method.getParameters().stream().map(each -> String.valueOf(each.getType())).toList() : null;
                members.add(new Member(nameOf(tree), parameters, text.substring(start, end), tree.toString()));
            }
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
        return members.stream().filter(other::hasSignatureOf).findFirst();
    }
}
