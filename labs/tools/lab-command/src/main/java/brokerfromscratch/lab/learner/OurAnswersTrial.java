package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.TaskState;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.slips.WithOurAnswers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** Repeats a failed test on a copy of the learner's project, with our answer to every task. It saves no result. */
record OurAnswersTrial(OwnBrokerLab lab) {
    /** Runs tests on a folder such as {@code src/main/java}. */
    interface Tests<T> {
        T on(Path sources) throws IOException;
    }

    /** @param sameTests runs the tests of that report again */
    WithOurAnswers ofQuickTests(RulesReport report, Tests<RulesReport> sameTests) {
        return onCopy(sources -> titlesOf(sameTests.on(sources), Verdict.Kind.PASSED)
            .containsAll(titlesOf(report, Verdict.Kind.FAILED)));
    }

    WithOurAnswers ofCheck(CheckResult failed, CheckEngine engine) {
        var job = lab.check().withOnly(Set.of(failed.name())).withMoment(CheckJob.When.ALWAYS);
        return onCopy(sources -> engine.check(job.withSources(sources).withWork(sources.resolveSibling("work")))
            .check(failed.name()).filter(CheckResult::passed).isPresent());
    }

    private WithOurAnswers onCopy(Tests<Boolean> passes) {
        var project = lab.shared().read();
        var tasks = project.tasks().stream().filter(task -> project.state(task) != TaskState.ABSENT).toList();
        var folder = lab.home().resolve("target/lab/with-ours-" + ProcessHandle.current().pid());
        try {
            var sources = Folders.fill(folder.resolve("java"), project.with(Given.ANSWER, tasks));
            return passes.on(sources) ? WithOurAnswers.PASSES : WithOurAnswers.FAILS;
        } catch (IOException | NotJudged e) {
            return WithOurAnswers.UNKNOWN;
        } finally {
            Folders.deleteIfPossible(folder);
        }
    }

    private static List<String> titlesOf(RulesReport report, Verdict.Kind kind) {
        return report.verdicts().stream().filter(verdict -> verdict.kind() == kind).map(Verdict::title).toList();
    }
}
