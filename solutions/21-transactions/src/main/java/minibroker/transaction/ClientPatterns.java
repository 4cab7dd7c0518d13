package minibroker.transaction;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compiles the regular expressions that clients send. It uses RE2, as Kafka does: with {@code java.util.regex}, a pattern could
 * block the event loop for hours.
 */
public final class ClientPatterns {
    private static final int MAX_PATTERN_BYTES = 30_000;        // a group stores it as a string, with a length of 16 bits
    private static final int MAX_EXPANDED_SIZE = 50_000;
    private static final int MAX_DEPTH = 100;
    private static final int MAX_UNICODE_CLASSES = 500;         // \pL is a table of hundreds of ranges

    // The parts of RE2's syntax in which a parenthesis or a brace is only a character. RE2 itself rejects those without an end.
    private static final String ESCAPE = "\\\\(?:[pPx]\\{[^}]*\\}?|[pP].|x..|[0-7]{1,3}|.)";
    private static final String UP_TO = "(?:-(?:" + ESCAPE + "|[^\\]]))?";
    private static final String CLASS = "\\[\\^?(?:\\]" + UP_TO + ")?(?:\\[:\\^?[a-z]+:\\]|\\\\[dDsSwW]"
            + "|\\\\[pP](?:\\{[^}]*\\}?|.)|(?:" + ESCAPE + "|[^\\]])" + UP_TO + ")*\\]?";
    private static final Pattern TOKEN = Pattern.compile("(?P<nothing>\\\\Q\\\\E|\\(\\?[a-zA-Z-]*\\))|\\\\Q.*?(?:\\\\E|$)|"
            + ESCAPE + "|" + CLASS + "|\\{(?:\\d+,)?(?P<count>\\d+),?\\}|.", Pattern.DOTALL);
    /** RE2/J looks for the other case of each character of a range, and for some, such as U+1C80, it never stops. */
    private static final Pattern IGNORES_CASE_OF_RARE_LETTERS =
            Pattern.compile("\\(\\?[a-zA-Z]*i.*(?:\\\\x\\{|[^\\x00-\\x{52F}])", Pattern.DOTALL);

    private ClientPatterns() {}

    /** Returns nothing if the pattern is invalid or too large. The empty pattern matches everything. */
    public static Optional<Predicate<String>> compile(String pattern) {
        if (pattern.isEmpty()) {
            return Optional.of(name -> true);
        }
        if (pattern.getBytes(StandardCharsets.UTF_8).length > MAX_PATTERN_BYTES || isTooLargeWhenExpanded(pattern)
                || pattern.split("\\\\[pP]").length > MAX_UNICODE_CLASSES
                || IGNORES_CASE_OF_RARE_LETTERS.matcher(pattern).find()) {
            return Optional.empty();
        }
        try {
            var compiled = Pattern.compile(pattern);
            return Optional.of(name -> matches(compiled, name));
        } catch (PatternSyntaxException | StackOverflowError e) {
            return Optional.empty();
        }
    }

    /** RE2/J needs a stack frame for each optional part in a row. Thousands of them must not end the event loop. */
    private static boolean matches(Pattern pattern, String name) {
        try {
            return pattern.matches(name);
        } catch (StackOverflowError e) {
            return false;
        }
    }

    /**
     * RE2 copies what is repeated, so {@code ((a{999}){999}){999}} would fill the heap. A repetition multiplies only the
     * character, class or group before it. So nested repetitions multiply, and those that follow each other add.
     */
    private static boolean isTooLargeWhenExpanded(String pattern) {
        var groupStarts = new ArrayDeque<Double>();             // the size before each group that is open
        var size = 0.0;
        var lastStart = 0.0;                                    // the size before the part that a repetition would copy
        var token = TOKEN.matcher(pattern);
        while (size <= MAX_EXPANDED_SIZE && groupStarts.size() <= MAX_DEPTH && token.find()) {
            var text = token.group();
            if (token.group("count") != null) {
                size += (size - lastStart) * Math.max(0, Double.parseDouble(token.group("count")) - 1);
            } else if (text.equals("(")) {
                groupStarts.push(size++);
            } else if (text.equals(")") && !groupStarts.isEmpty()) {
                lastStart = groupStarts.pop();
            } else if (token.group("nothing") == null) {
                lastStart = "*+?".contains(text) ? lastStart : size;
                size += text.startsWith("\\Q") ? text.length() : 1;
            }
        }
        return size > MAX_EXPANDED_SIZE || groupStarts.size() > MAX_DEPTH;
    }
}
