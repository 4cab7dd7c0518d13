package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.pieces.Token;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds what somebody has written beyond the texts that everybody has: the starters and the hints. Only this part can be a
 * copy. Layout, comments, imports and braces do not count.
 */
final class OwnCode {
    /** So many tokens in a row must be in a known text. Shorter runs are the same by chance. */
    private static final int RUN = 5;

    /** Two people can write fewer words in the same way by chance, for example between the lines of a hint. */
    private static final int FEWEST_WORDS = 15;

    private static final Set<String> LAYOUT = Set.of("{", "}", ";", "final");
    private static final Set<String> COMPARISONS = Set.of("==", "!=", "<=", ">=");

    private final Set<List<String>> knownRuns = new HashSet<>();

    OwnCode(Stream<String> known) {
        known.map(OwnCode::tokens).forEach(tokens ->
            IntStream.rangeClosed(RUN, tokens.size()).forEach(end -> knownRuns.add(tokens.subList(end - RUN, end))));
    }

    /** Returns true if a source has no fingerprint, whatever is known. */
    static boolean isTooShort(String source) {
        return words(tokens(source)) < FEWEST_WORDS;
    }

    /** Returns a hash of the own part of a source. It is empty if that part is too short to tell anything. */
    Optional<String> fingerprint(String source) {
        var own = in(source);
        return words(own) < FEWEST_WORDS ? Optional.empty() : Optional.of(TextFiles.hash(String.join(" ", own)));
    }

    private List<String> in(String source) {
        var tokens = tokens(source);
        var known = new BitSet();
        IntStream.rangeClosed(RUN, tokens.size()).filter(end -> knownRuns.contains(tokens.subList(end - RUN, end)))
            .forEach(end -> known.set(end - RUN, end));
        return IntStream.range(0, tokens.size()).filter(i -> !known.get(i)).mapToObj(tokens::get).toList();
    }

    private static long words(List<String> tokens) {
        return tokens.stream().filter(token -> token.length() > 1 || Character.isLetterOrDigit(token.charAt(0))).count();
    }

    /** A comparison such as {@code ==} counts as two signs, not as a word. */
    private static List<String> tokens(String text) {
        return Token.wordsOf(withoutYamlComments(text.replaceAll("(?m)^import [^;\\n]*;", ""))).stream()
            .flatMap(token -> COMPARISONS.contains(token) ? Stream.of(token.split("")) : Stream.of(token))
            .filter(token -> !LAYOUT.contains(token)).toList();
    }

    private static List<Token> withoutYamlComments(String text) {
        var tokens = new ArrayList<Token>();
        var endOfComment = 0;
        for (var token : Token.allIn(text)) {
            if (token.start() < endOfComment) {
                continue;
            }
            if (token.text().equals("#") && (token.start() == 0 || Character.isWhitespace(text.charAt(token.start() - 1)))) {
                var endOfLine = text.indexOf('\n', token.start());
                endOfComment = endOfLine < 0 ? text.length() : endOfLine;
            } else {
                tokens.add(token);
            }
        }
        return tokens;
    }
}
