package brokerfromscratch.lab.course;

import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The record of the steps that {@code lab start --step} has filled in: a comment at the end of each file that got our code.
 *
 * <p>It's in the sources so that a hand-in file, a Git clone and a loose file all have it. At the end of the file, it moves no
 * line, and survives when a method is rewritten. Restoring the starter removes it, which reopens the step.
 */
public final class FilledInSteps {
    private static final Pattern COMMENT = Pattern.compile("Lab (\\d\\d), step (\\d{1,3}) was filled in by");

    private FilledInSteps() {}

    /** Returns the starters with our code in these steps, and with the comments that record it. */
    static Map<String, String> fillIn(String lab, MarkedLayer layer, Set<Integer> steps) {
        var texts = new TreeMap<>(layer.starters(steps));
        for (var source : layer.sources()) {
            var filled = source.regions().stream().map(LessonRegion::step).filter(steps::contains).distinct().sorted().toList();
            if (!filled.isEmpty()) {
                texts.merge(source.file(), comment(source.isJava() ? "//" : "#", lab, source.file(), filled), String::concat);
            }
        }
        return texts;
    }

    private static String comment(String sign, String lab, String file, List<Integer> steps) {
        var text = new StringBuilder("\n");
        for (var step : steps) {
            text.append("%s Lab %s, step %s was filled in by ./lab start --step.\n".formatted(sign, lab, step));
        }
        return text + "%s Keep this comment. To write such a step yourself, restore this file: ./lab reset %s %s\n"
            .formatted(sign, lab, StarterFiles.simple(file));
    }

    /**
     * Returns the filled-in steps of a lab, in order.
     *
     * @param sources   the texts of its files
     * @param elsewhere more such steps, from a record outside the sources
     */
    public static List<Integer> in(Collection<String> sources, String lab, List<Integer> elsewhere) {
        var inComments = sources.stream().flatMap(text -> COMMENT.matcher(text).results())
            .filter(comment -> comment.group(1).equals(lab)).map(comment -> Integer.valueOf(comment.group(2)));
        return Stream.concat(inComments, elsewhere.stream()).distinct().sorted().toList();
    }
}
