package brokerfromscratch.lab.pieces;

import java.util.List;
import java.util.stream.IntStream;

/** Some lines of a Java file. It finds declarations and statements by their indentation. The end is exclusive. */
record LineRange(List<String> code, int start, int end) {
    /** Returns the only line that contains this text. */
    static LineRange find(List<String> code, String text) {
        var found = IntStream.range(0, code.size()).filter(index -> code.get(index).contains(text)).toArray();
        if (found.length != 1) {
            throw new IllegalArgumentException("one line must contain \"%s\", but %d do".formatted(text, found.length));
        }
        return new LineRange(code, found[0], found[0] + 1);
    }

    LineRange withLength(int lines) {
        if (lines < 1 || start + lines > code.size()) {
            throw new IllegalArgumentException("it cannot have " + lines + " lines");
        }
        return new LineRange(code, start, start + lines);
    }

    /** Extends this range to the end of the next statement or declaration whose first line contains this text. */
    LineRange through(String text) {
        var first = IntStream.range(start, code.size()).filter(index -> code.get(index).contains(text)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("no later line contains \"" + text + "\""));
        var indent = " ".repeat(indentOf(code.get(first)));
        var last = IntStream.range(first + 1, code.size()).filter(index -> !code.get(index).isBlank())
            .takeWhile(index -> code.get(index).matches(indent + "[ }].*")).max().orElse(first);
        return new LineRange(code, start, last + 1);
    }

    /** Adds the comments and annotations directly above. */
    LineRange withComments() {
        return line(start - 1).matches("\\s*[/*@].*") ? new LineRange(code, start - 1, end).withComments() : this;
    }

    /** Adds the blank line that would be left over if these lines were removed. */
    LineRange withBlankLine() {
        if (start > 0 && line(start - 1).isBlank() && line(end).matches("\\s*}?")) {
            return new LineRange(code, start - 1, end);
        }
        return line(start - 1).endsWith("{") && line(end).isBlank() ? new LineRange(code, start, end + 1) : this;
    }

    List<String> lines() {
        return code.subList(start, end);
    }

    /** Returns the lines of a text, indented as far as this range. */
    List<String> indented(String text) {
        var indent = lines().stream().filter(line -> !line.isBlank()).mapToInt(LineRange::indentOf).min().orElse(0);
        return text.indent(indent).lines().map(String::stripTrailing).toList();
    }

    private String line(int index) {
        return index >= 0 && index < code.size() ? code.get(index) : "";
    }

    private static int indentOf(String line) {
        return line.length() - line.stripLeading().length();
    }
}
