package brokerfromscratch.testkit.random;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Finds the static fields through which the objects of a learner's class can share state. */
final class StaticFields {
    private StaticFields() {}

    /**
     * Returns the names of those that the cases so far have changed. If there are none, perhaps because a collection was cleared
     * again, it returns those that can change.
     *
     * @param used   a {@code Calls} class that has played the cases
     * @param played has loaded the classes that the failing case needs
     */
    static List<String> suspects(Class<?> used, FreshClassLoader played, Lessons lessons) {
        var changed = new ArrayList<String>();
        var changeable = new ArrayList<String>();
        var unused = FreshClassLoader.fresh(used).getClassLoader();
        for (var type : played.learnersClasses()) {
            for (var field : type.getDeclaredFields()) {
                if (Modifier.isStatic(field.getModifiers()) && !field.isSynthetic()) {
                    var name = "`" + field.getName() + "` of " + type.getSimpleName();
                    var first = value(field, unused);
                    var now = value(field, used.getClassLoader());
                    if (!isConstant(field, first) && !text(first, lessons).equals(text(now, lessons))) {
                        changed.add(name);
                    } else if (!Modifier.isFinal(field.getModifiers()) || isEmptyCollection(first)) {
                        changeable.add(name);
                    }
                }
            }
        }
        return changed.isEmpty() ? changeable : changed;
    }

    private static String text(Object value, Lessons lessons) {
        return new ValueFormatter(lessons, List.of()).of(value);
    }

    /** The text of a constant can differ between two class loaders, for example in the order of a set. */
    private static boolean isConstant(Field field, Object value) {
        return Modifier.isFinal(field.getModifiers()) && (value == null || value instanceof Record || value instanceof Enum
            || value.getClass().getName().contains("Immutable"));
    }

    private static boolean isEmptyCollection(Object value) {
        return (value instanceof Collection<?> all && all.isEmpty() || value instanceof Map<?, ?> map && map.isEmpty())
            && !value.getClass().getName().contains("Immutable");
    }

    private static Object value(Field field, ClassLoader loader) {
        try {
            var same = loader.loadClass(field.getDeclaringClass().getName()).getDeclaredField(field.getName());
            same.setAccessible(true);
            return same.get(null);
        } catch (ReflectiveOperationException | LinkageError e) {          // its class cannot be initialized
            return null;
        }
    }
}
