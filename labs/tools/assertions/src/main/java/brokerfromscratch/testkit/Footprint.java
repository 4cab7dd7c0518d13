package brokerfromscratch.testkit;

import java.lang.reflect.Array;
import java.lang.reflect.Modifier;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Counts the values that an object keeps, in its fields and in all that they refer to. Unlike the heap, this never varies. */
public final class Footprint {
    private Footprint() {}

    /** Returns the number of values that {@code root} keeps, itself included. */
    public static long of(Object root) throws IllegalAccessException {
        var seen = Collections.newSetFromMap(new IdentityHashMap<>());
        var open = new ArrayDeque<>(List.of(root));
        var values = 0L;
        while (!open.isEmpty()) {
            var object = open.pop();
            values++;
            if (seen.add(object)) {
                values += words(object);
                parts(object).stream().filter(Objects::nonNull).forEach(open::push);
            }
        }
        return values;
    }

    private static long words(Object object) {
        if (object instanceof BitSet bits) {
            return bits.size() / Long.SIZE;
        } else if (object instanceof BigInteger number) {
            return number.bitLength() / Long.SIZE;
        } else if (object instanceof CharSequence text) {
            return text.length() / Long.BYTES;
        }
        return object.getClass().isArray() ? Array.getLength(object) : 0;
    }

    private static List<Object> parts(Object object) throws IllegalAccessException {
        var parts = new ArrayList<>();
        if (object instanceof Map<?, ?> map) {
            parts.addAll(map.keySet());
            parts.addAll(map.values());
        } else if (object instanceof Collection<?> collection) {
            parts.addAll(collection);
        } else if (object instanceof Object[] array) {
            parts.addAll(Arrays.asList(array));
        }
        for (Class<?> type = object.getClass(); type != null; type = type.getSuperclass()) {
            for (var field : type.getDeclaredFields()) {
                if (!type.getModule().isNamed() && !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
                    parts.add(field.get(object));
                }
            }
        }
        return parts;
    }
}
