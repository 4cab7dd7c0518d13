package minibroker.testing;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.Optional;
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

    /** The key under which a class's store names a constructor or method that has received a cluster for all its tests. */
    private record Receiver(Class<?> testClass) {}

    @Override
    public void beforeAll(ExtensionContext context) {
        fillStaticFields(context);
    }

    /** With {@code PER_CLASS}, the constructor runs before {@link #beforeAll}, and so does Spring. */
    @Override
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<Constructor<T>> constructor,
            ExtensionContext context) throws Throwable {
        if (context.getTestMethod().isEmpty()) {
            fillStaticFields(context);
        }
        return invocation.proceed();
    }

    @Override
    public void postProcessTestInstance(Object test, ExtensionContext context) {
        ClusterFields.fill(test, of(context).cluster());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        var testClass = context.getRequiredTestClass();
        refuseOuterClusters(context);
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
        if (context.getTestMethod().isEmpty()) {
            var receiver = parameter.getDeclaringExecutable();
            context.getStore(NAMESPACE).put(new Receiver(context.getRequiredTestClass()),
                receiver instanceof Constructor ? "the constructor" : "the method " + receiver.getName());
        }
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

    private static void fillStaticFields(ExtensionContext context) {
        var testClass = context.getRequiredTestClass();
        var owner = of(context);
        var cluster = owner.cluster();
        var store = context.getStore(NAMESPACE);
        for (var field : ClusterFields.staticIn(testClass)) {
            var use = ClusterFields.fillStatic(field, testClass, owner, cluster);
            store.put(use, use);
        }
    }

    /**
     * Fails a nested Spring test if its application is on another cluster than the one that an outer class holds. We can't see
     * what a constructor or a {@code @BeforeAll} has done with its parameter, so that counts as holding it.
     */
    private static void refuseOuterClusters(ExtensionContext context) {
        var testClass = context.getRequiredTestClass();
        if (springOf(testClass).isEmpty()) {
            return;
        }
        for (var outer : context.getRequiredTestInstances().getEnclosingInstances()) {
            var outerClass = outer.getClass();
            var receiver = Optional.ofNullable(context.getStore(NAMESPACE).get(new Receiver(outerClass), String.class))
                .filter(any -> ClassCluster.usedBy(outerClass).orElseThrow() != of(context));
            ClusterFields.withOtherCluster(outer, testClass, of(context).cluster()).or(() -> receiver).ifPresent(holder -> {
                throw ClusterFields.wrongCluster(testClass, holder, outerClass);
            });
        }
    }
}
