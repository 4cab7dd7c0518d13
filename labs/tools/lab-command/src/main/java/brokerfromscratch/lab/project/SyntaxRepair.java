package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.ParsedFile;
import brokerfromscratch.lab.pieces.Token;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A file without the member that has a syntax error. One missing brace would otherwise hide all the answers below it.
 *
 * @param rest    has empty lines in place of that member. If no single member is at fault, it is the whole file
 * @param dropped the statements of that member
 */
record SyntaxRepair(ParsedFile rest, int errorLine, List<Statement> dropped) {
    /** The start of a line that is indented once and follows a blank line, or the last brace of the file. */
    private static final Pattern BOUNDARY = Pattern.compile("(?<=\n\n)(?=( {2}| {4}|\t)[^\\s}])|(?=}\\s*\\z)");
    private static final Pattern END_OF_CLASS = Pattern.compile("(?m)^}");
    private static final Pattern START_OF_MEMBER = Pattern.compile("(?m)^\\h*(" + String.join("|",
        "(private|protected|public|static)\\b",
        "(final )?(class|interface|enum|record) \\w",
        "(?!(return|throw|new|else|assert|yield|case)\\b)[\\w<@][\\w<>\\[\\].,?\\h]*\\h\\w+\\h*\\([^;\n]*$") + ")"); // Type name(

    /** Returns true if a text can be parsed as the body of a class. */
    static boolean isMembers(String text) {
        return ParsedFile.of("class A {" + text + "\n}").errorLine() == 0;
    }

    static SyntaxRepair of(ParsedFile broken) {
        return afterLastBrace(broken.text()).orElseGet(() -> withinClass(broken));
    }

    /**
     * Returns false if another member may follow the dropped method. Both the braces and the indentation of such code can be
     * wrong, so this looks for declarations.
     */
    boolean dropsOnlyOneMethod() {
        var declaresMember = dropped.stream().skip(1).anyMatch(each -> START_OF_MEMBER.matcher(each.text()).find());
        return !declaresMember && !continuesAfterMethod();
    }

    /** A field can look like a local variable, but it follows a brace that closes the method or is indented like its header. */
    private boolean continuesAfterMethod() {
        var words = dropped.stream().flatMap(each -> Token.wordsOf(each.tokens()).stream()).toList();
        var isClosed = Collections.frequency(words, "}") >= Collections.frequency(words, "{");
        var text = dropped.stream().map(Statement::text).collect(Collectors.joining());
        var indentation = text.replaceFirst("(?s)\n*(\\h*).*", "$1");
        var looksClosed = text.contains("\n" + indentation + "}");
        var endsWithBrace = Token.wordsOf(dropped.get(dropped.size() - 1).tokens()).contains("}");
        return (isClosed || looksClosed) && !endsWithBrace;
    }

    /** Finds a member that was pasted below the end of its class. The member above it isn't at fault. */
    private static Optional<SyntaxRepair> afterLastBrace(String text) {
        for (int end : END_OF_CLASS.matcher(text).results().map(MatchResult::end).toList()) {
            var below = Token.allIn(text).stream().filter(token -> token.start() >= end).toList();
            if (Token.wordsOf(below).isEmpty() || !isMembers(text.substring(end))) {
                continue;
            }
            var above = ParsedFile.of(text.substring(0, end) + "\n");
            if (above.errorLine() == 0) {
                var pasted = Statement.in(text, below);
                return Optional.of(new SyntaxRepair(above, Place.of("", text, pasted.get(0).firstCode()).line(), pasted));
            }
        }
        return Optional.empty();
    }

    private static SyntaxRepair withinClass(ParsedFile broken) {
        var text = broken.text();
        var starts = BOUNDARY.matcher(text).results().map(MatchResult::start).toList();
        var candidates = new ArrayList<String>();
        for (int index = 0; index + 1 < starts.size(); index++) {
            var member = text.substring(starts.get(index), starts.get(index + 1));
            candidates.add(text.substring(0, starts.get(index)) + member.replaceAll("[^\n]", "")
                + text.substring(starts.get(index + 1)));
        }
        var parsed = ParsedFile.of(candidates);
        for (int index = 0; index < parsed.size(); index++) {
            if (parsed.get(index).errorLine() == 0) {
                var start = starts.get(index);
                var tokens = Token.allIn(text.substring(0, starts.get(index + 1))).stream()
                    .filter(token -> token.start() >= start);
                return new SyntaxRepair(parsed.get(index), broken.errorLine(), Statement.in(text, tokens.toList()));
            }
        }
        return new SyntaxRepair(broken, broken.errorLine(), List.of());
    }
}
