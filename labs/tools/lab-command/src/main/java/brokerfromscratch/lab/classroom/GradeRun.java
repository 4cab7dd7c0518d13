package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.classroom.collecting.Inbox;
import brokerfromscratch.lab.classroom.collecting.Intake;
import brokerfromscratch.lab.classroom.collecting.Submission;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Choice;
import brokerfromscratch.lab.classroom.deciding.Request;
import brokerfromscratch.lab.classroom.deciding.WaitingFile;
import brokerfromscratch.lab.classroom.platforms.Roster;
import brokerfromscratch.lab.classroom.platforms.RosterFile;
import brokerfromscratch.lab.classroom.running.ExtraChecks;
import brokerfromscratch.lab.classroom.running.Grade;
import brokerfromscratch.lab.classroom.running.Grading;
import brokerfromscratch.lab.classroom.running.SubmissionRunner;
import brokerfromscratch.lab.classroom.showing.GradeSummary;
import brokerfromscratch.lab.classroom.showing.MarksReport;
import brokerfromscratch.lab.classroom.showing.Term;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One run of {@code grade}: it collects the submissions, chooses how to score them, tests them, and publishes the marks. */
final class GradeRun implements OpenBook.Work {
    private static final String UNPROTECTED =
        "This runs other people's code as you: it can read your files and use your network. ";

    private final GradeOptions options;
    private final Repository repository;
    private final Course course;
    private final Terminal terminal;
    private final SubmissionRunner.Engines engines;
    private final ExtraChecks extra;
    private final Roster roster;
    private final Inbox inbox;
    private final List<Path> sent;

    /** Reads what the options name. That comes first, so that a mistake in them creates no folder for a grade book. */
    GradeRun(GradeOptions options, Repository repository, Course course, Terminal terminal, SubmissionRunner.Engines engines)
            throws IOException {
        this.options = options;
        this.repository = repository;
        this.course = course;
        this.terminal = terminal;
        this.engines = engines;
        extra = options.checks().isPresent() ? ExtraChecks.in(options.checks().get(), course) : ExtraChecks.NONE;
        roster = options.roster().isPresent() ? RosterFile.read(options.roster().get()) : Roster.NONE;
        inbox = Inbox.of(options.folder(), repository);
        sent = inbox.sent(options.noSubmissions(repository));
    }

    Roster roster() {
        return roster;
    }

    @Override
    public int on(OpenBook book) throws IOException, InterruptedException {
        var work = workFolder();
        try {
            var runner = new SubmissionRunner(engines, work, savedOutcomes());
            announce(book.content());
            var intake = collect(book, work);
            var scoring = new Scoring(options.tasks(), extra, book.content(), intake.wanted());
            var scorers = scoring.scorers(runner, terminal);
            var request = request(intake, scoring);
            var grading = new Grading(intake.wanted(), inbox.folder().toString(), terminal);
            try (var end = new RunEnd(book, request, grading)) {
                publishOnCtrlC(runner, end);
                var grades = grading.run(scorers, options.jobs());
                end.publish(term -> summarize(term, request, grades, intake));
                return grades.stream().anyMatch(grade -> grade.state() == Grade.State.RUN_AGAIN) ? NotJudged.EXIT_CODE : 0;
            }
        } finally {
            Folders.deleteIfPossible(work);
        }
    }

    private void announce(Book book) {
        if (book.isEmpty()) {
            terminal.say("This run begins a new grade book in %s.", options.out());
            terminal.say("If this class already has one, pass that folder as --out instead, or earlier tasks will count again.");
        }
        if (options.roster().isPresent()) {
            terminal.say("People in the roster: %d", roster.rows().size());
            roster.remarks().forEach(remark -> terminal.say("  %s", remark));
        }
        terminal.say("%sYou can stop with Ctrl-C. Run the same command again to continue.%n", options.trust() ? UNPROTECTED : "");
    }

