package brokerfromscratch.testkit.random;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The constructor or a public method of a class that describes the calls of a step.
 *
 * @param domains one for each parameter
 */
record Operation(Executable code, List<Domain> domains) {
    /** Returns the constructor, and then the methods by name. So the index of an operation is the same in each class loader. */
    static List<Operation> allOf(Class<?> type) {
        var methods = Arrays.stream(type.getDeclaredMethods())
            .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
            .filter(method -> !Set.of("toString", "close").contains(method.getName()))
            .sorted(Comparator.comparing(Method::getName));
        return Stream.<Executable>concat(Stream.of(type.getConstructors()[0]), methods)
            .map(code -> new Operation(code, Arrays.stream(code.getParameters()).map(Domain::of).toList())).toList();
    }

    /** @param object null for the constructor */
    Object invoke(Object object, List<Long> codes) throws ReflectiveOperationException {
        var arguments = new Object[codes.size()];
        Arrays.setAll(arguments, i -> domains.get(i).value(codes.get(i)));
        return code instanceof Method method ? method.invoke(object, arguments) : ((Constructor<?>) code).newInstance(arguments);
    }

    /** Returns the type in the {@code throws} clause that this exception has. */
    Optional<Class<?>> declared(Throwable thrown) {
        return Arrays.stream(code.getExceptionTypes()).filter(type -> type.isInstance(thrown)).findFirst();
    }
}
