package brokerfromscratch.lab.slips;

import com.github.difflib.DiffUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The tokens of a member or a statement. */
record Code(List<Token> tokens) {
    static final Code NONE = new Code(List.of());

    int size() {
        return tokens.size();
    }

    boolean isEmpty() {
        return tokens.isEmpty();
    }

    Token first() {
        return tokens.get(0);
    }

    Token last() {
        return tokens.get(size() - 1);
    }

    List<String> words() {
        return tokens.stream().map(Token::word).toList();
    }

    List<String> shape() {
        return tokens.stream().map(Token::shape).toList();
    }

    /** Returns this code as it was typed. */
    String text() {
        return isEmpty() ? "" : first().source().text().substring(first().offset(), last().end());
    }

    List<Code> lines() {
        return tokens.stream().collect(Collectors.groupingBy(token -> token.offset() - token.column(), TreeMap::new,
            Collectors.toList())).values().stream().map(Code::new).toList();
    }

    /** Splits this code after each semicolon and brace, so line breaks don't matter. */
    List<Code> statements() {
        var statements = new ArrayList<Code>();
        for (int start = 0, end = 1; end <= size(); end++) {
            if (end == size() || List.of(";", "{", "}").contains(tokens.get(end - 1).word())) {
                statements.add(new Code(tokens.subList(start, end)));
                start = end;
            }
        }
        return statements;
    }

    /** Returns the number of leading tokens that are the same in both. */
    int commonStart(Code other) {
        return (int) IntStream.range(0, Math.min(size(), other.size()))
            .takeWhile(index -> tokens.get(index).matches(other.tokens.get(index))).count();
    }

    boolean matches(Code other) {
        return size() == other.size() && commonStart(other) == size();
    }

    /** Counts the tokens that only one side has, whatever the local variables are called. */
    int distanceTo(Code other) {
        return isEmpty() || other.isEmpty() ? size() + other.size() : DiffUtils.diff(shape(), other.shape()).getDeltas().stream()
            .mapToInt(delta -> delta.getSource().size() + delta.getTarget().size()).sum();
    }

    /** Counts the tokens of the statements that both have. */
    int sharedWith(Code other) {
        var shapes = new ArrayList<>(other.statements().stream().map(Code::shape).toList());
        var count = 0;
        for (var statement : statements()) {
            count += shapes.remove(statement.shape()) ? statement.size() : 0;
        }
        return count;
    }

    /** True if the two share at least half of their tokens. */
    boolean resembles(Code other) {
        return 2 * distanceTo(other) <= size() + other.size();
    }
}
