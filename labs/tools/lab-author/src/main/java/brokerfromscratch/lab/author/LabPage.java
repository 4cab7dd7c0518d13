package brokerfromscratch.lab.author;

import brokerfromscratch.lab.steps.LabFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The steps and requirements on the page that describes a lab: its chapter.
 *
 * @param name    the file's name, for messages
 * @param minutes the last total in the table at its beginning; 0 if there is no such table
 * @param wrong   lines that cannot be understood, as {@code 02-segments.adoc:12: …}
 */
record LabPage(String name, int minutes, List<Step> steps, List<Must> musts, List<String> wrong) {
    private static final Pattern TOTAL = Pattern.compile("\\|.*\\|\\d+ \\|(\\d+)");
    private static final Pattern HEADING = Pattern.compile("={2,3} Step (\\d+): (.+)");
    private static final Pattern CONTINUED = Pattern.compile("== Step (\\d+), continued: .+");
    private static final Pattern FACTS = Pattern.compile("\\*(\\d+) minutes\\* · `([^`]+)`.*");
    private static final Pattern MUST = Pattern.compile("\\.+ \\[\\[must-([a-z0-9-]+)]].+");
    /** The steps below a heading that begins like this are stretch steps. */
    private static final String STRETCH = "== If you have another evening";

    /** A heading, and the line under it. */
    record Step(int line, int number, String title, LabFile.Kind kind, int minutes, String file) {}

    /** @param step the step in which the requirement stands; 0 if it is outside of all steps */
    record Must(int line, int step, String name) {}

    static LabPage of(String name, String text) {
        var lines = text.lines().toList();
        var beforeSteps = lines.stream().takeWhile(HEADING.asMatchPredicate().negate());
        var minutes = beforeSteps.map(TOTAL::matcher).filter(Matcher::matches)
            .mapToInt(total -> Integer.parseInt(total.group(1))).reduce(0, (before, last) -> last);
        var page = new LabPage(name, minutes, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        var step = 0;
        var kind = LabFile.Kind.core;
        for (int index = 0; index < lines.size(); index++) {
            var line = lines.get(index);
            kind = line.startsWith(STRETCH) ? LabFile.Kind.stretch : kind;
            if (line.startsWith("== ") || HEADING.matcher(line).matches()) {
                step = page.addStep(lines, index, kind);
            }
            page.addMust(line, index + 1, step);
        }
        return page;
    }

    /** Returns the step's number, or 0 if the heading belongs to no step. */
    private int addStep(List<String> lines, int index, LabFile.Kind kind) {
        var continued = CONTINUED.matcher(lines.get(index));
        if (continued.matches()) {
            return Integer.parseInt(continued.group(1));
        }
        var heading = HEADING.matcher(lines.get(index));
        if (!heading.matches()) {
            return 0;
        }
        var number = Integer.parseInt(heading.group(1));
        var next = index + 1;
        while (next < lines.size() && lines.get(next).isBlank()) {
            next++;
        }
        var facts = FACTS.matcher(next < lines.size() ? lines.get(next) : "");
        if (facts.matches()) {
            steps.add(new Step(index + 1, number, heading.group(2), kind, Integer.parseInt(facts.group(1)), facts.group(2)));
        } else {
            wrong.add("%s:%d: expected below a step's heading: *30 minutes* · `HeaderScan.java`".formatted(name, next + 1));
        }
        return number;
    }

    private void addMust(String text, int line, int step) {
        var must = MUST.matcher(text);
        if (must.matches()) {
            musts.add(new Must(line, step, must.group(1)));
        } else if (text.contains("[[must-")) {
            wrong.add("%s:%d: a requirement is a list item that begins with its anchor: . [[must-cut-torn]]remove …"
                    .formatted(name, line));
        }
    }
}
