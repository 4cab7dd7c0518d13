package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "grade", description = {
    "Grades a folder of hand-in files, zip files or clones, and writes a table as CSV and as a page.",
    GradeCommand.WARNING,
    "Each submission runs in a process of its own, with 256 MB of heap and 10 s for each check (30 s for the moment).",
    "After an interruption, the same command continues. The exit code is 3 if something must be run again.",
    "Example: lab grade ../week-1 --lab 02"})
public final class GradeCommand implements Callable<Integer> {
    static final String WARNING = "This runs other people's code with your rights: it can read your files and use your network.%n"
        + "To prevent that, see \"Grade in a container\" in book/teaching.adoc.";

    private static final String OUT = "lab-grades";
    private static final String NO_SUBMISSION = "(?i)\\..*|__MACOSX|Thumbs\\.db|desktop\\.ini|" + OUT;

    @Parameters(paramLabel = "FOLDER", description = "It has a file or a folder for each submission. They are only read.")
    private Path folder;

    @Option(names = "--lab", paramLabel = "NN", description = "Grade only this lab (default: all in which something is written).")
    private String lab;

    @Option(names = "--checks", paramLabel = "DIR", description = "Add the checks in this folder to those of the labs.")
    private Path checks;

    @Option(names = "--out", paramLabel = "DIR", description = "The folder for the table (default: FOLDER/" + OUT + ").")
    private Path out;

    @Option(names = "--jobs", paramLabel = "N", description = "How many run at the same time (default: 2; on one core, 1).")
    private int jobs = Math.min(2, Runtime.getRuntime().availableProcessors());

    @Option(names = "--again", description = "Forget the saved outcomes, and run everything again.")
    private boolean again;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var repository = Repository.ofThisCommand();
        return grade(repository, Terminal.ofThisProcess(), Examiner.Engines.of(repository));
    }

    int grade(Repository repository, Terminal terminal, Examiner.Engines engines) throws IOException, InterruptedException {
        if (jobs < 1) {
            throw new WrongUse("--jobs must be at least 1, but it was " + jobs);
        }
        out = out == null ? folder.resolve(OUT) : out;
        var course = Course.of(repository);
        var reader = new SubmissionReader(course, onlyLab(course));
        var extra = checks == null ? ExtraChecks.NONE : ExtraChecks.in(checks, course);
        var sent = sent(repository);
        var work = workFolder(repository);
        var examiner = new Examiner(engines, work, savedOutcomes());
        Runtime.getRuntime().addShutdownHook(new Thread(examiner::stop));
        terminal.say("%s%nYou can stop with Ctrl-C. The same command then continues.%n", WARNING.formatted());
        try {
            var submissions = read(sent, reader, work.resolve("unpacked"));
            var exams = exams(submissions, extra, examiner, terminal);
            return summary(new Grading(submissions, terminal, out).run(exams, jobs), repository, terminal);
        } finally {
            Folders.deleteIfPossible(work);
        }
    }

    private CourseLab onlyLab(Course course) {
        if (lab != null && !course.lab(lab).exists()) {
            throw new WrongUse("lab %s has nothing to grade. Labs that exist: %s".formatted(lab, course.existing()));
        }
        return lab == null ? null : course.lab(lab);
    }

    private List<Path> sent(Repository repository) throws IOException {
        if (!Files.isDirectory(folder) || Files.exists(folder.resolve("labs/pom.xml"))) {
            throw new WrongUse(!Files.exists(folder) ? "there is no folder " + folder
                : folder + " is one file or clone. Name a folder that contains the submissions");
        }
        var ours = Stream.of(out, out.resolve(GradeTable.CSV), out.resolve(GradeTable.PAGE), checks, repository.root())
            .filter(Objects::nonNull).map(path -> path.toAbsolutePath().normalize()).toList();
        try (var all = Files.list(folder.toAbsolutePath())) {
            var sent = all.filter(path -> !ours.contains(path.normalize()))
                .filter(path -> !path.getFileName().toString().matches(NO_SUBMISSION)).sorted().toList();
            if (sent.isEmpty()) {
                throw new WrongUse("there are no submissions in " + folder);
            }
            return sent;
        }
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

    private static List<Submission> read(List<Path> sent, SubmissionReader reader, Path work) throws IOException {
        var submissions = new ArrayList<Submission>();
        for (var each : sent) {
            submissions.addAll(new Unpacking(reader, Folders.empty(work)).of(each));
        }
        return submissions;
    }

    private static Map<CourseLab, Exam> exams(List<Submission> submissions, ExtraChecks extra, Examiner examiner,
            Terminal terminal) throws IOException {
        var exams = new HashMap<CourseLab, Exam>();
        for (var lab : submissions.stream().filter(each -> each.rejection() == null).map(Submission::lab).distinct().toList()) {
            exams.put(lab, Exam.of(lab, extra.of(lab), examiner));
            terminal.say("Lab %s has %d points%s.", lab.folder(), exams.get(lab).plan().size(),
                extra.of(lab).isEmpty() ? "" : ", with your checks");
        }
        return exams;
    }

    private int summary(List<Grade> grades, Repository repository, Terminal terminal) {
        var counts = grades.stream().collect(Collectors.groupingBy(Grade::state, TreeMap::new, Collectors.counting()));
        terminal.say("");
        counts.forEach((state, count) -> terminal.tell(state.inWords(), "%d", count));
        terminal.tell("page", "%s", repository.show(out.resolve(GradeTable.PAGE)));
        terminal.tell("CSV", "%s", repository.show(out.resolve(GradeTable.CSV)));
        return counts.containsKey(Grade.State.RUN_AGAIN) ? NotJudged.EXIT_CODE : 0;
    }
}
