package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.Sandbox;
import brokerfromscratch.lab.classroom.collecting.Inbox;
import brokerfromscratch.lab.classroom.deciding.Choice;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.running.SubmissionRunner;
import brokerfromscratch.lab.classroom.showing.Publisher;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "grade", description = {
    "Grades hand-in files, zip files, clones, or a download from Moodle or Canvas, and adds the results to a grade book.",
    "It writes tables as CSV and as a page, with everyone's totals, plus one feedback page per person.",
    "The code runs in a sandbox, which needs Linux and bubblewrap. Without one, nothing runs unless you add --trust.",
    "Each submission runs in its own process, with 256 MB of heap and 10 s for each check (30 s for the moment).",
    "To overrule a mark, add a row to corrections.csv in the grade book's folder, and run the command again.",
    "If it's interrupted, run the same command to resume. The exit code is 3 if something must be run again.",
    "Example: ./lab grade ../week-1 --lab 31 --out ../grades --roster ../class.csv"})
public final class GradeCommand implements Callable<Integer> {
    private static final String NO_SANDBOX = """
        nothing was graded, because hand-ins run in a sandbox, and there is none here: %s
        If that doesn't help:
          On any system, use Docker: see "Grade in a container" in book/grading.adoc.
          If you trust everybody, add --trust. Their code can then read and change your files, and use your network""";
    private static final String NO_BOOK = """
        --out is missing. It names the folder of your grade book, as in --out ../grades. Use the same one every week.
        If you've graded without --out before, your grade book is the folder %s among those submissions""";

    @Parameters(paramLabel = "FOLDER",
        description = "A folder with one file or folder per submission, or a single file or clone. They are never changed.")
    private Path folder;

    @Option(names = "--lab", paramLabel = "NN", description = "Grade only this lab (default: every lab that has work in it).")
    private String lab;

    @Option(names = "--new-teams", description = "Give a lab that was graded before the teams of this roster.")
    private boolean newTeams;

    @Option(names = "--undo", description = "Take back the last run that graded FOLDER for this lab.")
    private boolean undo;

    @Option(names = "--checks", paramLabel = "DIR", description = "Add the checks in this folder to the labs' own checks.")
    private Path checks;

    @Option(names = "--out", paramLabel = "DIR",
        description = "Required: the grade book's folder. Use the same one every week, so that no task counts twice.")
    private Path out;

    @Option(names = "--roster", paramLabel = "CSV",
        description = "The class list, with a Name column, or First name and Last name. The grade book remembers it. "
            + "If it's Moodle's worksheet or a grade export, you get files that fill its blank cells.")
    private Path roster;

    @Option(names = "--with-optional",
        description = "Require the stretch steps for full marks in the import files (default: only the core counts).")
    private boolean withOptional;

    @Option(names = "--jobs", paramLabel = "N", description = "How many submissions to grade at a time (default: 2, or 1 on a "
            + "single core).")
    private int jobs = Math.min(2, Runtime.getRuntime().availableProcessors());

    @Option(names = "--again", description = "Discard the saved results and run everything again.")
    private boolean again;

    @Option(names = "--trust", description = "Run the code without a sandbox. It can then read and change your files.")
    private boolean trust;

    private Choice tasks = Choice.NOT_MADE;
    private Choice homework = Choice.NOT_MADE;

    @Option(names = "--tasks", negatable = true, description = "In labs 31 to 38, give one point for each solved task, and skip "
        + "the checks. A task that we filled in earns nothing. By default, a new lab counts tasks if at least half of its "
        + "projects were made task by task, and the grade book remembers the choice.")
    void chooseTasks(boolean count) {
        tasks = Choice.of(count);
    }

    @Option(names = "--homework", negatable = true,
        description = "Count files that were made for later labs in this one, too. The grade book remembers the choice.")
    void chooseHomework(boolean counts) {
        homework = Choice.of(counts);
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        var repository = Repository.ofThisCommand();
        return grade(repository, Terminal.ofThisProcess(), new SubmissionRunner.FreshEngines(repository, sandbox()));
    }

    private Sandbox sandbox() throws IOException {
        try {
            return trust || undo ? Sandbox.NONE : Sandbox.find();
        } catch (LabException none) {
            throw new LabException(NO_SANDBOX.formatted(none.getMessage()), none);
        }
    }

    int grade(Repository repository, Terminal terminal, SubmissionRunner.Engines engines)
            throws IOException, InterruptedException {
        var course = Course.of(repository);
        var options = options(course);
        var hidden = options.privateFolders(repository);
        if (undo) {
            var output = new Publisher.Options(options.out(), Roster.NONE, withOptional, hidden);
            return OpenBook.during(new Undo(options, terminal), output, course, terminal);
        }
        var run = new GradeRun(options, repository, course, terminal, engines);
        return OpenBook.during(run, new Publisher.Options(options.out(), run.roster(), withOptional, hidden), course, terminal);
    }

    private GradeOptions options(Course course) {
        require(out != null, NO_BOOK.formatted(Inbox.EARLIER_BOOK));
        require(jobs >= 1, "--jobs must be at least 1, but it was " + jobs);
        require(lab != null || !undo, "--undo needs --lab");
        require(lab != null || homework == Choice.NOT_MADE, "--homework and --no-homework need --lab");
        require(roster != null || !newTeams, "--new-teams needs --roster");
        var only = Optional.ofNullable(lab).map(course::lab);
        if (only.isPresent() && !only.get().exists()) {
            throw new WrongUse("lab %s has nothing to grade. Labs that exist: %s".formatted(lab, course.existing()));
        }
        return new GradeOptions(folder, out, only, tasks, homework, newTeams, Optional.ofNullable(checks),
            Optional.ofNullable(roster), withOptional, jobs, again, trust);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new WrongUse(otherwise);
        }
    }
}
