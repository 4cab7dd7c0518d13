package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.LocalPaths;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.Sandbox;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.project.Pace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "grade", description = {
    "Grades hand-in files, zip files, clones, or a download from Moodle or Canvas, and adds the results to a grade book.",
    "It writes tables as CSV and as a page, with everyone's totals, plus one feedback page per person.",
    "The code runs in a sandbox, which needs Linux and bubblewrap. Without one, nothing runs unless you add --trust.",
    "Each submission runs in its own process, with 256 MB of heap and 10 s for each check (30 s for the moment).",
    "If it's interrupted, run the same command to resume. The exit code is 3 if something must be run again.",
    "Example: ./lab grade ../week-1 --lab 31 --out ../grades --roster ../class.csv"})
public final class GradeCommand implements Callable<Integer> {
    private static final String UNPROTECTED =
        "This runs other people's code as you: it can read your files and use your network. ";
    private static final String NO_SANDBOX = """
        nothing was graded, because hand-ins run in a sandbox, and there is none here (%s). Choose one of these:
          %s
          On any system, use Docker: see "Grade in a container" in book/grading.adoc.
          If you trust everybody, add --trust. Their code can then read and change your files, and use your network""";
    private static final String OUT = Inbox.OUT;

    @Parameters(paramLabel = "FOLDER",
        description = "A folder with one file or folder per submission, or a single file or clone. They are never changed.")
    private Path folder;

    @Option(names = "--lab", paramLabel = "NN", description = "Grade only this lab (default: every lab that has work in it).")
    private String lab;

    @Option(names = "--tasks", negatable = true, description = "In labs 31 to 38, give one point for each solved task, and skip "
        + "the checks. A task that we filled in earns nothing. By default, a new lab counts tasks if at least half of its "
        + "projects were made task by task, and the grade book remembers the choice.")
    private Boolean byTasks;

    @Option(names = "--homework", description = "Let files that were made for later labs raise the marks of this one.")
    private boolean creditsHomework;

    @Option(names = "--checks", paramLabel = "DIR", description = "Add the checks in this folder to the labs' own checks.")
    private Path checks;

    @Option(names = "--out", paramLabel = "DIR",
        description = "The grade book's folder (default: " + OUT + " in FOLDER, or next to a single file or clone).")
    private Path out;

    @Option(names = "--roster", paramLabel = "CSV",
        description = "The class list, with a Name column, or First name and Last name. The grade book remembers it. "
            + "If it's a grade export from Moodle or Canvas, you get a file to import for each lab.")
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

