package brokerfromscratch.lab.check;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.marks.OpenTodo;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state of a job, which may need several processes, one after the other. */
final class JobProgress {
    /**
     * The process itself ends a check that has used its time limit, see {@link CheckTime}. If it sends nothing for this many time
     * limits, which are two minutes, it does not get the CPU.
     */
    private static final int SILENT_LIMITS = 12;
    /** The job ends after this many checks that have ended their process. */
    private static final int LOSSES = 6;

    private final CheckJob job;
    private final String sources;
    private final long limitMs;             // for one check
    private final JobListener listener;
    private final Pauses pauses;
    private final long began = System.nanoTime();
    private final Map<String, CheckResult> checks = new LinkedHashMap<>();
    private final RunFiles files = new RunFiles();
    private final Set<String> killedIn = new HashSet<>();       // the checks that have had their second try
    private Problem problem;
    private boolean isPlanned;
    private boolean isOver;
    private boolean isRunnerReusable;
    private String running;                 // null between checks
    private int losses;
    private boolean isMomentAnnounced;
    private boolean areEarlierLabsAnnounced;

    JobProgress(CheckJob job, long limitMs, JobListener listener, Pauses pauses) {
        this.job = job;
        this.sources = Fingerprint.of(job.sources());
        this.limitMs = limitMs;
        this.listener = listener;
        this.pauses = pauses;
        files.add(job.work().resolve(WorkLock.FILE));
    }

    /** Enters the results of checks that needn't run again. */
    void takeOver(List<CheckResult> results) {
        results.forEach(check -> checks.put(check.name(), check));
    }

    boolean isOver() {
        return isOver;
    }

    boolean isRunnerReusable() {
        return isRunnerReusable;
    }

    /** Returns the request for the next process: the checks that have not run yet. */
    RunnerRequest request() {
        var over = checks.values().stream().filter(check -> check.status() != Status.NOT_RUN).map(CheckResult::name)
            .collect(Collectors.toSet());
        var red = checks.values().stream().filter(check -> over.contains(check.name()) && !check.passed() && !check.isReview())
            .map(CheckResult::step).collect(Collectors.toSet());
        return new RunnerRequest(job.lab(), isPlanned ? null : job.sources().toString(), job.finished().toString(),
            job.checks().toString(), text(job.signatures()), job.work().toAbsolutePath().toString(), job.only(), job.moment(),
            replaced(), over, red, job.debug() ? 0 : limitMs, job.seed(), job.judge());
    }

    private Set<Integer> replaced() {
        var open = OpenTodo.in(job.sources()).stream().map(OpenTodo::step);
        return Stream.concat(job.replaced().stream(), open).collect(Collectors.toSet());
    }

    private static String text(Path pathOrNull) {
        return pathOrNull == null ? null : pathOrNull.toString();
    }

    /** Receives messages until the process has finished this job. */
    void listenTo(RunnerProcess process) throws IOException {
        isRunnerReusable = false;
        while (true) {
            var message = next(process);
            if (message instanceof RunnerMessage.Stopped stopped) {
                requireFairRun(process);
                problem = stopped.problem();
            } else if (message instanceof RunnerMessage.Planned planned) {
                isPlanned = true;
                noteCompiledFiles();
                planned.checks().forEach(check -> checks.putIfAbsent(check.name(), check));
            } else if (message instanceof RunnerMessage.Started started) {
                running = started.name();
                announceMoment(checks.get(running));
                listener.started(checks.get(running), report());
            } else if (message instanceof RunnerMessage.Ended ended) {
                ended(ended.check(), process);
            } else if (message instanceof RunnerMessage.Over over) {
                isRunnerReusable = over.reusable();
                if (!over.complete()) {
                    pauses.requireNone();           // an experiment of ClassRun times out without reporting a failure
                    losses++;
                }
                isOver |= over.complete() || losses >= LOSSES && !job.debug();
                return;
            }
        }
    }

    private RunnerMessage next(RunnerProcess process) throws IOException {
        var patienceMs = SILENT_LIMITS * limitMs;
        try {
            return process.next(job.debug() ? 0 : patienceMs);
        } catch (SocketTimeoutException e) {
            pauses.requireNone();
            throw NotJudged.busy(running == null ? "it was not compiled"
                : "the check \"" + checks.get(running).title() + "\" did not finish", patienceMs);
        }
    }

    private void announceMoment(CheckResult check) {
        if (check.isMoment() && !isMomentAnnounced) {
            isMomentAnnounced = true;
            listener.momentBegins(report());
        }
        if (check.isOfEarlierLab() && !areEarlierLabsAnnounced) {
            areEarlierLabsAnnounced = true;
            listener.earlierLabsBegin(report());
        }
    }

    private void noteCompiledFiles() {
        files.requireIntact();                      // or the plan may lack some checks
        var classes = new LearnerClasses(job.work(), job.lab());
        classes.folders(Set.of()).forEach(files::addContentOf);
        files.addContentOf(job.work().resolve("checks"));
        if (job.judge() instanceof OutsideRun) {
            files.addContentOf(classes.program());
        }
    }

    private void requireFairRun(RunnerProcess process) {
        files.requireIntact();
        process.requireFairRun();
        pauses.requireNone();
    }

    private void ended(CheckResult check, RunnerProcess process) {
        if (check.status() == Status.FAILED) {
            requireFairRun(process);
        }
        if (check.hasNoVerdict()) {
            throw new NotJudged("your code was not judged, because %s. Try again when the computer has less to do"
                .formatted(check.message().substring(CheckResult.SKIPPED.length())));
        }
        running = null;
        checks.put(check.name(), check);
        // The next checks often reach the same endless loop, and take ten seconds each.
        isOver |= check.tookTooLong() && !check.isReview();
        listener.ended(check);
        job.judge().ended(check, report(), listener);
    }

    /** The process has ended without a message. Another one can continue, and repeats a check that was killed from outside. */
    void processDied(RunnerProcess process) {
        isRunnerReusable = false;
        var lastWords = process.lastWords();
        if (running != null && process.seemsKilled() && killedIn.add(running)) {
            running = null;
            return;
        }
        losses++;
        isOver |= losses >= LOSSES;
        if (running != null && process.ranOutOfMemory()) {
            ended(checks.get(running).ended(Status.FAILED, lastWords).suspecting(RunnerHeap.SUSPICION), process);
        } else if (running != null) {
            var failed = checks.get(running).ended(Status.FAILED, "the process running your code exited (" + lastWords + ")");
            ended(failed.suspecting("Is System.exit or Runtime.halt called somewhere?"), process);
        } else if (isOver) {
            throw NotJudged.broken("its process exited between two checks (" + lastWords + ")");
        }
    }

    LabReport report() {
        return new LabReport(job.lab(), job.judge(), problem, Explanations.bestFirst(List.copyOf(checks.values())),
            (System.nanoTime() - began) / 1e9, sources);
    }
}
