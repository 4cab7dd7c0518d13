package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.course.Paragraph;
import java.util.List;

/** A line on the screen. Its tone only adds to its words, because a terminal may have no colours. */
public record Line(Tone tone, String text) {
    static final Line EMPTY = new Line(Tone.PLAIN, "");

    public enum Tone { PLAIN, STRONG, FAINT, GOOD, BAD, BANNER }

    /** Breaks a text into lines. It replaces control characters, because the learner's code can print any. */
    static List<Line> of(Tone tone, String text, int width) {
        return (text + "\n").lines().map(line -> line.replace("\t", "    ").replaceAll("\\p{Cc}", "?"))
            .flatMap(line -> Paragraph.broken(line, width).stream()).map(line -> new Line(tone, line)).toList();
    }

    /** Returns a line with a text at each end. The left one is shortened if they do not fit. */
    static Line between(Tone tone, String left, String right, int width) {
        var room = width - right.length() - 2;
        var shown = left.length() <= room ? left : left.substring(0, Math.max(0, left.lastIndexOf(' ', room - 4))) + " ...";
        return of(tone, shown + " ".repeat(Math.max(2, width - shown.length() - right.length())) + right, width).get(0);
    }
}
