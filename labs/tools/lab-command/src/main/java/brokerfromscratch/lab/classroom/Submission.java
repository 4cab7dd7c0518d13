package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.course.CourseLab;
import java.util.List;
import java.util.Map;

/**
 * What one participant has written in one lab.
 *
 * @param file      the name of what was sent
 * @param lab       in the clone that grades; null if it is not known
 * @param written   the sources that differ from the starters, by path below {@code src/main/java}
 * @param given     the steps that {@code lab start --step} has filled in with the finished code
 * @param notes     for the instructor
 * @param rejection why it cannot be graded; null if it can
 */
record Submission(String file, CoverSheet sheet, CourseLab lab, Map<String, String> written, List<Integer> given,
        List<String> notes, String rejection) {
    private static final int LONGEST_NAME = 200;

    static Submission rejected(String file, CoverSheet sheet, CourseLab lab, String why) {
        return new Submission(file, sheet, lab, Map.of(), List.of(), List.of(), why);
    }

    /** Returns the name in a hand-in file, or else the name of the file or folder. */
    String who() {
        return TextFiles.inOneLine(sheet.name().isEmpty() ? file.replaceFirst("(?i)\\.zip$", "") : sheet.name(), LONGEST_NAME);
    }

    /** Returns {@code 02-segments}, or an empty text. */
    String labName() {
        return lab == null ? "" : lab.folder();
    }
}
