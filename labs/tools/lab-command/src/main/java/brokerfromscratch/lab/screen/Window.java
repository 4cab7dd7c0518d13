package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.screen.Line.Tone;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The room in a terminal. From top to bottom, each screen has a title, a body, a line of status, and the keys.
 *
 * @param symbols false if the terminal supports only ASCII
 */
public record Window(int width, int height, boolean symbols) {
    /** Returns how many lines a body may have above these keys. */
    int room(String keys) {
        return Math.max(1, height - 3 - keys(keys).size());
    }

    /** Returns as many lines as the window has. */
    List<Line> frame(Line title, List<Line> body, String status, String keys) {
        var lines = new ArrayList<>(List.of(title, rule("")));
        lines.addAll(body.subList(0, Math.min(body.size(), room(keys))));
        lines.addAll(Collections.nCopies(2 + room(keys) - lines.size(), Line.EMPTY));
        lines.add(rule(status));
        lines.addAll(keys(keys));
        return lines.subList(0, Math.min(lines.size(), height));
    }

    /** Returns a horizontal line that begins with as many of these words as fit. */
    private Line rule(String words) {
        var text = words.isEmpty() ? "" : Line.of(Tone.FAINT, words, width - 1).get(0).text() + " ";
        return new Line(Tone.FAINT, text + "-".repeat(width - text.length()));
    }

    /** A key and its word stay together. */
    private List<Line> keys(String keys) {
        return Line.of(Tone.STRONG, keys.replaceAll("(?<=\\S) (?=\\S)", "\u00a0"), width).stream()
            .map(line -> new Line(line.tone(), line.text().strip())).toList();
    }

    List<Line> text(Tone tone, String text) {
        return Line.of(tone, text, width);
    }

    List<Line> text(Tone tone, List<String> paragraphs) {
        return paragraphs.isEmpty() ? List.of() : text(tone, String.join("\n", paragraphs));
    }

    List<Line> indented(List<String> lines) {
        return text(Tone.PLAIN, lines.stream().map("  "::concat).toList());
    }

    /** Returns as many of these lines as fit. If some don't, the last one says that the report has them. */
    List<Line> cut(List<Line> lines, int room) {
        return lines.size() <= room ? lines
            : Line.joined(lines.subList(0, Math.max(0, room - 1)), text(Tone.FAINT, "Press r for the rest."));
    }

    /** @param isFinished false if the lab is green, but the learner has jumped over earlier ones that it needs */
    List<Line> banner(String lab, boolean isFinished) {
        var words = (isFinished ? "You have finished lab %s!" : "Lab %s's own checks pass!").formatted(lab);
        var edge = "*".repeat(Math.min(width, words.length() + 8));
        var middle = edge.length() < words.length() + 8 ? words : "*   " + words + "   *";
        return Line.of(Tone.BANNER, edge + "\n" + middle + "\n" + edge, width);
    }

    /** Returns a moment that has passed, with its story if the stock client has used the learner's own broker. */
    List<Line> moment(LabReport report) {
        var story = report.ofOwnMoment().stream().flatMap(check -> check.output().stream()).toList();
        return Line.joined(text(Tone.GOOD, tick() + " " + report.lab().moment()),
            indented(report.isFromOutside() ? story : List.of("Press m to see it happen.")), List.of(Line.EMPTY));
    }

    String tick() {
        return symbols ? "\u2713" : "+";
    }

    String dot() {
        return symbols ? "\u00b7" : "-";
    }
}
