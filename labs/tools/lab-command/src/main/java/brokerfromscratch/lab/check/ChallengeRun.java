package brokerfromscratch.lab.check;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.nio.file.Path;
import java.util.List;

/**
 * Judges the first challenge of a chapter from 31 to 38. It has a folder of its own and saves no result, so it can't affect the
 * lab, the exam or a mark.
 *
 * @param job  the checks of that lab, with the program to judge
 * @param home the folder of the learner's project
 */
public record ChallengeRun(CheckJob job, Path home) {
    public static final String OPTION = "--challenge";

    /** Returns the line for a learner who has finished this lab. */
    public static String offerAfter(String lab) {
        return "For more, solve the chapter's first challenge: %s check %s %s"
            .formatted(OperatingSystem.labCommand(), lab, OPTION);
    }

    public LabReport judge(CheckEngine engine) {
        var judge = ((OutsideRun) job.judge()).ofChallenge();
        return engine.check(job.withJudge(judge).withWork(home.resolve("target/lab/challenge")));
    }

    /** Prints the verdict, and returns the exit code. */
    public int run(Repository repository, Terminal terminal) {
        try (var engine = CheckEngine.open(repository)) {
            return say(judge(engine), terminal);
        }
    }

    private int say(LabReport report, Terminal terminal) {
        if (report.problem() != null) {
            ReportText.of(report, home, false, true, terminal.showsBlocks()).forEach(line -> terminal.say("%s", line));
            return ResultsFile.isFor(report) ? 1 : NotJudged.EXIT_CODE;
        }
        var checks = report.checks().stream().filter(check -> !check.isOfEarlierLab()).toList();
        checks.forEach(check -> linesOf(check, report).forEach(line -> terminal.say("%s", line)));
        terminal.say("");
        if (checks.stream().anyMatch(CheckResult::failed)) {
            terminal.say("The challenge isn't solved yet. It's near the end of the chapter: %s book %s",
                OperatingSystem.labCommand(), job.lab().lab());
            return 1;
        }
        var isSolved = checks.stream().allMatch(check -> check.passed() && !check.wasSkipped());
        terminal.say(isSolved ? "The challenge is solved." : "The challenge wasn't judged. Run this command again.");
        return isSolved ? 0 : NotJudged.EXIT_CODE;
    }

    private List<String> linesOf(CheckResult check, LabReport report) {
        if (check.failed()) {
            return ReportText.storyOfFailure("FAILED  " + check.title(), check, report, home);
        }
        if (check.wasSkipped()) {
            return List.of("        " + check.title(), "        " + check.message());
        }
        return check.passed() ? List.of("ok      " + check.title()) : List.of();
    }
}
