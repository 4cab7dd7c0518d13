package ownbroker;

import org.junit.platform.commons.support.ReflectionSupport;

/** Reaches the broker's private fields. Its clock can't be replaced, so tests change the times that it has stored. */
final class PrivateFields {
    private PrivateFields() {}

    @SuppressWarnings("unchecked")
    static <T> T read(Object owner, String name) {
        try {
            return (T) ReflectionSupport.makeAccessible(owner.getClass().getDeclaredField(name)).get(owner);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static void write(Object owner, String name, Object value) {
        try {
            ReflectionSupport.makeAccessible(owner.getClass().getDeclaredField(name)).set(owner, value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
