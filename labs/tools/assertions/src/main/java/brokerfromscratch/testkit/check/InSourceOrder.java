package brokerfromscratch.testkit.check;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.MethodDescriptor;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;

/** Runs checks in the order of the source file, easiest first. A class file does not guarantee the order of its methods. */
public final class InSourceOrder implements MethodOrderer {
    /**
     * Prefix of a parameter. It is followed by the class's name, and the value lists the methods in order, separated by
     * commas. Without it, as in an IDE, the line numbers in the class file decide.
     */
    static final String PARAMETER = "brokerfromscratch.order.";

    @Override
    public void orderMethods(MethodOrdererContext context) {
        var methods = context.getConfigurationParameter(PARAMETER + context.getTestClass().getName());
        var order = by(methods.map(names -> List.of(names.split(","))).orElseGet(() -> byLine(context.getTestClass())));
        context.getMethodDescriptors().sort(Comparator.comparing(MethodDescriptor::getMethod, order));
    }

    /** Returns the name of the method for each line of code. */
    private static List<String> byLine(Class<?> type) {
        var methods = new TreeMap<Integer, String>();
        try (var file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            for (var method : ClassFile.of().parse(file.readAllBytes()).methods()) {
                method.code().flatMap(code -> code.findAttribute(Attributes.lineNumberTable())).ifPresent(table ->
                    table.lineNumbers().forEach(line -> methods.putIfAbsent(line.lineNumber(), method.methodName().toString())));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.copyOf(methods.values());
    }

    static Comparator<Method> by(List<String> methods) {
        return Comparator.<Method>comparingInt(method -> {
            var at = methods.indexOf(method.getName());
            return at < 0 ? Integer.MAX_VALUE : at;
        }).thenComparing(Method::getName);
    }
}
