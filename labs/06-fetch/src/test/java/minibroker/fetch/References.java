package minibroker.fetch;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** Follows references as the garbage collector does, but with the same result in each run. */
final class References {
    private References() {}

    /** Returns whether fields, arrays, collections and maps lead from one object to another, without passing {@code avoided}. */
    static boolean lead(Object from, Object to, Object... avoided) {
        var seen = Collections.newSetFromMap(new IdentityHashMap<>());
        seen.addAll(List.of(avoided));
        var open = new ArrayList<>(List.of(from));
        while (!open.isEmpty()) {
            var next = open.remove(open.size() - 1);
            if (next != null && seen.add(next)) {
                open.addAll(partsOf(next));
            }
        }
        return seen.contains(to);
    }

    private static Collection<?> partsOf(Object object) {
        if (object instanceof Map<?, ?> map) {
            return List.of(map.keySet(), map.values());
        }
        if (object instanceof Object[] array) {
            return Arrays.asList(array);
        }
        return object instanceof Collection<?> elements ? elements : fieldsOf(object);
    }

    private static List<Object> fieldsOf(Object object) {
        var values = new ArrayList<>();
        for (Class<?> type = object.getClass(); !type.getModule().isNamed(); type = type.getSuperclass()) {    // not the JDK's
            for (var field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers()) && !field.getType().isPrimitive()) {
                    try {
                        field.setAccessible(true);
                        values.add(field.get(object));
                    } catch (IllegalAccessException e) {
                        throw new IllegalStateException("broken invariant: " + field + " was made accessible", e);
                    }
                }
            }
        }
        return values;
    }
}
