package brokerfromscratch.lab.check;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Finds {@code ==} and {@code !=} between two objects that have an {@code equals} of their own: strings, boxed numbers, records.
 * That can be right, so {@link ClassRun} names one only if a failed check passes with {@code equals} in its place.
 */
final class IdentityComparisons extends TreePathScanner<Void, Void> {
    /**
     * One comparison.
     *
     * @param source the text of its file
     * @param start  its place in this text, up to {@code end}
     * @param better the same comparison with {@code equals}
     */
    record Comparison(Path file, long line, String source, int start, int end, String better) {
        String inWords() {
            return "`%s` (%s:%d)".formatted(source.substring(start, end).replaceAll("\\s+", " "), file.getFileName(), line);
        }
    }

    private final JavacTask task;
    private final Trees trees;
    private final List<Comparison> found = new ArrayList<>();

    private IdentityComparisons(JavacTask task) {
        this.task = task;
        this.trees = Trees.instance(task);
    }

    /** Returns them in the order of each file. The classes must have been analysed. */
    static List<Comparison> in(JavacTask task, Iterable<? extends Element> classes) {
        var scanner = new IdentityComparisons(task);
        for (var type : classes) {
            var path = scanner.trees.getPath(type);
            if (path != null && path.getParentPath().getLeaf() instanceof CompilationUnitTree unit
                    && Files.exists(Path.of(unit.getSourceFile().toUri()))) {              // it is not generated
                scanner.scan(path, null);
            }
        }
        return scanner.found;
    }

    /** Returns the text of a file with {@code equals} in the place of these comparisons, which are in its order. */
    static String withEquals(List<Comparison> ofOneFile) {
        var text = new StringBuilder(ofOneFile.get(0).source);
        for (int i = ofOneFile.size() - 1; i >= 0; i--) {
            text.replace(ofOneFile.get(i).start, ofOneFile.get(i).end, ofOneFile.get(i).better);
        }
        return text.toString();
    }

    @Override
    public Void visitBinary(BinaryTree binary, Void none) {
        var isEqual = binary.getKind() == Tree.Kind.EQUAL_TO;
        var operands = List.of(binary.getLeftOperand(), binary.getRightOperand());
        if ((isEqual || binary.getKind() == Tree.Kind.NOT_EQUAL_TO) && operands.stream().allMatch(this::isObject)
                && operands.stream().anyMatch(this::hasEquals)) {
            add(binary, isEqual);
            return null;                                    // one inside it could not be replaced, too
        }
        return super.visitBinary(binary, none);
    }

    /** Returns true for an object other than {@code this}, because an {@code equals} rightly begins with {@code this == o}. */
    private boolean isObject(ExpressionTree operand) {
        var type = typeOf(operand);
        return type != null && (type.getKind() == TypeKind.DECLARED || type.getKind() == TypeKind.TYPEVAR)
            && !operand.toString().equals("this");
    }

    private boolean hasEquals(ExpressionTree operand) {
        return !(task.getTypes().asElement(typeOf(operand)) instanceof TypeElement type)          // a type variable
            || type.getKind() != ElementKind.ENUM && task.getElements().getAllMembers(type).stream()
                .filter(member -> member.getSimpleName().contentEquals("equals"))
                .anyMatch(equals -> !equals.getEnclosingElement().toString().equals("java.lang.Object"));
    }

    private TypeMirror typeOf(ExpressionTree operand) {
        return trees.getTypeMirror(new TreePath(getCurrentPath(), operand));
    }

    private void add(BinaryTree binary, boolean isEqual) {
        var unit = getCurrentPath().getCompilationUnit();
        var start = (int) trees.getSourcePositions().getStartPosition(unit, binary);
        var end = (int) trees.getSourcePositions().getEndPosition(unit, binary);
        var better = "%sjava.util.Objects.equals(%s, %s)".formatted(isEqual ? "" : "!", binary.getLeftOperand(),
            binary.getRightOperand());
        try {
            found.add(new Comparison(Path.of(unit.getSourceFile().toUri()).normalize(), unit.getLineMap().getLineNumber(start),
                unit.getSourceFile().getCharContent(true).toString(), start, end, better));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
