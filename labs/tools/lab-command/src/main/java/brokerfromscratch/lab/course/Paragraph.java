package brokerfromscratch.lab.course;

import brokerfromscratch.lab.PrintedCommand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Breaks text into lines of {@value #WIDTH} columns, but not at a no-break space. */
public final class Paragraph {
    public static final char NO_BREAK = PrintedCommand.NO_BREAK;
    static final int WIDTH = 80;
    /** The indentation, and a list item's mark or a label before a column: {@code 2. } or {@code your code  }. */
    private static final Pattern HANGING = Pattern.compile(" *(?:\\d+\\. |[*+\\u2713] |\\S+(?: \\S+)? {2,})?");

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

    /**
     * Breaks one line between words, and keeps its other blanks. The rest is indented like its text. Only a word that is longer
     * than a line is divided.
     */
    public static List<String> broken(String line, int width) {
        var hanging = HANGING.matcher(line).results().findFirst().orElseThrow().end();
        var indent = " ".repeat(hanging < width / 3 ? hanging : 2);
        var lines = new ArrayList<String>();
        var rest = line.stripTrailing();
        while (rest.length() > width) {
            var blank = rest.lastIndexOf(' ', width);
            var end = blank > indent.length() ? blank : width;
            lines.add(rest.substring(0, end).stripTrailing());
            rest = indent + rest.substring(end).stripLeading();
        }
        lines.add(rest);
        return lines.stream().map(each -> each.replace(NO_BREAK, ' ')).toList();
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
