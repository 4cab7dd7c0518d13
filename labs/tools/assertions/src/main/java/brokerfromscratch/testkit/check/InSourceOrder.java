package brokerfromscratch.testkit.check;

import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.MethodDescriptor;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;

/** Runs checks in the order of the source file, easiest first. A class file does not guarantee the order of its methods. */
public final class InSourceOrder implements MethodOrderer {
    /**
     * Prefix of a parameter. It is followed by the class's name, and the value lists the methods in order, separated by
     * commas.
     */
    static final String PARAMETER = "brokerfromscratch.order.";

    @Override
    public void orderMethods(MethodOrdererContext context) {
        var methods = context.getConfigurationParameter(PARAMETER + context.getTestClass().getName()).orElse("");
        var order = by(List.of(methods.split(",")));
        context.getMethodDescriptors().sort(Comparator.comparing(MethodDescriptor::getMethod, order));
    }

    static Comparator<Method> by(List<String> methods) {
        return Comparator.<Method>comparingInt(method -> {
            var at = methods.indexOf(method.getName());
            return at < 0 ? Integer.MAX_VALUE : at;
        }).thenComparing(Method::getName);
    }
}
