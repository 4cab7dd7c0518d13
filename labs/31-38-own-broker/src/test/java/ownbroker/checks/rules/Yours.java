package ownbroker.checks.rules;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * An object of one of your classes, used through reflection. If a class or member is missing, the test is skipped.
 *
 * @param lock is held during each call, as in the broker
 */
record Yours(Object object, Object lock) {
    /** A class's constructors, methods and fields by name. Generated situations look them up many thousand times. */
    private static final ClassValue<Map<String, List<Member>>> MEMBERS = new ClassValue<>() {
        @Override
        protected Map<String, List<Member>> computeValue(Class<?> type) {
            return Stream.<Member[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields())
                .flatMap(Stream::of).collect(Collectors.groupingBy(Member::getName));
        }
    };

    /** Calls a constructor. If one of the arguments is your {@code State}, that becomes the lock. */
    static Yours create(String className, Object... arguments) {
        var type = type(className);
        var object = invoke(type, type.getName(), null, arguments);
        for (var argument : unwrap(arguments)) {
            if (argument.getClass().getName().equals("ownbroker.State")) {
                return new Yours(object, argument);
            }
        }
        return new Yours(object, object);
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
        return MEMBERS.get(type(className)).containsKey(member);
    }

    /** Returns false if you have added a field to this class. */
    static boolean hasOnlyFields(String className, Set<String> names) {
        return Stream.of(type(className).getDeclaredFields())
            .allMatch(each -> each.isSynthetic() || names.contains(each.getName()));
    }

    /** Skips the test until you have reached the piece with this method or field. */
    static void need(String className, String member) {
        if (!has(className, member)) {
            throw missing(className + "." + member);
        }
    }

    Object call(String method, Object... arguments) {
        synchronized (lock) {
            return invoke(object.getClass(), method, object, arguments);
        }
    }

    static Object callStatic(String className, String method, Object... arguments) {
        return invoke(type(className), method, null, arguments);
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

    /** Refuses a final field on every JDK, so that no test works only on the older ones. See {@link SandboxLoader}. */
    void write(String field, Object value) {
        if (Modifier.isFinal(field(field).getModifiers())) {
            throw new IllegalStateException("a test can't set the final field " + nameOf(object.getClass(), field));
        }
        try {
            field(field).set(object, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Field field(String name) {
        for (var member : MEMBERS.get(object.getClass()).getOrDefault(name, List.of())) {
            if (member instanceof Field field) {
                field.setAccessible(true);
                return field;
            }
        }
        throw missing(nameOf(object.getClass(), name));
    }

    /** @param target null for a static method or a constructor */
    private static Object invoke(Class<?> type, String name, Object target, Object[] arguments) {
        for (var member : MEMBERS.get(type).getOrDefault(name, List.of())) {
            try {
                if (member instanceof Constructor<?> constructor) {
                    constructor.setAccessible(true);
                    return constructor.newInstance(unwrap(arguments));
                } else if (member instanceof Method method && (target != null || Modifier.isStatic(method.getModifiers()))) {
                    method.setAccessible(true);
                    return method.invoke(target, unwrap(arguments));
                }
            } catch (InvocationTargetException e) {
                throw new AssertionError(nameOf(type, name) + " threw " + e.getCause() + meaningOf(e.getCause()), e.getCause());
            } catch (IllegalArgumentException | ReflectiveOperationException e) {
                // This one has other parameters than the book's.
            } finally {
                Sandbox.current().requireRunning();
            }
        }
        throw missing(nameOf(type, name));
    }

    /** Explains an exception whose own message says nothing about the broker. */
    private static String meaningOf(Throwable thrown) {
        var isFromJournal = Stream.of(thrown.getStackTrace()).filter(frame -> frame.getClassName().startsWith("ownbroker."))
            .limit(1).anyMatch(frame -> frame.getClassName().equals("ownbroker.Journal")
                && Set.of("termAt", "read").contains(frame.getMethodName()));
        return switch (thrown) {
            case IndexOutOfBoundsException _ when isFromJournal -> "\nIt asked the journal about an entry that isn't there. "
                + "The node would give no answer at all, and be asked the same again and again.";
            case ConcurrentModificationException _ -> "\nA collection was changed while a loop was still going through it, "
                + "perhaps by a method that the loop calls. That takes no second thread.";
            default -> "";
        };
    }

    private static String nameOf(Class<?> type, String member) {
        return member.equals(type.getName()) ? "new " + member.substring(member.indexOf('.') + 1)
            : type.getSimpleName() + "." + member;
    }

    private static Object[] unwrap(Object[] arguments) {
        var objects = new Object[arguments.length];
        Arrays.setAll(objects, index -> arguments[index] instanceof Yours yours ? yours.object : arguments[index]);
        return objects;
    }

    private static TestAbortedException missing(String what) {
        return new TestAbortedException("needs " + what);
    }
}
