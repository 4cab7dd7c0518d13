package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Token;
import com.github.difflib.DiffUtils;
import com.github.difflib.patch.DeltaType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The unit of a merge: code up to the next semicolon or brace, with the comments above it and at the end of its line.
 *
 * @param code without layout and comments. That of a closing brace includes the statement that opened it
 * @param key  the same without {@code final} and {@code this.}, which an IDE may add
 * @param text as it was typed, with the blanks before it, which begin at {@code start}
 */
record Statement(String code, String key, List<Token> tokens, int start, String text) {
    private static final Pattern LAYOUT_OF_COMMENT = Pattern.compile("[\\s/*]|</?p>");
    private static final Pattern ARGUMENTS = Pattern.compile("(?s)[(=].*");

    /** Divides some tokens of a source. */
    static List<Statement> in(String source, List<Token> tokens) {
        var statements = new ArrayList<Statement>();
        var openers = new ArrayList<List<String>>();
        for (int from = 0, to = 0; from < tokens.size(); from = to) {
            do {
                to++;
            } while (to < tokens.size() && !List.of(";", "{", "}").contains(tokens.get(to - 1).text()));
            var last = tokens.get(to - 1).text();
            var words = new ArrayList<>(Token.wordsOf(tokens.subList(from, to)));
            if (last.equals("{")) {
                openers.add(words);
            } else if (last.equals("}") && !openers.isEmpty()) {
                words.addAll(openers.remove(openers.size() - 1));
            }
            to = Part.afterComments(source, tokens, to);
            var start = Part.blanksBefore(source, tokens.get(from));
            var key = words.stream().filter(word -> !word.equals("final")).collect(Collectors.joining()).replace("this.", "");
            statements.add(new Statement(String.join("", words), key, tokens.subList(from, to), start,
                source.substring(start, tokens.get(to - 1).end())));
        }
        return statements;
    }

    /**
     * Returns for each statement the index of its counterpart in another version of the member, or -1. The order is the same on
     * both sides. Between equal statements, those that only begin alike are paired, and so are the first two and the last two.
     */
    static int[] align(List<Statement> from, List<Statement> to) {
        var pairs = new int[from.size()];
        Arrays.fill(pairs, -1);
        pairs[0] = 0;
        if (from.size() > 1 && to.size() > 1) {
            pairs[from.size() - 1] = to.size() - 1;
            align(from.subList(1, from.size() - 1), to.subList(1, to.size() - 1), 1, 1, true, pairs);
        }
        return pairs;
    }

    private static void align(List<Statement> from, List<Statement> to, int fromAt, int toAt, boolean isExact, int[] pairs) {
        Function<Statement, String> key = each -> isExact ? each.key : ARGUMENTS.matcher(each.key).replaceFirst("");
        for (var delta : DiffUtils.diff(from.stream().map(key).toList(), to.stream().map(key).toList(), true).getDeltas()) {
            var one = delta.getSource();
            var other = delta.getTarget();
            if (delta.getType() == DeltaType.EQUAL) {
                IntStream.range(0, one.size())
                    .forEach(index -> pairs[fromAt + one.getPosition() + index] = toAt + other.getPosition() + index);
            } else if (isExact) {
                align(from.subList(one.getPosition(), one.last() + 1), to.subList(other.getPosition(), other.last() + 1),
                    fromAt + one.getPosition(), toAt + other.getPosition(), false, pairs);
            }
        }
    }

    static List<String> keysOf(List<Statement> statements) {
        return statements.stream().map(Statement::key).toList();
    }

    /** Joins comments, without what a formatter may change when it wraps them. */
    static String wordingOf(List<Token> comments) {
        return LAYOUT_OF_COMMENT.matcher(comments.stream().map(Token::text).collect(Collectors.joining())).replaceAll("");
    }

    List<Token> comments() {
        return tokens.stream().filter(Token::isComment).toList();
    }

    Token firstCode() {
        return tokens.stream().filter(token -> !token.isComment()).findFirst().orElse(tokens.get(0));
    }

    int end() {
        return start + text.length();
    }
}
