package brokerfromscratch.testkit.random;

import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The values of one parameter. Each one has a code, which is the number itself, or the index of a text or of a constant. So
 * generating and reducing work with numbers only, and a call fits the classes of any loader.
 *
 * @param texts empty unless the type is String
 */
record Domain(Class<?> type, long min, long max, List<String> texts) {
    private static final long LARGEST_SAFE = 1L << 42;
    private static final List<String> TEXTS = List.of("a", "b", "", "null", "c", "\u00e9\u20ac", "x".repeat(128),
        "x".repeat(17_000));
    private static final Map<Class<?>, Long> LARGEST = Map.of(byte.class, (long) Byte.MAX_VALUE, short.class,
        (long) Short.MAX_VALUE, int.class, (long) Integer.MAX_VALUE, long.class, Long.MAX_VALUE);

    static Domain of(Parameter parameter) {
        var type = parameter.getType();
        if (type == String.class) {
            var given = parameter.getAnnotation(OneOf.class);
            var texts = given == null ? TEXTS : List.of(given.value());
            return new Domain(type, 0, texts.size() - 1, texts);
        }
        if (type == boolean.class || type.isEnum()) {
            return new Domain(type, 0, type.isEnum() ? type.getEnumConstants().length - 1 : 1, List.of());
        }
        long largest = Objects.requireNonNull(LARGEST.get(type), () -> "there are no random values for " + parameter);
        var from = parameter.getAnnotation(From.class);
        var upTo = parameter.getAnnotation(UpTo.class);
        return new Domain(type, from != null ? from.value() : upTo != null ? 0 : -largest - 1,
            upTo != null ? upTo.value() : from != null ? Math.min(largest, LARGEST_SAFE) : largest, List.of());
    }

    boolean isNumber() {
        return LARGEST.containsKey(type);
    }

    boolean contains(long code) {
        return code >= min && code <= max;
    }

    /** Returns the code that is nearest to 0. */
    long simplest() {
        return Math.max(min, Math.min(max, 0));
    }

    /** Each text is a new object, like one from the network, so that {@code ==} does not work by luck. */
    Object value(long code) {
        if (!isNumber()) {
            return type == boolean.class ? (Object) (code == 1) : type.isEnum() ? type.getEnumConstants()[(int) code]
                : texts.get((int) code).equals("null") ? null : new String(texts.get((int) code));
        }
        return type == long.class ? (Object) code : type == int.class ? (Object) (int) code
            : type == short.class ? (Object) (short) code : (Object) (byte) code;
    }

    /** Returns the value as Java source. */
    String literal(long code) {
        var value = value(code);
        if (value instanceof String text) {
            return text.matches("x{100,}") ? "\"x\".repeat(" + text.length() + ")" : text.chars()
                .mapToObj(c -> c > '~' ? "\\u%04x".formatted(c) : c == '\t' ? "\\t" : Character.toString(c))
                .collect(Collectors.joining("", "\"", "\""));
        }
        if (value instanceof Enum<?> constant) {
            return type.getCanonicalName() + "." + constant.name();
        }
        return type == short.class || type == byte.class ? "(" + type + ") " + code
            : value instanceof Long && code != (int) code ? code + "L" : String.valueOf(value);
    }
}
