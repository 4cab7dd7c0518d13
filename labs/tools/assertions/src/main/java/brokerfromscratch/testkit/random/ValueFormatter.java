package brokerfromscratch.testkit.random;

import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes arguments and results for a reader. An object of the learner's gets the name of a variable. */
final class ValueFormatter {
    private static final int MOST_ELEMENTS = 8;
    private static final int MOST_BYTES = 24;
    private static final int LONGEST_TEXT = 200;
    private static final int DEEPEST = 5;

    private final Lessons lessons;
    private final List<String> shown;
    private final Map<Object, String> variables = new IdentityHashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private boolean hasHidden;

    /** @param shown see {@link Shown} */
    ValueFormatter(Lessons lessons, List<String> shown) {
        this.lessons = lessons;
        this.shown = shown;
    }

    /** Returns the texts of those parameters or components that are shown. */
    List<String> those(List<String> names, IntFunction<String> text) {
        var all = names.stream().noneMatch(shown::contains);
        var texts = IntStream.range(0, names.size()).filter(i -> all || shown.contains(names.get(i))).mapToObj(text).toList();
        return texts.size() == names.size() ? texts : Stream.concat(texts.stream(), Stream.of("...")).toList();
    }

    /** True if the content of some value could not be shown. */
    boolean hasHidden() {
        return hasHidden;
    }

    String of(Object value) {
        return of(value, DEEPEST);
    }

    private String of(Object value, int depth) {
        try {
            if (value == null) {
                return "null";
            }
            return depth == 0 ? "..." : described(value, part -> of(part, depth - 1));
        } catch (ReflectiveOperationException | RuntimeException e) {          // a broken toString must not change the case
            return hidden(value.getClass());
        }
    }

    private String described(Object value, Function<Object, String> inner) throws ReflectiveOperationException {
        var type = value.getClass();
        if (value instanceof String text) {
            return text.length() > 60 ? "\"%s...\" (%d characters)".formatted(text.substring(0, 20), text.length())
                : '"' + text + '"';
        } else if (value instanceof byte[] bytes) {
            return bytes(ByteBuffer.wrap(bytes));
        } else if (value instanceof ByteBuffer buffer) {
            return bytes(buffer);
        } else if (value instanceof Optional<?> optional) {
            return optional.map(present -> "Optional[" + inner.apply(present) + "]").orElse("Optional.empty");
        } else if (value instanceof Collection<?> elements) {
            return "[" + some(elements, inner) + "]";
        } else if (value instanceof Map<?, ?> map) {
            return "{" + some(map.entrySet(), each -> inner.apply(each.getKey()) + "=" + inner.apply(each.getValue())) + "}";
        } else if (type.isRecord()
                && (lessons.isLearners(type.getName()) || value.toString().startsWith(type.getSimpleName() + "["))) {
            return components(value, inner);
        } else if (isVariable(value)) {
            return variables.computeIfAbsent(value, any -> newVariable(type.getSimpleName()));
        }
        return type.getMethod("toString").getDeclaringClass() == Object.class ? hidden(type) : clipped(value.toString());
    }

    private boolean isVariable(Object value) {
        var type = value.getClass();
        return !type.isRecord() && !(value instanceof Enum) && !type.getName().contains("$") && !type.isArray()
            && type.getClassLoader() instanceof FreshClassLoader
            && (lessons.isLearners(type.getName()) || lessons.isLearners(type.getSuperclass().getName()));
    }

    private String newVariable(String className) {
        var count = counts.merge(className, 1, Integer::sum);
        return variable(className) + (count == 1 ? "" : count);
    }

    static String variable(String className) {
        return Character.toLowerCase(className.charAt(0)) + className.substring(1);
    }

    private String hidden(Class<?> type) {
        hasHidden = true;
        return type.isHidden() || type.isAnonymousClass() ? "..." : "<" + type.getSimpleName() + ">";
    }

    private String components(Object value, Function<Object, String> inner) throws ReflectiveOperationException {
        var names = Stream.of(value.getClass().getRecordComponents()).map(RecordComponent::getName).toList();
        var parts = new ArrayList<Object>();
        for (var name : names) {
            var field = value.getClass().getDeclaredField(name);
            field.setAccessible(true);
            parts.add(field.get(value));
        }
        return value.getClass().getSimpleName() + those(names, i -> names.get(i) + "=" + inner.apply(parts.get(i)));
    }

    private static <T> String some(Collection<T> elements, Function<? super T, String> text) {
        return elements.stream().limit(MOST_ELEMENTS).map(text).collect(Collectors.joining(", "))
            + (elements.size() > MOST_ELEMENTS ? ", ... %d in all".formatted(elements.size()) : "");
    }

    private static String bytes(ByteBuffer buffer) {
        var bytes = new byte[Math.min(buffer.remaining(), MOST_BYTES)];
        buffer.get(buffer.position(), bytes);
        var text = new String(bytes, StandardCharsets.ISO_8859_1);
        var isText = text.matches("[ -~]+") && buffer.position() == 0;
        var shown = isText ? '"' + text + '"' : HexFormat.ofDelimiter(" ").formatHex(bytes);
        var content = buffer.remaining() > MOST_BYTES || bytes.length == 0 ? "" : ": " + shown;
        return "<" + buffer.remaining() + (buffer.remaining() == 1 ? " byte" : " bytes")
            + (buffer.position() == 0 ? "" : " from position " + buffer.position()) + content + ">";
    }

    private static String clipped(String text) {
        return text.length() <= LONGEST_TEXT ? text
            : text.substring(0, LONGEST_TEXT / 2) + " ... " + text.substring(text.length() - LONGEST_TEXT / 4);
    }
}
