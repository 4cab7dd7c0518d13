package brokerfromscratch.lab.classroom.running;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.Problem;
import brokerfromscratch.lab.check.Sandbox;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskJudge;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Runs checks on sources, each time in a new process and a new folder. An outcome is saved under a hash of what it depends on,
 * so the next run repeats only what has changed. Any thread may call it.
 */
public final class SubmissionRunner {
    private final Engines engines;
    private final Path work;
    private final Path saved;
    private volatile boolean isStopped;

    /** Provides the engine for one run, which may use a folder for temporary files. */
    public interface Engines {
        LabReport with(Path folder, Function<CheckEngine, LabReport> run);

        /** Returns the sandbox for the quick tests. */
        default Sandbox sandbox() {
            return Sandbox.NONE;
        }
    }

    /** Opens a new engine each time, so that no two submissions share a process. */
    public record FreshEngines(Repository repository, Sandbox sandbox) implements Engines {

        @Override
        public LabReport with(Path folder, Function<CheckEngine, LabReport> run) {
            try (var engine = CheckEngine.open(repository, folder).in(sandbox.reading(List.of(repository.zooKeeperJar())))) {
                return run.apply(engine);
            }
        }
    }

    /** @param isDoubtful true if the quick tests could not finish */
    record Tasks(List<TaskResult> results, boolean isDoubtful) {
        static final Tasks NONE = new Tasks(List.of(), false);
    }

    public SubmissionRunner(Engines engines, Path work, Path saved) {
        this.engines = engines;
        this.work = work;
        this.saved = saved;
    }

    /** Accepts no more outcomes. Ctrl-C also ends the processes of the checks, and that looks like a call of System.exit. */
    public void stop() {
        isStopped = true;
    }

    /**
     * Returns the outcome of a lab's checks and the extra ones.
     *
     * @throws NotJudged if there is none, for example because the computer is busy
     */
    Outcome outcome(CourseLab lab, Map<String, String> sources, Map<String, String> extra) throws IOException {
        return outcome(lab, sources, extra, Set.of(), SubmissionRunner::checkAll);
    }

    /** Lists all checks, but runs only the extra ones. */
    Outcome rehearsal(CourseLab lab, Map<String, String> finished, Map<String, String> extra) throws IOException {
        var only = new TreeSet<>(Set.of("nothing"));
        extra.keySet().forEach(path -> only.add(StarterFiles.simple(path).replace(".java", "")));
        return outcome(lab, finished, extra, only, SubmissionRunner::rehearse);
    }

    private Outcome outcome(CourseLab lab, Map<String, String> sources, Map<String, String> extra, Set<String> only,
            BiFunction<CheckEngine, CheckJob, LabReport> run) throws IOException {
        var ours = lab.check();
        var checks = TextFiles.sourcesIn(ours.checks());
        checks.putAll(extra);
        var inputs = List.of(sources, checks, only, ours.lab().toString(), TextFiles.sourcesIn(ours.finished()),
            Repository.version());
        var file = fileFor(inputs);
        var before = read(file, Outcome.class).filter(outcome -> outcome.checks() != null && !outcome.isDoubtful());
        if (before.isPresent()) {
            return before.get();
        }
        var folder = Files.createTempDirectory(work, "run");
        var home = folder.resolve("labs").resolve(lab.home().getFileName());        // so that messages have the usual paths
        var judge = ours.judge() instanceof OutsideRun outside ? outside.in(folder.resolve("tmp")) : ours.judge();
        var job = new CheckJob(ours.lab(), TextFiles.writeAll(home.resolve("src/main/java"), sources), ours.finished(),
            TextFiles.writeAll(home.resolve("src/test/java"), checks), ours.signatures(), home.resolve("target/lab"), only,
            Set.of(), ours.moment(), false, null, judge);
        try {
            return save(outcomeOf(engines.with(folder, engine -> run.apply(engine, job)), job), file);
        } finally {
            Folders.deleteIfPossible(folder);
        }
    }

