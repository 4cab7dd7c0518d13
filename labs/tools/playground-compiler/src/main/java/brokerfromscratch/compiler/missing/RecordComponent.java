package brokerfromscratch.compiler.missing;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;

/** A component of a record, which is found by the field that stores it. */
public final class RecordComponent {
    private final Field field;
    private final Method accessor;

    public RecordComponent(Field field) throws NoSuchMethodException {
        this.field = field;
        this.accessor = field.getDeclaringClass().getDeclaredMethod(field.getName());
    }

    public Type getGenericType() {
        return field.getGenericType();
    }

    public Method getAccessor() {
        return accessor;
    }
}
