package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Token;
import brokerfromscratch.lab.project.Part.Kind;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;

/**
 * A new name for a field, method or class in the reader's project.
 *
 * @param owner the simple name of the class that declares it; empty for a top-level class
 */
public record Renaming(String path, String owner, String from, String to) {
    /** Returns the renamings without which the reader's members would clash with a new program, or hide a name in it. */
    static List<Renaming> neededFor(ReaderProject project, Map<String, String> program) {
        var next = project.own().isEmpty() ? Map.<String, Part>of() : PartScanner.partsIn(program);
        var needed = project.tasks().stream().flatMap(task -> project.neededBy(task).stream()).toList();
        return project.own().stream().filter(own -> needed.contains(own) || !project.wasGiven(own.path(), own.part()))
            .flatMap(own -> own.part().names().stream()
                .filter(name -> clashes(own, name, next) && !clashes(own, name, project.given()))
                .map(name -> new Renaming(own.path(), own.owner(), name, unused(name, project.files(), program))))
            .distinct().toList();
    }

    private static boolean clashes(OwnMember own, String name, Map<String, Part> program) {
        var files = own.owner().isEmpty() ? program.values().stream() : Stream.ofNullable(program.get(own.path()));
        if (own.part().kind() == Kind.CLASS) {
            return files.anyMatch(file -> file.words().contains(name));
        }
        return !own.part().isConstructor() && files.flatMap(Renaming::classesIn).filter(type -> type.name().equals(own.owner()))
            .flatMap(type -> type.children().stream())
            .anyMatch(ours -> ours.names().contains(name) && ours.kind() == own.part().kind());
    }

    private static Stream<Part> classesIn(Part part) {
        return part.children().stream().filter(child -> child.kind() == Kind.CLASS)
            .flatMap(type -> Stream.concat(Stream.of(type), classesIn(type)));
    }

    private static String unused(String name, Map<String, String> project, Map<String, String> program) {
        var prefix = name.matches("[A-Z\\d_]{2,}") ? "MY_" : Character.isUpperCase(name.charAt(0)) ? "My" : "my";
        var renamed = prefix + Character.toUpperCase(name.charAt(0)) + name.substring(1);
        var isTaken = Stream.concat(project.values().stream(), program.values().stream())
            .anyMatch(text -> text.contains(renamed));
        return isTaken ? unused(renamed, project, program) : renamed;
    }

    /** Renames the declaration and its uses, as javac resolves them. Other things with the same name keep it. */
    Map<String, String> applyTo(Map<String, String> files, Analysis analysis) {
        var outcome = analysis.of(files);
        var renamed = new TreeMap<String, String>();
        outcome.units().forEach((file, unit) -> {
            var text = new StringBuilder(files.get(file));
            offsetsIn(unit, Token.allIn(files.get(file)), outcome.trees())
                .forEach(offset -> text.replace(offset, offset + from.length(), to));
            var isItsFile = owner.isEmpty() && file.equals(path);
            renamed.put(isItsFile ? file.replace("/" + from + ".java", "/" + to + ".java") : file, text.toString());
        });
        return renamed;
    }

    /** Returns the offsets of the name, the last one first. */
    private TreeSet<Integer> offsetsIn(CompilationUnitTree unit, List<Token> tokens, Trees trees) {
        var offsets = new TreeSet<Integer>(Comparator.reverseOrder());
        var positions = trees.getSourcePositions();
        new TreePathScanner<Void, Void>() {
            @Override
            public Void scan(Tree tree, Void unused) {
                var isUse = tree instanceof IdentifierTree || tree instanceof MemberSelectTree
                    || tree instanceof MemberReferenceTree;
                var isDeclaration = tree instanceof ClassTree || tree instanceof MethodTree || tree instanceof VariableTree;
                var hasName = isUse || isDeclaration;
                if (hasName && isRenamed(trees.getElement(new TreePath(getCurrentPath(), tree)))) {
                    var start = positions.getStartPosition(unit, tree);
                    var end = positions.getEndPosition(unit, tree);
                    tokens.stream().filter(token -> token.text().equals(from) && start <= token.start() && token.end() <= end)
                        .reduce((first, second) -> isUse ? second : first).ifPresent(token -> offsets.add(token.start()));
                }
                return super.scan(tree, unused);
            }
        }.scan(new TreePath(unit), null);
        return offsets;
    }

    private boolean isRenamed(Element element) {
        if (element == null || element.getKind() == ElementKind.CONSTRUCTOR) {
            return element != null && isRenamed(element.getEnclosingElement());
        }
        var folder = path.substring(0, Math.max(0, path.lastIndexOf('/'))).replace('/', '.');
        var around = element.getEnclosingElement();
        return element.getSimpleName().contentEquals(from) && (around instanceof TypeElement type
            ? type.getSimpleName().contentEquals(owner) && type.getQualifiedName().toString().startsWith(folder)
            : owner.isEmpty() && String.valueOf(around).equals(folder));
    }
}