    Tasks tasks(OwnBrokerLab lab, Map<String, String> sources, ProjectRecord record) throws IOException {
        var file = fileOfTasks(lab, sources, record);
        var before = read(file, Tasks.class).filter(tasks -> tasks.results() != null && !tasks.isDoubtful());
        if (before.isPresent()) {
            return before.get();
        }
        var folder = Files.createTempDirectory(work, "tasks");
        try {
            var sent = TextFiles.writeAll(folder.resolve("sent"), sources);
            record.writeTo(sent);
            var judge = new TaskJudge(lab, sent, Map.of(), folder).in(engines.sandbox());
            var hasFinished = judge.test();
            return save(new Tasks(judge.results(), !hasFinished), file);
        } finally {
            Folders.deleteIfPossible(folder);
        }
    }

    /** Returns where the results of these sources are saved. */
    Path fileOfTasks(OwnBrokerLab lab, Map<String, String> sources, ProjectRecord record) throws IOException {
        var ours = lab.check();
        return fileFor(List.of(lab.lab(), sources, record, lab.pieces().tasks().stream().map(Piece::id).toList(),
            TextFiles.sourcesIn(ours.checks()), TextFiles.sourcesIn(ours.finished()), Repository.version()));
    }

    private Path fileFor(List<?> inputs) throws IOException {
        return saved.resolve(UUID.nameUUIDFromBytes(TextFiles.JSON.writeValueAsBytes(inputs)) + ".json");
    }

    private static <T> Optional<T> read(Path file, Class<T> type) {
        try {
            return Optional.ofNullable(TextFiles.JSON.readValue(file.toFile(), type));
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    /** Call this after a run, in which a compiler or a broker may have failed because the disk is full. */
    void requireRoom() {
        FullDisk.ruleOut(work);
    }

    private <T> T save(T outcome, Path file) throws IOException {
        if (isStopped) {
            throw new NotJudged("the run was interrupted");
        }
        requireRoom();
        try {
            TextFiles.write(file, TextFiles.JSON.writeValueAsBytes(outcome));
        } catch (IOException e) {
            throw new FullDisk(saved, e);
        }
        return outcome;
    }

    private static Outcome outcomeOf(LabReport report, CheckJob job) {
        if (report.problem() == null && report.checks().isEmpty()) {
            return Outcome.stopped("Its process ended before the first check. Is a source too large for the compiler?");
        }
        if (report.problem() == null) {
            return job.hiddenClassOfChecks().map(name -> Outcome.stopped("It replaces a class of the checks: " + name))
                .orElseGet(() -> Outcome.of(report.checks()));
        }
        if (report.problem().kind() == Problem.Kind.CANNOT_BEGIN) {
            throw new NotJudged(String.join(" ", report.problem().lines()));
        }
        return Outcome.of(report.problem());
    }

    /** An endless loop ends a run. The steps after it get another one, with the finished code of those that are not green. */
    private static LabReport checkAll(CheckEngine engine, CheckJob job) {
        var first = engine.check(job);
        if (first.checks().isEmpty()) {
            return first;
        }
        var results = new LinkedHashMap<String, CheckResult>();
        first.checks().forEach(check -> results.put(check.name(), check));
        var red = job.lab().steps().stream().map(LabFile.Step::number).filter(step -> !first.isGreen(step)).toList();
        var parts = new ArrayList<>(red.stream().map(first::ofStep).toList());
        if (first.isCoreGreen()) {
            parts.add(first.ofMoment());
        }
        for (var part : parts) {
            if (!part.isEmpty() && part.stream().allMatch(check -> check.status() == Status.NOT_RUN)) {
                engine.check(job.withOnly(part.stream().map(CheckResult::name).collect(Collectors.toSet()))
                    .withReplaced(Set.copyOf(red)), check -> results.put(check.name(), check));
            }
        }
        return new LabReport(job.lab(), job.judge(), null, List.copyOf(results.values()), first.seconds());
    }

    private static LabReport rehearse(CheckEngine engine, CheckJob job) {
        var report = engine.check(job);
        for (var check : report.checks()) {
            if (!check.isMoment() && job.lab().steps().stream().noneMatch(step -> step.number() == check.step())) {
                throw new WrongUse("%s needs @Step with a step of lab %s".formatted(check.className(), job.lab().folder()));
            }
        }
        return report;
    }
}
