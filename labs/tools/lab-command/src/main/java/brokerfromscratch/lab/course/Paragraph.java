package brokerfromscratch.lab.course;

import java.util.Arrays;
import java.util.stream.Collectors;

/** Breaks text into lines of {@value #WIDTH} columns, but not at a no-break space. */
public final class Paragraph {
    public static final char NO_BREAK = '\u00a0';
    private static final int WIDTH = 80;

    private Paragraph() {}

    /**
     * Indents each line. Paragraphs are broken into lines again, unless some of their lines begin with a blank: these were
     * arranged by hand.
     */
    public static String indented(String indent, String text) {
        return Arrays.stream(text.strip().split("\\R[ \\t]*\\R"))
            .map(part -> part.lines().anyMatch(line -> line.startsWith(" ")) ? asWritten(indent, part) : wrapped(indent, part))
            .collect(Collectors.joining(System.lineSeparator() + System.lineSeparator()));
    }

    /** Indents code without changing its lines. */
    public static String asWritten(String indent, String text) {
        return text.strip().lines().map(line -> (indent + line).stripTrailing())
            .collect(Collectors.joining(System.lineSeparator()));
    }

    private static String wrapped(String indent, String text) {
        var lines = new StringBuilder(indent);
        var column = indent.length();
        for (var word : text.strip().split("[ \\t\\r\\n]+")) {
            if (column > indent.length() && column + 1 + word.length() > WIDTH) {
                lines.append(System.lineSeparator()).append(indent);
                column = indent.length();
            } else if (column > indent.length()) {
                lines.append(' ');
                column++;
            }
            lines.append(word);
            column += word.length();
        }
        return lines.toString().replace(NO_BREAK, ' ');
    }
}
