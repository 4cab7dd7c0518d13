package brokerfromscratch.testkit.shell;

import brokerfromscratch.brokers.ProgramNode;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Runs a learner's broker until its standard input ends. So it ends with JShell, even where that runs no shutdown hook. */
final class OwnBrokerMain {
    private static final List<Class<?>> ARGUMENTS = List.of(String[].class);

    private OwnBrokerMain() {}

    public static void main(String[] arguments) throws Throwable {
        var guard = new Thread(OwnBrokerMain::haltAfterInput, "end with JShell");
        guard.setDaemon(true);
        guard.start();
        launch(Class.forName(ProgramNode.MAIN_CLASS), arguments);
    }

    /** Calls what {@code java} would call: a {@code main} doesn't have to be public or static, or to have a parameter. */
    static void launch(Class<?> program, String[] arguments) throws Throwable {
        var main = mainOf(program);
        main.setAccessible(true);
        var call = MethodHandles.lookup().unreflect(main).asFixedArity();       // unlike Method.invoke, it wraps no exception
        if (!Modifier.isStatic(main.getModifiers())) {
            call = call.bindTo(MethodHandles.privateLookupIn(program, MethodHandles.lookup())
                .findConstructor(program, MethodType.methodType(void.class)).invoke());
        }
        call.invokeWithArguments(main.getParameterCount() == 0 ? List.of() : List.of((Object) arguments));
    }

    private static Method mainOf(Class<?> program) throws NoSuchMethodException {
        var declared = Stream.<Class<?>>iterate(program, Objects::nonNull, Class::getSuperclass)
            .flatMap(type -> Stream.of(type.getDeclaredMethods()));
        return Stream.concat(declared, Stream.of(program.getMethods()))
            .filter(method -> method.getName().equals("main") && !Modifier.isPrivate(method.getModifiers()))
            .filter(method -> method.getParameterCount() == 0 || List.of(method.getParameterTypes()).equals(ARGUMENTS))
            .max(Comparator.comparingInt(Method::getParameterCount))
            .orElseThrow(() -> new NoSuchMethodException(program.getName() + " needs a method `void main(String[] arguments)`"));
    }

    private static void haltAfterInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException brokenPipe) {
            // JShell has ended, too
        }
        Runtime.getRuntime().halt(0);
    }
}
