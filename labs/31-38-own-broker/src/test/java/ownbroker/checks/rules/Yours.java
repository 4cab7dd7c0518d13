package ownbroker.checks.rules;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * An object of one of your classes, used through reflection. If a class or member is missing, the test is skipped.
 *
 * @param lock is held during each call, as in the broker
 */
record Yours(Object object, Object lock) {
    /** Calls a constructor. If one of the arguments is your {@code State}, that becomes the lock. */
    static Yours create(String className, Object... arguments) {
        var object = invoke(Stream.of(type(className).getDeclaredConstructors()), "new " + className, null, arguments);
        var state = Stream.of(unwrap(arguments)).filter(each -> each.getClass().getSimpleName().equals("State"));
        return new Yours(object, state.findFirst().orElse(object));
    }

    static Class<?> type(String name) {
        try {
            return Class.forName("ownbroker." + name, false, Thread.currentThread().getContextClassLoader());
        } catch (ClassNotFoundException e) {
            throw missing(name);
        }
    }

    static Object constant(String enumName, String name) {
        return Stream.of(type(enumName).getEnumConstants()).filter(each -> each.toString().equals(name)).findFirst()
            .orElseThrow(() -> missing(enumName + "." + name));
    }

    static boolean has(String className, String member) {
        var type = type(className);
        return Stream.<Member>concat(Stream.of(type.getDeclaredMethods()), Stream.of(type.getDeclaredFields()))
            .anyMatch(each -> each.getName().equals(member));
    }

    /** Skips the test until you have reached the piece with this method or field. */
    static void need(String className, String member) {
        if (!has(className, member)) {
            throw missing(className + "." + member);
        }
    }

    Object call(String method, Object... arguments) {
        var candidates = Stream.of(object.getClass().getDeclaredMethods()).filter(each -> each.getName().equals(method));
        synchronized (lock) {
            return invoke(candidates, object.getClass().getSimpleName() + "." + method, object, arguments);
        }
    }

    static Object callStatic(String className, String method, Object... arguments) {
        var candidates = Stream.of(type(className).getDeclaredMethods())
            .filter(each -> each.getName().equals(method) && Modifier.isStatic(each.getModifiers()));
        return invoke(candidates, className + "." + method, null, arguments);
    }

    /** Calls a method that returns another object of yours. */
    Yours get(String method, Object... arguments) {
        return new Yours(call(method, arguments), lock);
    }

    <T> T read(String field, Class<T> type) {
        try {
            var value = field(field).get(object);
            if (value != null && !type.isInstance(value)) {
                throw missing(field + " with the book's type");
            }
            return type.cast(value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    Yours part(String field) {
        return new Yours(read(field, Object.class), lock);
    }

    /** Returns a field that has a value for each node. */
    @SuppressWarnings("unchecked")
    <V> Map<Integer, V> byNode(String field) {
        return read(field, Map.class);
    }

    void write(String field, Object value) {
        try {
            field(field).set(object, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Field field(String name) {
        try {
            var field = object.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw missing(object.getClass().getSimpleName() + "." + name);
        }
    }

    private static Object invoke(Stream<? extends Executable> candidates, String name, Object target, Object[] arguments) {
        for (var candidate : candidates.toList()) {
            try {
                candidate.setAccessible(true);
                return candidate instanceof Method method ? method.invoke(target, unwrap(arguments))
                    : ((Constructor<?>) candidate).newInstance(unwrap(arguments));
            } catch (InvocationTargetException e) {
                throw new AssertionError(name + " threw " + e.getCause(), e.getCause());
            } catch (IllegalArgumentException | ReflectiveOperationException e) {
                // This one has other parameters than the book's.
            }
        }
        throw missing(name);
    }

    private static Object[] unwrap(Object[] arguments) {
        return Stream.of(arguments).map(each -> each instanceof Yours yours ? yours.object : each).toArray();
    }

    private static TestAbortedException missing(String what) {
        return new TestAbortedException("needs " + what);
    }
}
