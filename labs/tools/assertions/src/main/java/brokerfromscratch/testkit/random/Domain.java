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
        if (from == null && upTo == null) {
            return new Domain(type, -largest - 1, largest, List.of());
        }
        var min = from == null ? 0 : from.value();
        var max = upTo == null ? Math.min(largest, LARGEST_SAFE) : upTo.value();
        return new Domain(type, min, max, List.of());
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

    /** Returns the value of a code. A text is a new object, like one from the network, so {@code ==} does not work by luck. */
    Object value(long code) {
        if (type.isEnum()) {
            return type.getEnumConstants()[(int) code];
        } else if (type == String.class) {
            var text = texts.get((int) code);
            return text.equals("null") ? null : new String(text);
        }
        return switch (type.getName()) {
            case "boolean" -> Boolean.valueOf(code == 1);
            case "byte" -> Byte.valueOf((byte) code);
            case "short" -> Short.valueOf((short) code);
            case "int" -> Integer.valueOf((int) code);
            default -> Long.valueOf(code);
        };
    }

    /** Returns the value as Java source. */
    String literal(long code) {
        var value = value(code);
        if (value instanceof String text) {
            return quoted(text);
        }
        if (value instanceof Enum<?> constant) {
            return type.getCanonicalName() + "." + constant.name();
        }
        if (type == short.class || type == byte.class) {
            return "(" + type + ") " + code;
        }
        return value instanceof Long && code != (int) code ? code + "L" : String.valueOf(value);
    }

    private static String quoted(String text) {
        if (text.matches("x{100,}")) {
            return "\"x\".repeat(" + text.length() + ")";
        }
        return text.chars().mapToObj(Domain::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int letter) {
        if (letter > '~') {
            return "\\u%04x".formatted(letter);
        }
        return letter == '\t' ? "\\t" : Character.toString(letter);
    }
}
