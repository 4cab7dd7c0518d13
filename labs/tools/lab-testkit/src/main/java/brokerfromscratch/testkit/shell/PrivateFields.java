package brokerfromscratch.testkit.shell;

/** Reads the fields of Kafka's classes for which Kafka has no method. Any release of Kafka can rename them. */
final class PrivateFields {
    private PrivateFields() {}

    @SuppressWarnings("unchecked")                              // the caller knows the field's type
    static <T> T read(Object owner, String name) throws ReflectiveOperationException {
        for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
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
