package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.PrintedCommand;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.rules.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A line on the screen. Its tone only adds to its words, because a terminal may have no colours. */
public record Line(Tone tone, String text) {
    static final Line EMPTY = new Line(Tone.PLAIN, "");

    private static final Pattern CODE_AND_CARET = Pattern.compile("(?m)^(.*)\n( *\\^)$");

    public enum Tone {
        PLAIN, STRONG, FAINT, GOOD, BAD, BANNER;

        static Tone of(Verdict.Kind verdict) {
            return switch (verdict) {
                case PASSED -> GOOD;
                case FAILED -> BAD;
                case OPEN, NEEDS_TASK -> PLAIN;
                case CANNOT_RUN -> FAINT;
            };
        }
    }

    /** Breaks a text into lines. It replaces control characters, because the learner's code can print any. */
    static List<Line> of(Tone tone, String text, int width) {
        var printable = text.replace("\t", "    ").replace("\r\n", "\n").replaceAll("[\\p{Cc}&&[^\n]]", "?");
        var narrowed = CODE_AND_CARET.matcher(printable)
            .replaceAll(found -> Matcher.quoteReplacement(aroundCaret(found.group(1), found.group(2), width)));
        return (narrowed + "\n").lines().flatMap(line -> Paragraph.broken(PrintedCommand.keptTogether(line), width).stream())
            .map(line -> new Line(tone, line)).toList();
    }

    /** Shortens a line of code at both ends, because breaking it would leave the caret below the wrong part. */
    private static String aroundCaret(String code, String caret, int width) {
        var excess = Math.min(caret.length() + width / 4, Math.max(code.length(), caret.length())) - width;
        var dropped = Math.max(0, excess);
        var rest = dropped == 0 ? code : "..." + code.substring(Math.min(dropped + 3, code.length()));
        return (rest.length() <= width ? rest : rest.substring(0, width - 3) + "...") + "\n" + caret.substring(dropped);
    }

    @SafeVarargs
    static List<Line> joined(List<Line>... parts) {
        var lines = new ArrayList<Line>();
        for (var part : parts) {
            lines.addAll(part);
        }
        return lines;
    }

    /** Returns a line with a text at each end. The left one is shortened if they do not fit. */
    static Line between(Tone tone, String left, String right, int width) {
        var room = width - right.length() - 2;
        var lastBlank = PrintedCommand.keptTogether(left).lastIndexOf(' ', room - 4);
        var shown = left.length() <= room ? left : left.substring(0, Math.max(0, lastBlank)) + " ...";
        return of(tone, shown + " ".repeat(Math.max(2, width - shown.length() - right.length())) + right, width).get(0);
    }
}
