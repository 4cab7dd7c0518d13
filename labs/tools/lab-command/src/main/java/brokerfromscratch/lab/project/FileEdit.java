package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Token;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Collects replacements in the text of a reader's file. Our lines get the file's indentation, and their imports. */
final class FileEdit {
    private static final Pattern FIRST_INDENT = Pattern.compile("(?m)^([ \\t]+)[^\\s*]");
    private static final Pattern BLANK_LINE = Pattern.compile("\\A\n\\h*(?=\n)");
    private static final Pattern LEADING_JAVADOC = Pattern.compile("(?s)\\A(\\s*)/\\*\\*.*?\\*/\\s*");
    private static final Pattern OUR_INDENT = Pattern.compile("(?:(?<=\n)|\\G(?!\\A)) {4}");

    private record Replacement(int start, int end, String text) {}

    private final Part file;
    private final String indent;
    private final List<Replacement> replacements = new ArrayList<>();

    FileEdit(Part file) {
        this.file = file;
        indent = FIRST_INDENT.matcher(file.source()).results().map(found -> found.group(1))
            .filter(blanks -> blanks.matches("\t| {2,4}")).findFirst().orElse("    ");
    }

    /** Replaces a range with our text. Some of the reader's comments stay directly above it, below any blank line. */
    void replace(int start, int end, List<Token> comments, String given) {
        // A declaration has only one doc comment, so the reader's takes the place of ours.
        var ours = comments.stream().anyMatch(Token::isDocComment) ? LEADING_JAVADOC.matcher(given).replaceFirst("$1") : given;
        var beginsWithBlankLine = BLANK_LINE.matcher(ours.isEmpty() ? file.source().substring(start, end) : ours).lookingAt();
        var movesBlankLine = beginsWithBlankLine && !comments.isEmpty();
        var text = new StringBuilder(movesBlankLine ? "\n" : "");
        comments.forEach(comment -> text.append('\n').append(indentAt(comment)).append(comment.text()));
        text.append(OUR_INDENT.matcher(movesBlankLine ? BLANK_LINE.matcher(ours).replaceFirst("") : ours).replaceAll(indent));
        if (!file.source().substring(start, end).contentEquals(text)) {
            replacements.add(new Replacement(start, end, text.toString()));
        }
    }

    private String indentAt(Token token) {
        return file.source().substring(file.source().lastIndexOf('\n', token.start()) + 1, token.start())
            .replaceFirst("\\S.*", "");
    }

    /**
     * Returns the new text.
     *
     * @param base     the imports of our file that the reader was given
     * @param next     those of the new one
     * @param restores true to bring back all of our imports
     */
    String apply(List<String> base, List<String> next, boolean restores) {
        var text = new StringBuilder();
        var done = 0;
        replacements.sort(Comparator.comparing(Replacement::start).thenComparing(Replacement::end));
        for (var each : replacements) {
            append(text, file.source().substring(done, Math.max(done, each.start)));
            append(text, each.text);
            done = Math.max(done, each.end);
        }
        append(text, file.source().substring(done));
        var added = Token.wordsOf(replacements.stream().flatMap(each -> Token.allIn(each.text).stream()).toList());
        var needed = next.stream().filter(line -> restores || !base.contains(line) || added.contains(classOf(line))).toList();
        var result = text.toString();
        for (var line : file.imports().stream().filter(each -> !next.contains(each)).toList()) {
            var without = result.replaceFirst("(?m)^" + Pattern.quote(line) + "\n", "");
            var isUnused = base.contains(line) && !Token.wordsOf(Token.allIn(without)).contains(classOf(line));
            var hidesOurs = restores && next.stream().anyMatch(other -> classOf(other).equals(classOf(line)));
            result = isUnused || hidesOurs ? without.replaceFirst("(?m)^(package .*\n\n)\n", "$1") : result;
        }
        return needed.stream().filter(line -> !file.imports().contains(line)).reduce(result, FileEdit::withImport);
    }

    /** Begins a new line if a comment at the end of the text would swallow what follows. */
    private static void append(StringBuilder text, String more) {
        var endsInComment = Token.allIn(text.substring(text.lastIndexOf("\n") + 1)).stream()
            .anyMatch(token -> token.text().startsWith("//"));
        text.append(endsInComment && !more.isEmpty() && !more.startsWith("\n") ? "\n" : "").append(more);
    }

    private static String classOf(String importLine) {
        return importLine.replaceAll(".*\\.|;", "");
    }

    private static String withImport(String text, String line) {
        var others = Pattern.compile("(?m)^import (?!static).*").matcher(text).results().toList();
        if (others.isEmpty()) {
            return text.replaceFirst("(?m)^\\s*package\\s[^;]*;", "$0\n\n" + Matcher.quoteReplacement(line));
        }
        var offset = others.stream().filter(other -> other.group().replace(";", "").compareTo(line.replace(";", "")) < 0)
            .mapToInt(other -> other.end() + 1).max().orElse(others.get(0).start());
        return text.substring(0, offset) + line + "\n" + text.substring(offset);
    }
}
