package brokerfromscratch.lab.check;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.NewArrayTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.lang.model.element.Element;
import javax.lang.model.element.Modifier;

/**
 * Finds code that can give another result in each run: static fields that change, the system clock, and random numbers without a
 * seed. It is not wrong by itself, so {@link ClassRun} names it only if a failure fits it.
 */
final class UnrepeatableCode extends TreePathScanner<Void, Void> {
    private static final Pattern CLOCK = Pattern.compile(
        "java\\.lang\\.System\\.(currentTimeMillis|nanoTime)\\(.*|java\\.time\\.\\w+\\.(now\\(\\)|system.*)");
    private static final Pattern RANDOM = Pattern.compile("java\\.lang\\.Math\\.random\\(.*|java\\.util\\.UUID\\.randomUUID\\(.*"
        + "|java\\.util\\.concurrent\\.ThreadLocalRandom\\.current\\(.*|java\\.util\\.Collections\\.shuffle\\([^,]*"
        + "|java\\.util\\.(Random\\.Random|SplittableRandom\\.SplittableRandom)\\(\\)"
        + "|java\\.security\\.SecureRandom\\.SecureRandom\\(.*");

    /** @param file the name of the source file */
    record Place(String file, boolean isStaticField, String inWords) {}

    private final Trees trees;
    private final List<Place> found = new ArrayList<>();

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
        return scanner.found;
    }

    @Override
    public Void visitVariable(VariableTree variable, Void none) {
        var modifiers = variable.getModifiers().getFlags();
        if (getCurrentPath().getParentPath().getLeaf() instanceof ClassTree owner && modifiers.contains(Modifier.STATIC)
                && !isEnumConstant(variable, owner)
                && (!modifiers.contains(Modifier.FINAL) || isEmpty(variable.getInitializer()))) {
            add(variable, "the static field `" + variable.getName() + "` keeps its value from one check to the next");
        }
        return super.visitVariable(variable, none);
    }

    /** The parser turns it into a static field with a new object of the enum. */
    private static boolean isEnumConstant(VariableTree field, ClassTree owner) {
        return owner.getKind() == Tree.Kind.ENUM && field.getInitializer() instanceof NewClassTree created
            && owner.getSimpleName().contentEquals(created.getIdentifier().toString());
    }

    /** True for {@code new HashMap<>()} and {@code new int[3]}, but not for constants. */
    private static boolean isEmpty(ExpressionTree value) {
        return value instanceof NewArrayTree array && array.getInitializers() == null
            || value instanceof NewClassTree created && created.getArguments().isEmpty();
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
