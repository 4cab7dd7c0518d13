package brokerfromscratch.lab.check;

import brokerfromscratch.lab.PrintedCommand;
import java.util.ArrayList;
import java.util.List;

/** Collects the lines of a report, and gives them their indentation, labels and width. */
final class ReportLines {
    /** Longer lines are cut. */
    static final int LONGEST = 400;

    private final List<String> lines = new ArrayList<>();
    private final String folder;
    private final int width;

    /** @param folder the lab's, which ends each heading */
    ReportLines(String folder, int width) {
        this.folder = folder;
        this.width = width;
    }

    List<String> all() {
        return lines;
    }

    void add(String line) {
        lines.add(line);
    }

    void heading(String text) {
        add(text + " ".repeat(Math.max(2, width - text.length() - folder.length())) + folder);
    }

    void indented(String line) {
        add("  " + clipped(line));
    }

    void labelled(String label, String text) {
        var first = true;
        for (var line : text.split("\n", -1)) {
            if (!line.isEmpty() || !first) {
                lines.add("  " + (first ? label : " ".repeat(label.length())) + clipped(line));
            }
            first = false;
        }
    }

    void wrapped(String label, String text) {
        var line = new StringBuilder();
        var wrapped = new StringBuilder();
        for (var word : PrintedCommand.keptTogether(text).strip().split("\\s+")) {
            if (line.length() + word.length() > width - 2 - label.length()) {
                wrapped.append(line).append('\n');
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word.replace(PrintedCommand.NO_BREAK, ' '));
        }
        labelled(label, wrapped.append(line).toString());
    }

    private static String clipped(String line) {
        return line.length() <= LONGEST ? line
            : "%s ... and %,d more characters".formatted(line.substring(0, LONGEST), line.length() - LONGEST);
    }
}
