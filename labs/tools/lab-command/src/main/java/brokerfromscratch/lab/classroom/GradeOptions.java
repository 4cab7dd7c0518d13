package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LocalPaths;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.classroom.book.GradeBook;
import brokerfromscratch.lab.classroom.deciding.Choice;
import brokerfromscratch.lab.classroom.showing.Feedback;
import brokerfromscratch.lab.classroom.showing.GradeTable;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The options of {@code lab grade}. {@link GradeCommand} describes each of them.
 *
 * @param folder with the submissions, as it was typed
 * @param only   the lab to grade; empty for all that have work in them
 */
record GradeOptions(Path folder, Path out, Optional<CourseLab> only, Choice tasks, Choice homework, boolean newTeams,
        Optional<Path> checks, Optional<Path> roster, boolean withOptional, int jobs, boolean again, boolean trust) {

    /** Returns the name under which the grade book remembers what was graded. */
    String source() {
        return folder.toAbsolutePath().normalize().toString();
    }

    /** Returns the command that grades the same submissions with other options. */
    String commandWith(String options) {
        return commandFor(folder.toString(), options);
    }

    /** Returns the command that grades other submissions into the same grade book. */
    String commandFor(String source, String options) {
        return LearnerContext.type("grade", OperatingSystem.quotedForShell(source), options, "--out",
            OperatingSystem.quotedForShell(out.toString()))
            + (withOptional ? " --with-optional" : "") + (trust ? " --trust" : "");
    }

    /** Returns the files and folders that are no submissions, although they may be among them. */
    List<Path> noSubmissions(Repository repository) {
        var ours = Stream.of(out, out.resolve(GradeTable.PAGE), out.resolve(GradeBook.FOLDER), out.resolve(Feedback.FOLDER),
            repository.root());
        return Stream.of(ours, checks.stream(), roster.stream()).flatMap(paths -> paths).toList();
    }

    /** Returns the instructor's folders, which no feedback page may name. */
    List<Path> privateFolders(Repository repository) {
        return LocalPaths.of(repository,
            Stream.concat(Stream.of(folder, out), checks.stream()).map(path -> path.toAbsolutePath().normalize()));
    }
}
