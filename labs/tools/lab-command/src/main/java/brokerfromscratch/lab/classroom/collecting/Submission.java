package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.project.Earned;
import brokerfromscratch.lab.project.ProjectRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What one participant has written in one lab.
 *
 * @param file      the name of what was sent
 * @param lab       in the clone that grades; null if it is not known
 * @param rejection why it cannot be graded; null if it can
 * @param elsewhere the labs in which something is written, if it's rejected because that isn't the lab to grade
 */
public record Submission(String file, Sender sender, CoverSheet sheet, CourseLab lab, Work work, List<String> notes,
        String rejection, List<CourseLab> elsewhere) {
    private static final int LONGEST_NAME = 200;

    /**
     * @param written the sources that differ from the starters, by path below {@code src/main/java}
     * @param missing the names of the lab's files that were not sent
     * @param given   the steps that {@code lab start --step} has filled in with the finished code
     * @param record  of labs 31 to 38, as the sender claims it. It isn't among {@code written}
     */
    public record Work(Map<String, String> written, List<String> missing, List<Integer> given, ProjectRecord record) {
        static final Work NONE = new Work(Map.of(), List.of(), List.of(), ProjectRecord.NONE);

        /** Returns the later of two records, with the tasks that only the earlier one has. */
        static ProjectRecord merged(ProjectRecord earlier, ProjectRecord later) {
            var tasks = new TreeMap<>(earlier.given());
            tasks.putAll(later.given());
            return new ProjectRecord(later.release(), later.pace(), later.step(), tasks, Earned.NOTHING);
        }
    }

    static Submission rejected(String file, CoverSheet sheet, CourseLab lab, String why) {
        return new Submission(file, Sender.NONE, sheet, lab, Work.NONE, List.of(), why, List.of());
    }

    Submission writtenIn(List<CourseLab> otherLabs) {
        return new Submission(file, sender, sheet, lab, work, notes, rejection, otherLabs);
    }

    Submission from(Sender newSender, String newFile) {
        return new Submission(newFile, newSender, sheet, lab, work, notes, rejection, elsewhere);
    }

    Submission in(CourseLab newLab) {
        return new Submission(file, sender, sheet, newLab, work, notes, rejection, elsewhere);
    }

    Submission withNotes(List<String> more) {
        return new Submission(file, sender, sheet, lab, work, joined(notes, more), rejection, elsewhere);
    }

    /** Puts two uploads of one person together. If both have written in a source, the later one counts. */
    Submission updatedBy(Submission later) {
        var both = new TreeMap<>(written());
        both.putAll(later.written());
        var replaced = written().keySet().stream().filter(path -> !both.get(path).equals(written().get(path)))
            .map(path -> SmallClone.twice(StarterFiles.simple(path), later.file)).toList();
        var missing = work.missing.stream().filter(later.work.missing::contains).toList();
        var record = Work.merged(work.record, later.work.record);
        return new Submission(file, sender, later.sheet, lab, new Work(both, missing, joined(given(), later.given()), record),
            joined(notes, later.notes), null, List.of()).withNotes(replaced);
    }

    private static <T> List<T> joined(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }

    public Map<String, String> written() {
        return work.written;
    }

    public List<Integer> given() {
        return work.given;
    }

    /** Returns the name that the platform has, or else that in a hand-in file, or else that of the file or folder. */
    public String who() {
        var given = sender.name().isEmpty() ? sheet.name() : sender.name();
        var fromFile = file.replaceAll("(?i)^hand-in-\\d\\d-(?!\\.)|\\.(zip|java|tar\\.gz|7z|rar)$", "");
        return TextFiles.inOneLine(given.isEmpty() ? fromFile : given, LONGEST_NAME);
    }

    /** Returns the number of the lab that a hand-in file names. */
    public Optional<String> madeFor() {
        return Optional.ofNullable(sheet.lab()).filter(number -> number.matches("\\d\\d"));
    }

    /** Returns {@code 02-segments}, or an empty text. */
    public String labName() {
        return lab == null ? "" : lab.folder();
    }
}