    /** What the arguments name. It's checked first, so that a mistake in them creates no folder for a grade book. */
    private record Input(Course course, CourseLab only, ExtraChecks extra, Roster people, Inbox inbox, List<Path> sent) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        var repository = Repository.ofThisCommand();
        return grade(repository, Terminal.ofThisProcess(), new SubmissionRunner.FreshEngines(repository, sandbox()));
    }

    private Sandbox sandbox() throws IOException {
        try {
            return trust ? Sandbox.NONE : Sandbox.find();
        } catch (LabException none) {
            throw new LabException(NO_SANDBOX.formatted(none.getMessage(), Sandbox.INSTALL), none);
        }
    }

    int grade(Repository repository, Terminal terminal, SubmissionRunner.Engines engines)
            throws IOException, InterruptedException {
        if (jobs < 1) {
            throw new WrongUse("--jobs must be at least 1, but it was " + jobs);
        }
        var course = Course.of(repository);
        var only = onlyLab(course);
        var extra = checks == null ? ExtraChecks.NONE : ExtraChecks.in(checks, course);
        var people = roster == null ? null : RosterFile.read(roster);
        var inbox = Inbox.of(folder, repository);
        out = out == null ? inbox.folder().resolve(OUT) : out;
        var sent = inbox.sent(ours(repository));
        var alone = GradeBook.lock(out);
        try (alone) {
            return grade(new Input(course, only, extra, people, inbox, sent), repository, terminal, engines);
        } catch (FullDisk e) {
            throw new LabException(e.getMessage(), e);
        }
    }

    private int grade(Input input, Repository repository, Terminal terminal, SubmissionRunner.Engines engines)
            throws IOException, InterruptedException {
        var book = new GradeBook(out, name -> stretchSteps(input.course, name));
        var work = workFolder(repository);
        var runner = new SubmissionRunner(engines, work, savedOutcomes());
        keepOlderTable(terminal);
        var named = Stream.of(folder, out, checks).filter(Objects::nonNull).map(path -> path.toAbsolutePath().normalize());
        var options = new Publisher.Options(out, creditsHomework, withOptional, roster != null, LocalPaths.of(repository, named));
        try (var files = new OutputFiles(out, terminal); var publisher = new Publisher(book, files, options, terminal)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                runner.stop();
                publisher.publishInterrupted();
            }));
            var moved = useRoster(input, book, files, terminal);
            terminal.say("%sYou can stop with Ctrl-C. Run the same command again to continue.%n", trust ? UNPROTECTED : "");
            var submissions = input.inbox.read(input.sent, input.course, input.only, work.resolve("unpacked"));
            var grading = new Grading(submissions, input.inbox.folder().toString(), terminal);
            var scorers = scorers(submissions, input.extra, book, runner, terminal);
            publisher.expect(grading::soFar);
            var grades = grading.run(scorers, jobs);
            publisher.publish(grades, repository, this::commandFor);
            moved.tell(terminal);
            return grades.stream().anyMatch(grade -> grade.state() == Grade.State.RUN_AGAIN) ? NotJudged.EXIT_CODE : 0;
        } finally {
            Folders.deleteIfPossible(work);
        }
    }

    private static MovedMarks useRoster(Input input, GradeBook book, OutputFiles files, Terminal terminal) {
        var stored = book.asStored();
        var peopleOrNull = input.people;
        var fromThisLab = input.course.parts().stream().flatMap(part -> part.labs().stream())
            .dropWhile(each -> each != input.only).map(CourseLab::folder).toList();
        if (peopleOrNull != null && book.useForEarlierLab(peopleOrNull, fromThisLab)) {
            terminal.say("This roster sets only the teams of lab %s. The grade book keeps the latest one.", input.only.lab());
            peopleOrNull.remarks().forEach(remark -> terminal.say("  %s", remark));
            return MovedMarks.of(stored, files.earlierRules(), stored);
        }
        if (peopleOrNull != null) {
            book.use(peopleOrNull);
            terminal.say("People in the roster: %d", peopleOrNull.people().size());
            peopleOrNull.remarks().forEach(remark -> terminal.say("  %s", remark));
        }
        var moved = MovedMarks.of(stored, files.earlierRules(), book.asStored());
        moved.tell(terminal);                                       // only this run knows them, and it may be interrupted
        return moved;
    }

    /** Returns the command that credits the tasks of the same submissions in another lab. */
    private String commandFor(String otherLab) {
        return LearnerContext.type("grade", OperatingSystem.quotedForShell(folder.toString()), "--lab", otherLab.substring(0, 2),
            "--tasks --homework --out", OperatingSystem.quotedForShell(out.toString()))
            + (withOptional ? " --with-optional" : "") + (trust ? " --trust" : "");
    }

    private static List<Integer> stretchSteps(Course course, String folderOfLab) {
        return course.labs().stream().filter(each -> each.folder().equals(folderOfLab) && each.exists()).findFirst()
            .map(LabScorer::stretchSteps).orElse(List.of());
    }

    /** Copies a table from a release without the grade book, because it may have labs that the new table lacks. */
    private void keepOlderTable(Terminal terminal) throws IOException {
        var copy = out.resolve("grades-before.csv");
        if (Files.exists(out.resolve(GradeTable.CSV)) && !Files.exists(out.resolve(GradeBook.FOLDER)) && !Files.exists(copy)) {
            terminal.say("The previous table was saved as %s.", Files.copy(out.resolve(GradeTable.CSV), copy));
        }
    }

    private CourseLab onlyLab(Course course) {
        if (lab != null && !course.lab(lab).exists()) {
            throw new WrongUse("lab %s has nothing to grade. Labs that exist: %s".formatted(lab, course.existing()));
        }
        return lab == null ? null : course.lab(lab);
    }

    /** Returns the files and folders that are no submissions, although they may be among them. */
    private List<Path> ours(Repository repository) {
        return Stream.of(out, out.resolve(GradeTable.PAGE), out.resolve(GradeBook.FOLDER), out.resolve(Feedback.FOLDER), checks,
            roster, repository.root()).filter(Objects::nonNull).toList();
    }

    private Path savedOutcomes() {
        var saved = out.resolve(".outcomes");
        try {
            return again ? Folders.empty(saved) : Files.createDirectories(saved);
        } catch (IOException e) {
            throw new LabException("cannot write to %s (%s). Choose another folder with --out".formatted(out, e), e);
        }
    }

    /** Each run has a folder with the id of its process. Those of interrupted runs are deleted. */
    private static Path workFolder(Repository repository) throws IOException {
        var all = Files.createDirectories(repository.root().resolve("target/lab/grade"));
        var running = ProcessHandle.allProcesses().map(process -> all.resolve(String.valueOf(process.pid()))).toList();
        try (var folders = Files.list(all)) {
            folders.filter(each -> !running.contains(each)).forEach(Folders::deleteIfPossible);
        }
        return Folders.empty(all.resolve(String.valueOf(ProcessHandle.current().pid())));
    }

    /** The option decides, or else the instructor's own checks, the grade book, and the way in which the class works. */
    private boolean countsTasks(CourseLab graded, List<Submission> submissions, ExtraChecks extra, GradeBook book) {
        if (byTasks != null) {
            return byTasks;
        }
        var projects = submissions.stream().filter(each -> each.rejection() == null && each.lab().equals(graded)).toList();
        var taskByTask = projects.stream().filter(each -> each.work().record().pace() == Pace.TASKS).count();
        return extra.of(graded).isEmpty() && book.countsTasks(graded.folder()).orElse(2 * taskByTask >= projects.size());
    }

    private Map<CourseLab, LabScorer> scorers(List<Submission> submissions, ExtraChecks extra, GradeBook book,
            SubmissionRunner runner, Terminal terminal) throws IOException {
        var scorers = new HashMap<CourseLab, LabScorer>();
        for (var lab : submissions.stream().filter(each -> each.rejection() == null).map(Submission::lab).distinct().toList()) {
            if (lab instanceof OwnBrokerLab own && countsTasks(lab, submissions, extra, book)) {
                scorers.put(lab, LabScorer.ofTasks(own, runner));
                terminal.say("Lab %s is graded by its tasks, so %s checks don't run.", lab.folder(),
                    extra.of(lab).isEmpty() ? "its" : "your");
            } else {
                scorers.put(lab, LabScorer.of(lab, extra.of(lab), runner));
                terminal.say("Lab %s has %d points%s.", lab.folder(), scorers.get(lab).plan().size(),
                    extra.of(lab).isEmpty() ? "" : ", with your checks");
            }
        }
        scorers.forEach((each, scorer) -> book.count(List.of(each.folder()), scorer.plan().isEmpty()));
        return scorers;
    }
}
