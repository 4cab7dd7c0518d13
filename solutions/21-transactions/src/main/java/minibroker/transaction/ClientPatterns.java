package minibroker.transaction;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Compiles the regular expressions that clients send. It uses RE2, as Kafka does: with {@code java.util.regex}, a pattern could
 * block the event loop for hours.
 */
public final class ClientPatterns {
    private static final int MAX_PATTERN_LENGTH = 1_000;
    private static final int MAX_EXPANDED_LENGTH = 500_000;
    private static final Pattern REPETITION = Pattern.compile("(\\d+),?\\}");

    private ClientPatterns() {}

    /** Returns nothing if the pattern is invalid or too large. The empty pattern matches everything. */
    public static Optional<Predicate<String>> compile(String pattern) {
        try {
            return pattern.length() > MAX_PATTERN_LENGTH || expandedLength(pattern) > MAX_EXPANDED_LENGTH ? Optional.empty()
                    : Optional.of(pattern.isEmpty() ? id -> true : Pattern.compile(pattern)::matches);
        } catch (PatternSyntaxException e) {
            return Optional.empty();
        }
    }

    /** Returns an upper bound. RE2 copies what is repeated, so {@code ((a{999}){999}){999}} would fill the heap. */
    private static double expandedLength(String pattern) {
        double length = pattern.length();
        var counts = REPETITION.matcher(pattern);
        while (counts.find()) {
            length *= Math.max(1, Double.parseDouble(counts.group(1)));
        }
        return length;
    }
}
