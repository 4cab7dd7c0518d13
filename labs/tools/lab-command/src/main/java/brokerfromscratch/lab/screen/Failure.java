package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.screen.Line.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** One failed check in a given number of lines. The longest of its parts is shortened first, and the likely cause last. */
final class Failure {
    private static final Line GAP = new Line(Tone.FAINT, "  ... (press r)");

    private final List<Part> parts = new ArrayList<>();
    private final int width;

    /** Which lines of a part stay if it is too long. */
    private enum Keep { BEGINNING, END, ALL }

    private static final class Part {
        private final List<Line> lines;
        private final Keep keep;
        private int room;

        Part(List<Line> lines, Keep keep) {
            this.lines = lines;
            this.keep = keep;
            this.room = lines.size();
        }

        List<Line> shown() {
            if (room == lines.size() || room == 0) {
                return lines.subList(0, room);
            }
            var shown = new ArrayList<>(keep == Keep.END ? lines.subList(lines.size() - room + 1, lines.size())
                : lines.subList(0, room - 1));
            shown.add(keep == Keep.END ? 0 : shown.size(), GAP);
            return shown;
        }
    }

    /** @param isFromOutside its output is the story of the requests, whose end matters */
    Failure(CheckResult check, boolean isFromOutside, int width) {
        this(width);
        add(Tone.PLAIN, "", check.message(), check.isRandom() ? Keep.END : Keep.BEGINNING);
        if (check.expected() != null) {
            add(Tone.GOOD, "expected   ", check.expected(), Keep.BEGINNING);
            add(Tone.BAD, "got        ", check.got(), Keep.BEGINNING);
        }
        add(Tone.STRONG, "", String.join("\n", check.causes()), Keep.ALL);
        if (!check.isRandom()) {                            // the report has the lines that repeat a random case
            add(Tone.PLAIN, "", check.suspicion().lines().filter(line -> !check.causes().contains(line))
                .collect(Collectors.joining("\n")), Keep.BEGINNING);
        }
        add(Tone.PLAIN, "your code  ", check.where().stream().findFirst().orElse(""), Keep.ALL);
        add(Tone.PLAIN, isFromOutside ? "" : "printed    ", String.join("\n", check.output()),
            isFromOutside ? Keep.END : Keep.BEGINNING);
    }

    private Failure(int width) {
        this.width = width;
    }

    /** Returns only what the learner's code has printed, for a check whose failure is not shown. */
    static List<Line> printed(List<String> output, int width, int room) {
        var only = new Failure(width);
        only.add(Tone.PLAIN, "printed    ", String.join("\n", output), Keep.BEGINNING);
        return only.in(room);
    }

    private void add(Tone tone, String label, String text, Keep keep) {
        if (!text.isEmpty()) {
            var labelled = "  " + label + text.stripTrailing().replace("\n", "\n  " + " ".repeat(label.length()));
            parts.add(new Part(Line.of(tone, labelled, width), keep));
        }
    }

    List<Line> in(int room) {
        for (var excess = parts.stream().mapToInt(part -> part.room).sum() - Math.max(0, room); excess > 0; excess--) {
            parts.stream().filter(part -> part.room > 0).max(Comparator.<Part, Boolean>comparing(
                part -> part.keep != Keep.ALL && part.room > 2).thenComparing(part -> part.room)).orElseThrow().room--;
        }
        return parts.stream().flatMap(part -> part.shown().stream()).toList();
    }
}