    /** @throws WrongUse if all files were made for other labs, unless the run is there to change a lab's homework option */
    private Intake collect(OpenBook book, Path work) throws IOException {
        var only = options.only().orElse(null);
        var stored = options.only().flatMap(lab -> book.content().lab(lab.folder()));
        var withHomework = options.homework().orElse(stored.isPresent() && stored.get().options().homework());
        var intake = Intake.of(inbox.read(sent, course, only, work.resolve("unpacked")), only, withHomework, roster);
        var setsHomework = stored.isPresent() && options.homework() != Choice.NOT_MADE;
        if (intake.isForOtherLabs() && !setsHomework) {
            MarksReport.tellOtherFiles(intake.others(), only, book.content(), options::commandWith, terminal);
            new MarksReport(new Term(book.content()), terminal).tellWaiting(only.folder(), options.source(), options::commandFor);
            book.publisher().stored().save(book.content().settingAside(forOtherLabs(intake)));
            throw new WrongUse("no file in %s was made for lab %s. No mark has changed".formatted(options.folder(), only.lab()));
        }
        return intake;
    }

    private Request request(Intake intake, Scoring scoring) {
        var labs = Stream.concat(intake.wanted().stream().map(Submission::lab).filter(Objects::nonNull), options.only().stream())
            .map(CourseLab::folder).collect(Collectors.toCollection(TreeSet::new));
        return new Request(options.source(), labs, scoring.byLab(), options.tasks(), options.homework(), options.newTeams(),
            roster, forOtherLabs(intake));
    }

    /** Includes the files that this run counts as homework, because they don't count in their own labs yet. */
    private List<WaitingFile> forOtherLabs(Intake intake) {
        if (options.only().isEmpty()) {
            return List.of();
        }
        var files = new ArrayList<WaitingFile>();
        for (var file : Stream.concat(intake.wanted().stream(), intake.others().stream()).toList()) {
            var itsLabs = file.madeFor().flatMap(course::find).map(List::of).orElse(file.elsewhere());
            itsLabs.stream().filter(lab -> !lab.equals(options.only().get())).forEach(lab -> files.add(new WaitingFile(
                lab.folder(), inbox.smallestSourceOf(file).toString(), Grade.Origin.of(file, inbox.folder().toString()))));
        }
        return files;
    }

    private static void publishOnCtrlC(SubmissionRunner runner, RunEnd end) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            runner.stop();
            end.publishInterrupted();
        }));
    }

    private void summarize(Term term, Request request, List<Grade> grades, Intake intake) {
        new GradeSummary(term, request.labs(), grades, roster, terminal).tell(options.out(), repository);
        MarksReport.tellOtherFiles(intake.others(), options.only().orElse(null), term.book(), options::commandWith, terminal);
        var report = new MarksReport(term, terminal);
        for (int i = 0; i < grades.size(); i++) {
            report.tellIfUnrecorded(intake.wanted().get(i), grades.get(i));
        }
        report.tellOtherLabs(grades, options::commandWith);
        request.labs().forEach(lab -> report.tellWaiting(lab, options.source(), options::commandFor));
    }

    private Path savedOutcomes() {
        var saved = options.out().resolve(".outcomes");
        try {
            return options.again() ? Folders.empty(saved) : Files.createDirectories(saved);
        } catch (IOException e) {
            throw new LabException("cannot write to %s (%s). Choose another folder with --out".formatted(options.out(), e), e);
        }
    }

    /** Each run has a folder with the id of its process. Those of interrupted runs are deleted. */
    private Path workFolder() throws IOException {
        var all = Files.createDirectories(repository.root().resolve("target/lab/grade"));
        var running = ProcessHandle.allProcesses().map(process -> all.resolve(String.valueOf(process.pid()))).toList();
        try (var folders = Files.list(all)) {
            folders.filter(each -> !running.contains(each)).forEach(Folders::deleteIfPossible);
        }
        return Folders.empty(all.resolve(String.valueOf(ProcessHandle.current().pid())));
    }
}
