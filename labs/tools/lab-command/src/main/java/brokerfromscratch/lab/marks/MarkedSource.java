package brokerfromscratch.lab.marks;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.steps.LabFile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A finished source with its marks. Invariant: the regions are in order, do not overlap, and belong to steps of the lab.
 */
public final class MarkedSource {
    private final String file;
    private final String shownAs;
    private final LabFile lab;
    private final List<String> lines;
    private final List<Mark> marks = new ArrayList<>();
    private final List<LessonRegion> regions = new ArrayList<>();

    private MarkedSource(String file, String shownAs, LabFile lab, String text) {
        this.file = file;
        this.shownAs = shownAs;
        this.lab = lab;
        this.lines = text.lines().toList();
    }

    /**
     * Reads the marks. The commands for authors test whether they are right.
     *
     * @param file    the path below {@code src/main/java}, with slashes
     * @param shownAs the file's name in messages
     */
    public static MarkedSource of(String file, String shownAs, String text, LabFile lab) {
        var source = new MarkedSource(file, shownAs, lab, text);
        source.findMarks();
        source.findRegions();
        return source;
    }

    public String file() {
        return file;
    }

    /** The regions that the starter does not have, in order. */
    public List<LessonRegion> regions() {
        return regions;
    }

    public LabFile lab() {
        return lab;
    }

    /** False for a manifest, whose marks may be anywhere. */
    public boolean isJava() {
        return file.endsWith(".java");
    }

    /** True if the learner writes the complete class. */
    public boolean isYours() {
        return lab.steps().stream().anyMatch(step -> step.yours() && file.endsWith("/" + step.file()));
    }

    public List<Mark> marks() {
        return marks;
    }

    /** The lines without line ends. */
    public List<String> lines() {
        return lines;
    }

    boolean isMark(int line) {
        return marks.stream().anyMatch(mark -> mark.line() == line);
    }

    /** Returns an exception that names this file and a line. */
    public LabException wrong(int line, String format, Object... arguments) {
        return new LabException("%s:%d: ".formatted(shownAs, line) + format.formatted(arguments));
    }

    private void findMarks() {
        for (int line = 1; line <= lines.size(); line++) {
            Mark.in(lines.get(line - 1), line).ifPresent(marks::add);
        }
    }

    private void findRegions() {
        Mark open = null;
        for (var mark : marks) {
            if (mark.opensRegion()) {
                open = mark;
            } else if (mark.kind() == Mark.Kind.END && open != null) {
                regions.add(region(open, mark));
                open = null;
            }
        }
    }

    private LessonRegion region(Mark begin, Mark end) {
        var member = isJava() && begin.kind() == Mark.Kind.LESSON ? methodAround(begin.line()) : null;
        return new LessonRegion(stepNumber(begin), file, member, begin.todo(), begin.line() + 1, end.line() - 1,
                text(begin.line() + 1, end.line() - 1));
    }

    /** Returns the name in the last line before this one that is indented less: there the method begins. */
    private String methodAround(int line) {
        var indentation = indentation(lines.get(line - 1));
        var declaration = lines.subList(0, line - 1).stream()
                .filter(before -> !before.isBlank() && indentation(before) < indentation).reduce("", (one, next) -> next);
        var name = declaration.replaceFirst("\\(.*", "").replaceFirst(".*\\W", "");
        return name.matches("[A-Z].*") ? "the constructor" : name;
    }

    static int indentation(String line) {
        return line.length() - line.stripLeading().length();
    }

    /** Returns 0 if the lab has no such step. */
    private int stepNumber(Mark mark) {
        return lab.steps().stream().map(LabFile.Step::number)
                .filter(number -> mark.name().equals("step" + number)).findFirst().orElse(0);
    }

    private String text(int firstLine, int lastLine) {
        return IntStream.rangeClosed(firstLine, lastLine).filter(line -> !isMark(line))
                .mapToObj(line -> lines.get(line - 1) + "\n").collect(Collectors.joining());
    }
}
