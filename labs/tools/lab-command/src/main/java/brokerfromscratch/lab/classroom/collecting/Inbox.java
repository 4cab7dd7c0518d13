package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.platforms.Sender;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the instructor has named: a folder with submissions, or one file or clone.
 *
 * @param folder that contains the submissions
 * @param single the only one of them that is graded; null for all
 */
public record Inbox(Path folder, Path single) {
    /** A grade book of this name may lie among the submissions, and must not be graded as one. */
    public static final String EARLIER_BOOK = "lab-grades";
    /** The folder for copies of edited files. It's never a submission, so its name is one that no person or team would have. */
    public static final String BACKUPS = "grade-backups";

    private static final String NO_SUBMISSION = "(?i)\\..*|__MACOSX|Thumbs\\.db|desktop\\.ini|.*\\.csv|" + EARLIER_BOOK
        + "|" + BACKUPS + "|(moodle|canvas)-feedback-\\d\\d-.*\\.zip";

    public static Inbox of(Path named, Repository repository) {
        var path = named.toAbsolutePath().normalize();
        if (!Files.exists(path)) {
            throw new WrongUse("there is no file or folder " + named);
        }
        if (Folders.real(path).equals(Folders.real(repository.root()))) {
            throw new WrongUse(named + " is the clone you are grading with. Name a submission, or a folder that contains them");
        }
        return isSingle(path) ? new Inbox(path.getParent(), path) : new Inbox(path, null);
    }

    /** Returns true for one file or clone. Any other folder holds several submissions. */
    private static boolean isSingle(Path path) {
        return !Files.isDirectory(path) || Files.exists(path.resolve("labs/pom.xml"));
    }

    /** Returns what to name to grade a submission with as few others as possible, because a clone would count in any lab. */
    public Path smallestSourceOf(Submission submission) {
        if (single != null) {
            return single;
        }
        var name = submission.file().split("/")[0];
        var isUnpackedUpload = submission.sender().label().equals(name);
        return !isUnpackedUpload && isSingle(folder.resolve(name)) ? folder.resolve(name) : folder;
    }

    /** Returns the files and folders to grade, and at least one. */
    public List<Path> sent(List<Path> except) throws IOException {
        if (single != null) {
            return List.of(single);
        }
        var ignored = except.stream().map(Folders::real).toList();
        try (var all = Files.list(folder)) {
            var sent = all.filter(path -> !isIgnored(Folders.real(path), ignored))
                .filter(path -> isFromPlatform(path) || !name(path).matches(NO_SUBMISSION)).sorted().toList();
            if (sent.isEmpty()) {
                throw new WrongUse("there are no submissions in " + folder);
            }
            return sent;
        }
    }

    /** A folder is ignored, too, if it only leads to an ignored one, such as {@code results} for {@code --out results/week-1}. */
    private static boolean isIgnored(Path path, List<Path> ignored) {
        if (ignored.contains(path)) {
            return true;
        }
        var content = ignored.stream().anyMatch(each -> each.startsWith(path)) ? path.toFile().list() : null;
        return content != null && Stream.of(content).allMatch(name -> name.matches(NO_SUBMISSION)
            || isIgnored(path.resolve(name), ignored));
    }

    /**
     * Returns the submissions of each file, folder or download. If a download was unpacked here, its files belong together.
     *
     * @param only the lab to grade; null for all
     */
    public List<List<Submission>> read(List<Path> sent, Course course, CourseLab only, Path work) throws IOException {
        var reader = new SubmissionReader(course, only);
        var unpacked = sent.stream().filter(Inbox::isFromPlatform).map(Inbox::name).collect(Collectors.toSet());
        var found = new ArrayList<List<Submission>>();
        found.add(new Unpacker(reader, Folders.empty(work)).of(Download.in(FileListing.of(folder, unpacked::contains)), ""));
        for (var each : sent.stream().filter(path -> !isFromPlatform(path)).toList()) {
            found.add(new Unpacker(reader, Folders.empty(work)).of(each));
        }
        return found.stream().map(together -> together.stream().map(each -> each.lab() == null ? each.in(only) : each).toList())
            .toList();
    }

    private static boolean isFromPlatform(Path path) {
        return !name(path).startsWith(".") && Sender.of(name(path)).isPresent();
    }

    private static String name(Path path) {
        return path.getFileName().toString();
    }
}
