package minibroker.testing;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstancePostProcessor;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Does what {@link WithCluster} promises. It uses only what JUnit 5 and JUnit 6 both have. */
final class ClusterExtension
        implements BeforeAllCallback, TestInstancePostProcessor, BeforeEachCallback, AfterEachCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(ClusterExtension.class);
    private static final String HAS_BEGUN = "the test has begun";

    @Override
    public void beforeAll(ExtensionContext context) {
        inject(of(context), context.getRequiredTestClass(), null);
    }

    @Override
    public void postProcessTestInstance(Object test, ExtensionContext context) {
        inject(of(context), test.getClass(), test);
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        of(context).testBegins();
        context.getStore(NAMESPACE).put(HAS_BEGUN, true);
    }

    /** JUnit calls this also if another extension has failed before {@link #beforeEach}. */
    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getStore(NAMESPACE).remove(HAS_BEGUN) != null) {
            of(context).testEnds();
        }
    }

    /** JUnit refuses a parameter that two extensions support, so one that Spring fills is left to Spring. */
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        var isForSpring = isAutowired(parameter.getParameter())
            || parameter.getDeclaringExecutable() instanceof Constructor<?> constructor && isAutowired(constructor);
        return parameter.getParameter().getType() == TestCluster.class && !isForSpring;
    }

    private static boolean isAutowired(AnnotatedElement element) {
        return Stream.of(element.getAnnotations()).anyMatch(each -> each.annotationType().getSimpleName().equals("Autowired"));
    }

    @Override
    public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return of(context).cluster();
    }

    /** Puts the cluster into the store of the class that has the annotation, so that it is closed when that class is done. */
    private static synchronized ClassCluster of(ExtensionContext context) {
        var owner = context.getRequiredTestClass();
        if (context.getTestMethod().isPresent() || !ClassCluster.hasAnnotation(owner)) {
            return of(context.getParent().orElseThrow());
        }
        var store = context.getStore(NAMESPACE);
        if (store.get(owner) == null) {
            store.put(owner, ClassCluster.of(owner));
        }
        return store.get(owner, ClassCluster.class);
    }

    /**
     * Fills the fields that are null. A static one is emptied in the end, because the next subclass has another cluster.
     *
     * @param test null for the static fields
     */
    private static void inject(ClassCluster ofClass, Class<?> testClass, Object test) {
        var cluster = ofClass.cluster();
        Predicate<Field> isWanted = field -> field.getType() == TestCluster.class && !Modifier.isFinal(field.getModifiers())
            && Modifier.isStatic(field.getModifiers()) == (test == null);
        for (var field : ReflectionSupport.findFields(testClass, isWanted, HierarchyTraversalMode.TOP_DOWN)) {
            if (replace(field, test, null, cluster) && test == null) {
                ofClass.beforeClose(() -> replace(field, null, cluster, null));
            }
        }
    }

    private static boolean replace(Field field, Object test, TestCluster expected, TestCluster value) {
        try {
            field.setAccessible(true);
            var isAsExpected = field.get(test) == expected;
            if (isAsExpected) {
                field.set(test, value);
            }
            return isAsExpected;
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the cluster cannot be put into " + field, e);
        }
    }
}
