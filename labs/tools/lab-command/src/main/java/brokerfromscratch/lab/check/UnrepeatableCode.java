package brokerfromscratch.lab.check;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.CompoundAssignmentTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.UnaryTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;

/**
 * Finds code that can give another result in each run: static fields that change, the system clock, and random numbers without a
 * seed. It is not wrong by itself, so it is named only after a failure.
 */
public final class UnrepeatableCode extends TreePathScanner<Void, Void> {
    private static final Pattern CLOCK = Pattern.compile(
        "java\\.lang\\.System\\.(currentTimeMillis|nanoTime)\\(.*|java\\.time\\.\\w+\\.(now\\(\\)|system.*)");
    private static final Pattern RANDOM = Pattern.compile("java\\.lang\\.Math\\.random\\(.*|java\\.util\\.UUID\\.randomUUID\\(.*"
        + "|java\\.util\\.concurrent\\.ThreadLocalRandom\\.current\\(.*|java\\.util\\.Collections\\.shuffle\\([^,]*"
        + "|java\\.util\\.(Random\\.Random|SplittableRandom\\.SplittableRandom)\\(\\)"
        + "|java\\.security\\.SecureRandom\\.SecureRandom\\(.*");
    private static final Pattern STATELESS_TYPE = Pattern.compile("[a-z]+|(\\w+\\.)*(String|Pattern|Logger)");
    private static final Pattern LOCK = Pattern.compile("new (java\\.lang\\.)?Object\\(\\)");

    /** @param file the name of the source file */
    public record Place(String file, boolean isStaticField, String inWords) implements Serializable {}

    private final Trees trees;
    private final List<Place> found = new ArrayList<>();
    private final Map<Place, Element> constantUnlessAssigned = new HashMap<>();
    private final Set<Element> assigned = new HashSet<>();

    private UnrepeatableCode(Trees trees) {
        this.trees = trees;
    }

    /** @param classes that were compiled, after their analysis */
    static List<Place> in(JavacTask task, Iterable<? extends Element> classes) {
        var scanner = new UnrepeatableCode(Trees.instance(task));
        for (var type : classes) {
            var path = scanner.trees.getPath(type);
            if (path != null && path.getParentPath().getLeaf().getKind() == Tree.Kind.COMPILATION_UNIT
                    && Files.exists(Path.of(path.getCompilationUnit().getSourceFile().toUri()))) {         // it is not generated
                scanner.scan(path, null);
            }
        }
        scanner.constantUnlessAssigned.values().removeAll(scanner.assigned);
        scanner.found.removeAll(scanner.constantUnlessAssigned.keySet());
        return scanner.found;
    }

    @Override
    public Void scan(Tree tree, Void none) {
        var target = tree instanceof AssignmentTree plain ? plain.getVariable()
            : tree instanceof CompoundAssignmentTree compound ? compound.getVariable()
            : tree instanceof UnaryTree unary && unary.getKind().name().endsWith("CREMENT") ? unary.getExpression() : null;
        if (target != null) {
            assigned.add(trees.getElement(new TreePath(getCurrentPath(), target)));
        }
        return super.scan(tree, none);
    }

    @Override
    public Void visitVariable(VariableTree variable, Void none) {
        var modifiers = variable.getModifiers().getFlags();
        if (getCurrentPath().getParentPath().getLeaf() instanceof ClassTree owner && modifiers.contains(Modifier.STATIC)
                && !isEnumConstant(variable, owner)
                && (!modifiers.contains(Modifier.FINAL) || isEmpty(variable.getInitializer()))) {
            add(variable, "the static field `" + variable.getName() + "` keeps its value from one check to the next");
            if (hasStatelessValue(variable)) {
                constantUnlessAssigned.put(found.get(found.size() - 1), trees.getElement(getCurrentPath()));
            }
        }
        return super.visitVariable(variable, none);
    }

    /** Returns true if only an assignment to this field could carry something over to the next check. */
    private static boolean hasStatelessValue(VariableTree field) {
        return STATELESS_TYPE.matcher(String.valueOf(field.getType())).matches()
            || LOCK.matcher(String.valueOf(field.getInitializer())).matches();
    }

    /** The parser turns it into a static field with a new object of the enum. */
    private static boolean isEnumConstant(VariableTree field, ClassTree owner) {
        return owner.getKind() == Tree.Kind.ENUM && field.getInitializer() instanceof NewClassTree created
            && owner.getSimpleName().contentEquals(created.getIdentifier().toString());
    }

    /** True for {@code new HashMap<>()}, {@code new int[3]} and {@code new AtomicLong(0)}, but not for constants. */
    private static boolean isEmpty(ExpressionTree value) {
        if (value instanceof NewClassTree created) {
            return created.getArguments().isEmpty() || created.getIdentifier().toString().contains("Atomic");
        }
        return value instanceof NewArrayTree array && array.getInitializers() == null;
    }

    private CompilationUnitTree unit() {
        return getCurrentPath().getCompilationUnit();
    }

    @Override
    public Void visitMethodInvocation(MethodInvocationTree call, Void none) {
        called(call);
        return super.visitMethodInvocation(call, none);
    }

    @Override
    public Void visitNewClass(NewClassTree created, Void none) {
        called(created);
        return super.visitNewClass(created, none);
    }

    private void called(Tree call) {
        var method = trees.getElement(getCurrentPath());
        if (method != null) {
            var name = method.getEnclosingElement() + "." + method;
            if (CLOCK.matcher(name).matches()) {
                add(call, "the system clock shows a different time on every run");
            } else if (RANDOM.matcher(name).matches()) {
                add(call, "these random numbers have no seed, so they are different in each run");
            }
        }
    }

    private void add(Tree tree, String what) {
        var file = Path.of(unit().getSourceFile().toUri()).getFileName().toString();
        var line = unit().getLineMap().getLineNumber(trees.getSourcePositions().getStartPosition(unit(), tree));
        found.add(new Place(file, tree instanceof VariableTree, "%s (%s:%d)".formatted(what, file, line)));
    }
}
