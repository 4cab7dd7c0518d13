package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.screen.Line.Tone;
import java.util.List;

/**
 * Divides the body of the main screen between the task and the verdict. The task begins in the first row, so what is visible of
 * it never moves. If both don't fit, the verdict takes its short form. Then the task gives way, from its end.
 *
 * <pre>
 *   the question, or the step's title         always stays
 *   the requirements, or the promise          give way second
 *   the methods to call                       give way first
 *   an empty row, or where to read the rest
 *   the verdict
 * </pre>
 *
 * @param task the rows of the first three parts
 * @param room the number of rows for all parts
 */
record Layout(Window window, List<Line> task, int room) {
    /** Returns the most rows that a verdict can get. */
    int mostForVerdict() {
        return Math.max(1, room - 2);
    }

    /** Returns the rows that are left below the whole task. */
    int spare() {
        return room - task.size() - 1;
    }

    List<Line> with(List<Line> verdict) {
        var shown = window.cut(verdict, mostForVerdict());
        if (shown.size() <= spare()) {
            return Line.joined(task, List.of(Line.EMPTY), shown);
        }
        if (shown.size() == spare() + 1) {
            return Line.joined(task, shown);                // the empty row gives way before any words do
        }
        var more = window.text(Tone.FAINT, "... Press t for the whole task.").subList(0, 1);
        return Line.joined(task.subList(0, Math.max(0, room - shown.size() - 1)), more, shown);
    }

    List<Line> with(List<Line> verdict, List<Line> inShort) {
        return with(verdict.size() <= spare() ? verdict : inShort);
    }

    /** @param differences where the learner's code differs from the book's, most important first */
    List<Line> withProblem(Problem problem, List<String> differences) {
        var whole = Line.joined(window.text(Tone.BAD, problem.heading()), window.text(Tone.PLAIN, problem.details()));
        return with(Line.joined(whole, differences(differences, spare() - whole.size())),
            window.text(Tone.BAD, problem.inShort()));
    }

    /**
     * A long example is shortened before the task is, as long as it keeps two thirds of the room.
     *
     * @param passed what has gone well. It's left out if it would crowd out the failure
     */
    List<Line> withFailure(List<Line> passed, List<Line> heading, Failure failure, List<String> differences) {
        var rows = Math.max(spare(), Math.min(mostForVerdict(), room * 2 / 3 + 1));
        var above = passed.size() <= rows / 4 ? Line.joined(passed, heading) : heading;
        var compared = differences(differences, (rows - above.size()) / 2);
        return with(Line.joined(above, failure.in(rows - above.size() - compared.size()), compared));
    }

    List<Line> withoutVerdict(List<String> why) {
        return with(window.text(Tone.STRONG, "No verdict: " + String.join("\n", why)));
    }

    /** Cuts the comparison between two of its entries, whose listings are indented further. */
    private List<Line> differences(List<String> differences, int rows) {
        var lines = window.text(Tone.PLAIN, differences);
        if (lines.size() <= rows) {
            return lines;
        }
        var end = rows - 1;
        while (end > 0 && (lines.get(end).text().startsWith("    ") || lines.get(end - 1).text().endsWith(":"))) {
            end--;
        }
        return end < 0 ? List.of()
            : Line.joined(lines.subList(0, end), window.text(Tone.FAINT, "  Press r for more differences from the book."));
    }
}
