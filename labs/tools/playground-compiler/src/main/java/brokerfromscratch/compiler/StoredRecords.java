package brokerfromscratch.compiler;

import org.teavm.extension.introspect.IntrospectClass;
import org.teavm.extension.spi.reflection.SimpleReflectionPolicy;

/** Keeps what reflection needs to know about the broker's records, because {@code FieldFormat} stores metadata with it. */
public final class StoredRecords extends SimpleReflectionPolicy {
    @Override
    protected void setup() {
        selectClasses(inPackage("minibroker", true).and(IntrospectClass::isRecord))
            .reflectableFields(INSTANCE)
            .reflectableMethods(method -> method.isConstructor()
                || method.parameters().isEmpty() && method.declaringClass().declaredField(method.name()) != null);
    }
}
