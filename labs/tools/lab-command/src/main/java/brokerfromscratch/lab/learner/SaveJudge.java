package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.JobListener;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.LastPass;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Checks;
import brokerfromscratch.lab.screen.Findings;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.screen.QuickResult;
import brokerfromscratch.lab.slips.Occasion;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Judges each save for {@code lab watch}: first with the quick tests, and then with the checks. Each of the two has its own
 * thread, so a quick test never waits for a check. Work on a save ends when a later one arrives.
 */
final class SaveJudge {
    private final WatchedProject project;
    private final Tools tools;
    private final Consumer<Findings> publish;
    private final boolean wantsEveryCheck;
    private final Path work;
    private volatile Findings.Save latest;

    /** The slow parts, which a test can replace. */
    interface Tools {
        void onTestThread(Runnable work);

        void onCheckThread(Runnable work);

        QuickResult quickTest(CourseLab lab);

        /** Returns empty if the job was abandoned. */
        Optional<LabReport> check(CheckJob job, JobListener listener);

        void abandonCheck();
    }

    /**
     * @param wantsEveryCheck true if a program may be reading. Then neither a failed quick test nor a known pass skips a check
     * @param publish         is called on both threads
     */
    SaveJudge(WatchedProject project, Tools tools, boolean wantsEveryCheck, Consumer<Findings> publish) {
        this.project = project;
        this.tools = tools;
        this.wantsEveryCheck = wantsEveryCheck;
        this.publish = publish;
        work = project.lab().home().resolve("target/lab");
    }

    /** @param empty the findings with which a save begins */
    void judge(Findings empty) {
        cancel();
        latest = empty.save();
        tools.onTestThread(() -> attempt(empty, this::test));
    }

    void cancel() {
        latest = null;
        tools.onTestThread(tools::abandonCheck);
    }

    private boolean isOutdated(Findings found) {
        return !found.save().equals(latest);
    }

    private void attempt(Findings found, Consumer<Findings> stage) {
        try {
            if (!isOutdated(found)) {
                stage.accept(found);
            }
        } catch (LabException | UncheckedIOException e) {
            var why = e instanceof UncheckedIOException failure ? NotJudged.byDisk(failure.getCause()) : e;
            publish.accept(found.at(Stage.NOT_JUDGED).withRemarks(List.of(why.getMessage())));
        }
    }

    /** It shares a lock with {@link #store}, so that an outdated check can't write the file again afterwards. */
    synchronized void deleteResults() {
        ResultsFile.delete(work);
    }

    private synchronized void store(Findings found, Runnable writing) {
        if (!isOutdated(found)) {
            writing.run();
        }
    }

    // ---- on the thread of the quick tests ----

    private void test(Findings empty) {
        deleteResults();
        var mishap = project.look();
        if (mishap.isPresent()) {
            publish.accept(empty.at(Stage.BLOCKED).withRemarks(mishap.get().lines()));
        } else if (project.isTaskByTask()) {
            var assigned = Findings.of(empty.save(), project.assignment().following(empty.assignment()));
            publish.accept(assigned);
            attempt(assigned, this::quickTest);
        } else {
            quickTest(empty);
        }
    }

    private void quickTest(Findings found) {
        var quick = tools.quickTest(project.lab());
        var leavesWork = wantsEveryCheck ? quick.report().has(Verdict.Kind.OPEN) : quick.needsWork();
        var saysAll = project.isTaskByTask() && leavesWork;
        var tested = found.with(quick).with(project.outlook(quick)).at(saysAll ? Stage.TESTED : Stage.CHECKING);
        publish.accept(tested);
        if (!saysAll) {
            tools.onCheckThread(() -> attempt(tested, any -> new CheckRun(tested).run()));
        } else if (!quick.report().compiles()) {
            tools.onCheckThread(() -> attempt(tested, this::compareWithBook));
        }
    }

    // ---- on the thread of the checks ----

    private void compareWithBook(Findings tested) {
        var lab = (OwnBrokerLab) project.lab();
        publish.accept(tested.withRemarks(lab.differences(lab.sourceRoot(), Occasion.Kind.COMPILE_ERROR, Occasion.WHOLE_LAB,
            tested.quick().report().failures())));
    }

    /** The checks of one save. */
    private final class CheckRun implements JobListener {
        private final CourseLab lab = project.lab();
        private final CheckJob job = project.job(lab);
        private final ProgressUpdate update = new ProgressUpdate(project.context(), lab);
        private final Optional<LastPass> lastPass =
            project.isTaskByTask() ? Optional.of(LastPass.of(job, lab.repository())) : Optional.empty();
        private final Findings tested;

        CheckRun(Findings tested) {
            this.tested = tested;
        }

        void run() {
            knownResult().or(() -> tools.check(job, this)).filter(any -> !isCancelled()).ifPresent(this::conclude);
        }

        private Optional<LabReport> knownResult() {
            return lastPass.filter(any -> !wantsEveryCheck).flatMap(LastPass::report);
        }

        private void conclude(LabReport report) {
            if (!ResultsFile.isFor(report)) {
                throw new NotJudged("your code was not judged: " + String.join("\n", report.problem().lines()));
            }
            save(report);
            store(tested, () -> ResultsFile.write(report, work));
            publish.accept(tested.with(shown(report, Optional.empty())).with(project.outlook(tested.quick()))
                .withRemarks(lab.differences(lab.sourceRoot(), report)).at(Stage.CHECKED));
        }

        private void save(LabReport report) {
            store(tested, () -> update.save(report.withUnreadableFileAsProblem()));
        }

        /** An editor may save half a word. That fails every check in results.json, but it must not move the learner. */
        private Checks shown(LabReport report, Optional<CheckResult> running) {
            return Checks.of(job, report.withUnreadableFileAsProblem(), running);
        }

        @Override
        public boolean isCancelled() {
            return isOutdated(tested);
        }

        @Override
        public void waitsForOtherCommand() {
            publish.accept(tested.at(Stage.WAITING));
        }

        @Override
        public Optional<LabReport> jobBegins() {
            publish.accept(tested);
            return knownResult();                   // the other command may have passed meanwhile
        }

        @Override
        public void started(CheckResult check, LabReport soFar) {
            publish.accept(tested.with(shown(soFar, Optional.of(check))));
        }

        @Override
        public void stepIsGreen(int step, LabReport soFar) {
            save(soFar);
        }

        @Override
        public void momentBegins(LabReport soFar) {
            save(soFar);
        }

        @Override
        public void earlierLabsBegin(LabReport soFar) {
            save(soFar);
        }

        @Override
        public void isStillGreen(String earlierLab) {
            store(tested, () -> update.earlierLabPassed(earlierLab));
        }

        @Override
        public void jobEnded(LabReport report) {
            lastPass.ifPresent(each -> each.note(report));
        }
    }
}
