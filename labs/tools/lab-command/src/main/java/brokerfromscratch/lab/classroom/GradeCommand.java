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
import brokerfromscratch.lab.classroom.book.Backups;
import brokerfromscratch.lab.classroom.book.GradeBook;
import brokerfromscratch.lab.classroom.collecting.Inbox;
import brokerfromscratch.lab.classroom.collecting.Intake;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.deciding.LabRecord;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.platforms.RosterFile;
import brokerfromscratch.lab.classroom.running.ExtraChecks;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.running.Grading;
import brokerfromscratch.lab.classroom.running.LabScorer;
import brokerfromscratch.lab.classroom.running.SubmissionRunner;
import brokerfromscratch.lab.classroom.showing.Feedback;
import brokerfromscratch.lab.classroom.showing.GradeSummary;
import brokerfromscratch.lab.classroom.showing.GradeTable;
import brokerfromscratch.lab.classroom.showing.MarksReport;
import brokerfromscratch.lab.classroom.showing.OutputFiles;
import brokerfromscratch.lab.classroom.showing.Publisher;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final String UNPROTECTED =
        "This runs other people's code as you: it can read your files and use your network. ";
    private static final String NO_SANDBOX = """
        nothing was graded, because hand-ins run in a sandbox, and there is none here: %s
        If that doesn't help:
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

    @Option(names = "--homework", negatable = true,
        description = "Count files that were made for later labs in this one, too. The grade book remembers the choice.")
    private Boolean homework;

    @Option(names = "--new-teams", description = "Give a lab that was graded before the teams of this roster.")
    private boolean newTeams;

    @Option(names = "--undo", description = "Take back the last run that graded FOLDER for this lab.")
    private boolean undo;

    @Option(names = "--checks", paramLabel = "DIR", description = "Add the checks in this folder to the labs' own checks.")
    private Path checks;

    @Option(names = "--out", paramLabel = "DIR",
        description = "The grade book's folder (default: " + OUT + " in FOLDER, or next to a single file or clone).")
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

    /** What the arguments name. It's checked first, so that a mistake in them creates no folder for a grade book. */
    private record Input(Course course, CourseLab only, ExtraChecks extra, Inbox inbox, List<Path> sent) {}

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
        if (jobs < 1) {
            throw new WrongUse("--jobs must be at least 1, but it was " + jobs);
        }
        if (lab == null && (undo || homework != null) || newTeams && roster == null) {
            throw new WrongUse("--undo and --homework need --lab, and --new-teams needs --roster");
        }
        var course = Course.of(repository);
        var only = onlyLab(course);
        var extra = checks == null || undo ? ExtraChecks.NONE : ExtraChecks.in(checks, course);
        var people = roster == null || undo ? Roster.NONE : RosterFile.read(roster);
        var inbox = undo && out != null ? null : Inbox.of(folder, repository);
        out = out == null ? inbox.folder().resolve(OUT) : out;
        var input = new Input(course, only, extra, inbox, undo ? List.of() : inbox.sent(ours(repository)));
        var named = Stream.of(folder, out, checks).filter(Objects::nonNull).map(path -> path.toAbsolutePath().normalize());
        var options = new Publisher.Options(out, people, withOptional, LocalPaths.of(repository, named));
        try (var _ = GradeBook.lock(out)) {
            keepOlderTable(terminal);
            var book = new GradeBook(out, name -> stretchSteps(course, name));
            var corrections = new Corrections(out, course);
            try (var files = new OutputFiles(out, terminal)) {
                var publisher = new Publisher(book, files, options, terminal);
                return undo ? undo(only.folder(), publisher, corrections)
                    : grade(input, repository, publisher, corrections, engines);
            }
        } catch (FullDisk e) {
            throw new LabException(e.getMessage(), e);
        }
    }

    private int grade(Input input, Repository repository, Publisher publisher, Corrections corrections,
            SubmissionRunner.Engines engines) throws IOException, InterruptedException {
        var terminal = publisher.terminal();
        var book = publisher.stored().content();
        var people = publisher.options().roster();
        var work = workFolder(repository);
        try {
            var runner = new SubmissionRunner(engines, work, savedOutcomes());
            if (roster != null) {
                terminal.say("People in the roster: %d", people.rows().size());
                people.remarks().forEach(remark -> terminal.say("  %s", remark));
            }
            terminal.say("%sYou can stop with Ctrl-C. Run the same command again to continue.%n", trust ? UNPROTECTED : "");
            var intake = collect(input, book, people, work, terminal);
            var grading = new Grading(intake.wanted(), input.inbox.folder().toString(), terminal);
            var scorers = scorers(intake.wanted(), input.extra, book, runner, terminal);
            var request = request(input.only, intake, scorers, people);
            try (var run = new GradeRun(publisher, corrections, request, grading)) {
                Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                    runner.stop();
                    run.publishInterrupted();
                }));
                var grades = grading.run(scorers, jobs);
                run.publish(term -> {
                    new GradeSummary(term, request.labs(), grades, people, terminal).tell(out, repository);
                    MarksReport.tellOtherFiles(intake.others(), input.only, term.book(), this::commandWith, terminal);
                    new MarksReport(term, terminal).tellOtherLabs(grades, this::commandWith);
                });
                return grades.stream().anyMatch(grade -> grade.state() == Grade.State.RUN_AGAIN) ? NotJudged.EXIT_CODE : 0;
            }
        } finally {
            Folders.deleteIfPossible(work);
        }
    }

    private Intake collect(Input input, Book book, Roster people, Path work, Terminal terminal) throws IOException {
        var stored = Optional.ofNullable(input.only).map(each -> book.labs().get(each.folder()));
        var withHomework = homework != null ? homework : stored.filter(each -> each.options().homework()).isPresent();
        var intake = Intake.of(input.inbox.read(input.sent, input.course, input.only, work.resolve("unpacked")), input.only,
            withHomework, people);
        if (intake.isForOtherLabs() && (homework == null || stored.isEmpty())) {
            MarksReport.tellOtherFiles(intake.others(), input.only, book, this::commandWith, terminal);
            throw new WrongUse("no file in %s was made for lab %s. No mark has changed".formatted(folder, input.only.lab()));
        }
        return intake;
    }

    private Book.Request request(CourseLab only, Intake intake, Map<CourseLab, LabScorer> scorers, Roster people) {
        var labs = intake.wanted().stream().map(Submission::labName).collect(Collectors.toCollection(TreeSet::new));
        Optional.ofNullable(only).ifPresent(graded -> labs.add(graded.folder()));
        var countsTasks = scorers.values().stream()
            .collect(Collectors.toMap(scorer -> scorer.lab().folder(), scorer -> scorer.plan().isEmpty()));
        return new Book.Request(source(), labs, countsTasks, Boolean.TRUE.equals(byTasks), homework, newTeams, people);
    }

    private String source() {
        return folder.toAbsolutePath().normalize().toString();
    }

    /** The versions that a run has brought may be nowhere else anymore, so the lab's file is copied first. */
    private int undo(String graded, Publisher publisher, Corrections corrections) throws IOException {
        var book = publisher.stored().content();
        var terminal = publisher.terminal();
        var run = Optional.ofNullable(book.labs().get(graded)).flatMap(each -> each.lastRunOf(source())).orElseThrow(() ->
            new WrongUse("the grade book in %s has no run that graded %s for lab %s".formatted(out, folder, graded)));
        var after = book.without(graded, run).with(corrections);
        if (run.hasChanged()) {
            var file = publisher.stored().fileOf(graded);
            terminal.say("That run is taken back. The lab as it was is saved as %s.",
                new Backups(out).save(file, Files.readAllBytes(file)));
        } else {
            terminal.say("That run had brought nothing new. To take back the one before it, repeat this command.");
        }
        publisher.publish(after, run.hasChanged() ? Set.of(graded) : Set.of(), _ -> {});
        for (var later : after.labs().containsKey(graded) ? List.<LabRecord>of() : after.labs().values()) {
            if (Boolean.TRUE.equals(later.options().countsTasks()) && later.options().countsAfter().equals(graded)) {
                terminal.tell("gap", "To count the tasks of %s in %s, grade that lab again with --tasks.", graded, later.lab());
            }
        }
        return 0;
    }

    /** Returns the command that grades the same submissions with other options. */
    private String commandWith(String options) {
        return LearnerContext.type("grade", OperatingSystem.quotedForShell(folder.toString()), options, "--out",
            OperatingSystem.quotedForShell(out.toString()))
            + (withOptional ? " --with-optional" : "") + (trust ? " --trust" : "");
    }

    private static List<Integer> stretchSteps(Course course, String folderOfLab) {
        return course.labsAndExercises().stream()
            .filter(each -> each.folder().equals(folderOfLab) && each.exists()).findFirst()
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
    private boolean countsTasks(CourseLab graded, List<Submission> submissions, ExtraChecks extra, Book book) {
        if (byTasks != null) {
            return byTasks;
        }
        var projects = submissions.stream().filter(each -> each.rejection() == null && each.lab().equals(graded)).toList();
        var taskByTask = projects.stream().filter(each -> each.work().record().pace() == Pace.TASKS).count();
        var chosen = Optional.ofNullable(book.labs().get(graded.folder())).map(each -> each.options().countsTasks());
        return extra.of(graded).isEmpty() && chosen.orElse(2 * taskByTask >= projects.size());
    }

    private Map<CourseLab, LabScorer> scorers(List<Submission> submissions, ExtraChecks extra, Book book,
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
        return scorers;
    }
}
