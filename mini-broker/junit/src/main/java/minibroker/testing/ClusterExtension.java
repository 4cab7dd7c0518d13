package minibroker.testing;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Does what {@link WithCluster} promises. It uses only what JUnit 5 and JUnit 6 both have. */
final class ClusterExtension implements BeforeAllCallback, InvocationInterceptor, TestInstancePostProcessor, BeforeEachCallback,
        AfterEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(ClusterExtension.class);
    private static final String HAS_BEGUN = "the test has begun";
    private static final String SPRING = "org.springframework.test.context.junit.jupiter.SpringExtension";

    /** Text that is printed below a failure. */
    private static final class Note extends RuntimeException {
        Note(String text) {
            super(text, null, false, false);
        }
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        inject(of(context), context.getRequiredTestClass(), null);
    }

    /** With {@code PER_CLASS}, the constructor runs before {@link #beforeAll}, and so does Spring. */
    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor,
            ExtensionContext context) throws Throwable {
        inject(of(context), constructor.getTargetClass(), null);
        return invocation.proceed();
    }

    @Override
    public void postProcessTestInstance(Object test, ExtensionContext context) {
        inject(of(context), test.getClass(), test);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        var testClass = context.getRequiredTestClass();
        var clusters = stored(context).around(testClass);
        clusters.forEach(cluster -> cluster.testBegins(testClass.getSimpleName() + ": " + context.getDisplayName()));
        context.getStore(NAMESPACE).put(HAS_BEGUN, true);
    }

    /** JUnit calls this also if another extension has failed before {@link #beforeEach}. */
    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getStore(NAMESPACE).remove(HAS_BEGUN) == null) {
            return;
        }
        var clusters = stored(context).around(context.getRequiredTestClass());
        var transcripts = clusters.stream().flatMap(cluster -> cluster.transcript().stream()).toList();
        var missed = clusters.stream().flatMap(cluster -> cluster.testEnds().stream()).toList();
        if (context.getExecutionException().isPresent()) {
            addNotes(context.getExecutionException().get(), Stream.concat(transcripts.stream(), missed.stream()).toList());
        } else if (!missed.isEmpty()) {
            var failure = new AssertionError(String.join("\n", missed));
            addNotes(failure, transcripts);
            throw failure;
        }
    }

    private static void addNotes(Throwable failure, List<String> notes) {
        notes.forEach(note -> failure.addSuppressed(new Note(note)));
    }

    /** JUnit refuses a parameter that two extensions support, so one that Spring fills is left to Spring. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        if (parameter.getParameter().getType() != TestCluster.class) {
            return false;
        }
        var isForSpring = isAutowired(parameter.getParameter())
            || parameter.getDeclaringExecutable() instanceof Constructor<?> constructor && isAutowired(constructor)
            || springOf(context.getRequiredTestClass()).map(ReflectionSupport::newInstance)
                .filter(spring -> ((ParameterResolver) spring).supportsParameter(parameter, context)).isPresent();
        return !isForSpring;
    }

    /** Returns Spring's extension if the test has it. Only its name is used, because a project may not have Spring. */
    static Optional<? extends Class<?>> springOf(Class<?> testClass) {
        return ClassCluster.withEnclosing(testClass)
            .flatMap(each -> AnnotationSupport.findRepeatableAnnotations(each, ExtendWith.class).stream())
            .flatMap(each -> Stream.of(each.value())).filter(extension -> extension.getName().equals(SPRING)).findFirst();
    }

    private static boolean isAutowired(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).anyMatch(each -> each.annotationType().getSimpleName().equals("Autowired"));
    }

    @Override
    public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return of(context).cluster();
    }

    /** If the brokers need the value of a placeholder, this lets Spring start them. */
    private static ClassCluster of(ExtensionContext context) {
        var cluster = stored(context).forClass(context.getRequiredTestClass());
        if (cluster.needsResolver()) {
            springOf(context.getRequiredTestClass())
                .flatMap(spring -> ReflectionSupport.findMethod(spring, "getApplicationContext", ExtensionContext.class))
                .ifPresent(load -> ReflectionSupport.invokeMethod(load, null, context));
        }
        return cluster;
    }

    /** Puts the cluster into a store, which closes it when the class with the annotation is done, or else when all are. */
    private static synchronized ClassCluster stored(ExtensionContext context) {
        var owner = context.getRequiredTestClass();
        if (context.getTestMethod().isPresent() || !ClassCluster.hasAnnotation(owner)) {
            return stored(context.getParent().orElseThrow());
        }
        var key = ClassCluster.Key.of(owner);
        var store = key.wanted().shared() ? storeOfAll(context) : context.getStore(NAMESPACE);
        if (store.get(key) == null) {
            store.put(key, ClassCluster.of(key));
        }
        return store.get(key, ClassCluster.class);
    }

    /** With several forks, Surefire runs each class under a root of its own. Only their session outlasts that. */
    private static ExtensionContext.Store storeOfAll(ExtensionContext context) {
        try {
            return context.getStore(ExtensionContext.StoreScope.LAUNCHER_SESSION, NAMESPACE);
        } catch (LinkageError olderThanJunit513) {
            return context.getRoot().getStore(NAMESPACE);
        }
    }

    /**
     * Fills the fields that are null. A static one is emptied in the end, because the next subclass has another cluster.
     * A shared cluster is still open then, so it is replaced.
     *
     * @param test null for the static fields
     */
    private static void inject(ClassCluster ofClass, Class<?> testClass, Object test) {
        var cluster = ofClass.cluster();
        for (var field : clusterFields(testClass, test == null)) {
            Predicate<Object> isFree = old -> old == null || test == null && old != cluster && ClassCluster.isShared(old);
            if (replace(field, test, isFree, cluster) && test == null) {
                ofClass.beforeClose(() -> replace(field, null, old -> old == cluster, null));
            }
        }
    }

    /** Gives a test the cluster of the application whose beans it gets, in place of one that JUnit has given it. */
    static void redirect(Object test, TestCluster cluster) {
        clusterFields(test.getClass(), false)
            .forEach(field -> replace(field, test, old -> old == null || ClassCluster.find(old).isPresent(), cluster));
    }

    private static List<Field> clusterFields(Class<?> testClass, boolean areStatic) {
        Predicate<Field> isWanted = field -> field.getType() == TestCluster.class && !Modifier.isFinal(field.getModifiers())
            && Modifier.isStatic(field.getModifiers()) == areStatic;
        return ReflectionSupport.findFields(testClass, isWanted, HierarchyTraversalMode.TOP_DOWN);
    }

    private static boolean replace(Field field, Object test, Predicate<Object> expected, TestCluster value) {
        try {
            field.setAccessible(true);
            var isAsExpected = expected.test(field.get(test));
            if (isAsExpected) {
                field.set(test, value);
            }
            return isAsExpected;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the cluster cannot be put into " + field, e);
        }
    }
}
