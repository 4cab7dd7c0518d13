package brokerfromscratch.testkit.shell;

/** Reads the fields of Kafka's classes for which Kafka has no method. Any release of Kafka can rename them. */
final class PrivateFields {
    private PrivateFields() {}

    static <T> T read(Object owner, String name) throws ReflectiveOperationException {
        return read(owner.getClass(), owner, name);
    }

    static <T> T readStatic(Class<?> type, String name) throws ReflectiveOperationException {
        return read(type, null, name);
    }

    @SuppressWarnings("unchecked")                              // the caller knows the field's type
    private static <T> T read(Class<?> lowest, Object owner, String name) throws ReflectiveOperationException {
        for (Class<?> type = lowest; type != null; type = type.getSuperclass()) {
            for (var field : type.getDeclaredFields()) {
                if (field.getName().equals(name)) {
                    field.setAccessible(true);
                    return (T) field.get(owner);
                }
            }
        }
        throw new NoSuchFieldException(name);
    }
}
