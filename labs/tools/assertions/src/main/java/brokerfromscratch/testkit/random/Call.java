package brokerfromscratch.testkit.random;

import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One line of a case.
 *
 * @param object    0 or 1
 * @param operation its index; 0 is the constructor
 * @param codes     of the arguments, see {@link Domain}
 * @param times     how often it is made; usually 1
 */
record Call(int object, int operation, List<Long> codes, int times) {
    Call with(int index, long code) {
        var changed = new ArrayList<>(codes);
        changed.set(index, code);
        return new Call(object, operation, changed, times);
    }

    Call repeated(long newTimes) {
        return new Call(object, operation, codes, (int) newTimes);
    }

    /** Returns a word without blanks, such as {@code a2_0_-1x130}: the object, the operation, the codes, and how often. */
    String word() {
        return (object == 0 ? "a" : "b") + operation + codes.stream().map(code -> "_" + code).collect(Collectors.joining())
            + (times == 1 ? "" : "x" + times);
    }

    static Call ofWord(String word) {
        var parts = (word.substring(1) + "x1").split("x");
        var numbers = Arrays.stream(parts[0].split("_")).map(Long::valueOf).toList();
        return new Call(word.charAt(0) - 'a', numbers.get(0).intValue(), numbers.subList(1, numbers.size()),
            Integer.parseInt(parts[1]));
    }

    /** Returns the line for JShell. A comment names the arguments, if the class was compiled with their names. */
    String source(List<Operation> operations, String variable) {
        var code = operations.get(operation).code();
        var arguments = IntStream.range(0, codes.size())
            .mapToObj(i -> operations.get(operation).domains().get(i).literal(codes.get(i)))
            .collect(Collectors.joining(", ", "(", ");"));
        var loop = times > 1 ? "for (int i = 0; i < " + times + "; i++) " : "";
        var line = operation == 0 ? "var " + variable + " = new " + code.getDeclaringClass().getSimpleName() + arguments
            : loop + variable + "." + code.getName() + arguments;
        var names = Arrays.stream(code.getParameters()).filter(Parameter::isNamePresent).map(Parameter::getName).toList();
        return names.isEmpty() ? line : "%-44s // %s".formatted(line, String.join(", ", names));
    }
}
