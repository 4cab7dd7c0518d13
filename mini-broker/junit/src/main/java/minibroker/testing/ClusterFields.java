package minibroker.testing;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** Fills a test's fields of the type {@link TestCluster}. A cluster that the test has started itself is never replaced. */
final class ClusterFields {
    private static final Set<Use> USES = new HashSet<>();           // guarded by this class

    /** Notes that a test class is using this static field for its cluster. JUnit closes it when the class has finished. */
    @SuppressWarnings("deprecation")
    record Use(Field field, Class<?> testClass) implements AutoCloseable, ExtensionContext.Store.CloseableResource {
        @Override
        public void close() {
            synchronized (ClusterFields.class) {
                USES.remove(this);
            }
        }
    }

    private ClusterFields() {}

    static List<Field> staticIn(Class<?> testClass) {
        return in(testClass, field -> Modifier.isStatic(field.getModifiers()) && !Modifier.isFinal(field.getModifiers()));
    }

    /**
     * Puts a class's cluster into a static field, which is emptied when that cluster closes.
     *
     * @throws IllegalStateException if a class that is still running needs another cluster in the same field
     */
    static synchronized Use fillStatic(Field field, Class<?> testClass, ClassCluster owner, TestCluster cluster) {
        var old = get(field, null);
        if (old != cluster && isFree(old)) {
            USES.stream().filter(use -> use.field().equals(field)).findFirst().ifPresent(other -> {
                throw wrongCluster(testClass, "the static field " + nameOf(field), other.testClass());
            });
            set(field, null, cluster);
            owner.beforeClose(() -> empty(field, cluster));
        }
        var use = new Use(field, testClass);
        USES.add(use);
        return use;
    }

    private static synchronized void empty(Field field, TestCluster cluster) {
        if (get(field, null) == cluster) {
            set(field, null, null);
        }
    }

    /** Fills an instance's fields that are null. */
    static void fill(Object test, TestCluster cluster) {
        changeableIn(test).stream().filter(field -> get(field, test) == null).forEach(field -> set(field, test, cluster));
    }

    /** Gives a test the cluster of the application whose beans it gets, in place of one that JUnit has given it. */
    static void redirect(Object test, TestCluster cluster) {
        changeableIn(test).stream().filter(field -> isFree(get(field, test))).forEach(field -> set(field, test, cluster));
    }

    /**
     * Describes a field in which an outer instance has another cluster than its nested class. A field of a common superclass
     * doesn't count, because the nested instance has its own.
     */
    static Optional<String> withOtherCluster(Object outer, Class<?> nested, TestCluster cluster) {
        return in(outer.getClass(), field -> !field.getDeclaringClass().isAssignableFrom(nested)).stream()
            .filter(field -> get(field, outer) != cluster && isOurs(get(field, outer)))
            .map(field -> "the field " + nameOf(field)).findFirst();
    }

    static IllegalStateException wrongCluster(Class<?> testClass, String holder, Class<?> other) {
        return new IllegalStateException(("%s could use the wrong cluster: it needs its own, because each Spring context and "
            + "each annotation gets one, but %s has that of %s. Take the TestCluster as a parameter of the tests and of "
            + "@BeforeEach instead").formatted(testClass.getName(), holder, other.getName()));
    }

    private static boolean isFree(Object value) {
        return value == null || isOurs(value);
    }

    private static boolean isOurs(Object value) {
        return value != null && ClassCluster.isOpen(value);
    }

    private static List<Field> changeableIn(Object test) {
        return in(test.getClass(), field -> (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) == 0);
    }

    private static List<Field> in(Class<?> testClass, Predicate<Field> isWanted) {
        return ReflectionSupport.findFields(testClass, field -> field.getType() == TestCluster.class && isWanted.test(field),
            HierarchyTraversalMode.TOP_DOWN);
    }

    private static String nameOf(Field field) {
        return field.getDeclaringClass().getSimpleName() + "." + field.getName();
    }

    private static Object get(Field field, Object test) {
        return ReflectionSupport.tryToReadFieldValue(field, test)
            .getOrThrow(cause -> new IllegalStateException(field + " cannot be read", cause));
    }

    private static void set(Field field, Object test, TestCluster value) {
        try {
            field.setAccessible(true);
            field.set(test, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("the cluster cannot be put into " + field, e);
        }
    }
}
