package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.ChallengeRun;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.ExamRun;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.LastPass;
import brokerfromscratch.lab.check.OutsideRun;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LabProgress;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.rules.RulesReport;
import brokerfromscratch.lab.rules.RulesRun;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.slips.Occasion;
import brokerfromscratch.lab.slips.WithOurAnswers;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.Passed;
import brokerfromscratch.lab.tasks.TaskHelp;
import brokerfromscratch.lab.tasks.TaskRoute;
import brokerfromscratch.lab.tasks.TaskStartText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "check", description = {
    "Checks your code for a lab. It shows the first failing check, one line per step, and which requirements are met.",
    "In labs 32 to 38, the earlier labs' checks follow the moment.",
    "Task by task and at a terminal, leave out NN to check only your lab.",
    "The exit code is 0 if all core steps are green and no moment or quick test has failed, 1 if not, 2 after a usage error,",
    "and 3 if there is no result, for example because the computer is busy.",
    "Examples: ./lab check 02, ./lab check 02 3, ./lab check 02 --all, ./lab check --mine"})
public final class CheckCommand implements Callable<Integer> {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NN",
        description = "The lab (default: the current one).")
    private String typed;

    @Parameters(index = "1", arity = "0..1", paramLabel = "STEP",
        description = "Check only this step. In every command with a STEP, 33.1 means the same as 33 1.")
    private Integer step;

    @Option(names = "--all", description = "Show all checks that don't pass, not just the first.")
    private boolean all;

    @Option(names = "--unfold", description = "Also show the step's folded rules, which the chapter leaves for you to work out.")
    private boolean unfold;

    @Option(names = "--mine", description = "Check every lab you've started, then run all your code together: "
        + "Kafka clients use three brokers that run it, and one broker is killed.")
    private boolean mine;

    @Option(names = "--debug", description = "Wait for a debugger and turn off the time limits. "
        + "Other users of this computer can also connect to its port and run code as you.")
    private boolean debug;

    @Option(names = "--seed", paramLabel = "N",
        description = "Run the randomized checks with this seed only, and write the run's page even if it passes.")
    private Long seed;

    @Option(names = "--command", paramLabel = "COMMAND", description = OutsideRun.HELP)
    private String command;

    @Option(names = "--exam", description = "Lab 38: run the exam. It kills, pauses and cuts off your nodes in random "
        + "schedules and checks what the clients were told. With --seed, it starts with that schedule.")
    private boolean exam;

    @Option(names = "--schedule", paramLabel = "MOVES",
        description = "With --exam: run only this schedule, for example kill-followers,pause-leader.")
    private String schedule;

    @Option(names = RulesRun.OPTION, description = "Labs 31 to 38: run the quick tests of the lab, or of one step's tasks.")
    private boolean rules;

    @Option(names = ChallengeRun.OPTION, description = "Labs 31 to 38: judge the chapter's first challenge, instead of the lab. "
        + "It's optional, and its result isn't saved.")
    private boolean challenge;

    @Option(names = "--sources", paramLabel = "DIR", hidden = true, description = "For authors: check these sources instead.")
    private Path sources;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var repository = Repository.ofThisCommand();
        var terminal = Terminal.ofThisProcess();
        if (challenge) {
            return judgeChallenge(repository, terminal);
        }
        if (rules) {
            return testRules(repository, terminal);
        }
        if (exam || schedule != null) {
            return examine(repository, terminal);
        }
        if (mine) {
            return checkMine(repository, terminal);
        }
        try (var engine = CheckEngine.open(repository)) {
            if (!debug) {
                engine.keepSpare();                 // it starts while this process reads the lab
            }
            var context = LearnerContext.at(repository, terminal);
            var lab = context.lab(typed);
            var route = TaskRoute.through(lab, context).filter(any -> isOfProject());
            route.filter(any -> step == null).flatMap(each -> each.lastCheckableStep(lab)).ifPresent(last -> {
                terminal.say("Your project has the code up to step %d, so this checks only that step.", last);
                step = last;
            });
            // A program reads results.json, and expects every check to have run.
            var keepsWaitShort = route.isPresent() && terminal.isInteractive();
            var whole = (keepsWaitShort && typed == null ? TaskRoute.alone(jobFor(lab)) : jobFor(lab)).withSeed(seed);
            var passed = keepsWaitShort ? justPassed(whole, repository, terminal) : List.<CheckResult>of();
            ResultsFile.delete(whole.work());
            var job = narrowed(whole, context.progress().lab(lab.lab()));
            var live = listener(context, lab, route.map(any -> LastPass.of(job, repository)));
            var report = engine.checkRest(job, passed, live);
            var refutations = isGreen(report) ? failedQuickTests(lab, context) : List.<Verdict>of();
            var isRefuted = !refutations.isEmpty();
            if (route.isPresent() && !report.sources().equals(Fingerprint.of(job.sources()))) {
                terminal.say("You saved a file while the checks ran, so this result is about your earlier code.");
            } else {
                ResultsFile.write(report, refutations.stream().map(Verdict::title).toList(), job.work());
            }
            if (isRefuted) {
                terminal.say("");
                terminal.say("Kafka's clients notice nothing, but a quick test finds a fault:");
                new RulesReport(Optional.empty(), refutations).lines().forEach(line -> terminal.say("%s", line));
            } else {
                live.sayReport(report, all, step != null);
            }
            if (lab instanceof OwnBrokerLab own) {
                own.differences(job.sources(), report, failed -> withOurAnswers(own, failed, engine, context))
                    .forEach(terminal::say);
                if (route.isPresent() && own.shared().isEmpty()) {
                    terminal.say("%n%s", TaskRoute.STILL_EMPTY);
                }
            }
            if (seed != null && !isRefuted && report.checks().stream().noneMatch(check -> check.status() == Status.FAILED)) {
                terminal.say("Seed %d: nothing fails now.", seed);
            }
            if (route.isPresent() && !isRefuted) {
                route.get().testGreenAnswers(report);
            }
            var isGreen = isGreen(report) && !isRefuted;
            live.conclude(report, isGreen);
            return isGreen ? 0 : isRefuted || ResultsFile.isFor(report) ? 1 : NotJudged.EXIT_CODE;
        }
    }

    /** A client can't see every fault, such as a missing {@code force}. The quick tests fit only the book's design. */
    private List<Verdict> failedQuickTests(CourseLab checked, LearnerContext context) throws IOException {
        if (!(checked instanceof OwnBrokerLab lab) || !isOfProject() || context.hasPace(Pace.DESIGN)) {
            return List.of();
        }
        var tasks = tasksOfStep(lab);
        if (tasks != null && tasks.isEmpty()) {
            return List.of();
        }
        var passed = Passed.of(context);
        try (var tests = new RulesRun(context.repository(), lab.check(), lab::pieces)) {
            var report = tasks == null ? tests.ofLab(lab.sourceRoot(), Integer.parseInt(lab.lab()))
                : tests.ofTasks(lab.sourceRoot(), tasks);
            passed.note(report);
            return report.verdicts().stream().filter(verdict -> verdict.kind() == Verdict.Kind.FAILED).toList();
        }
    }

    /** Returns null if no step was chosen. */
    private List<Piece> tasksOfStep(OwnBrokerLab lab) {
        return step == null ? null : lab.pieces().of(Integer.parseInt(lab.lab()), lab.file().step(step).number()).stream()
            .filter(Piece::isTask).toList();
    }

    /** Returns the checks that a plain {@code lab check NN} needn't repeat, and says so. */
    private List<CheckResult> justPassed(CheckJob job, Repository repository, Terminal terminal) {
        var isPlain = typed != null && step == null && seed == null && !all && !debug;
        var passed = isPlain ? LastPass.of(job, repository).withoutEarlierLabs() : List.<CheckResult>of();
        if (!passed.isEmpty()) {
            terminal.say("Lab %s has just passed with this code, so only the earlier labs are left.", job.lab().lab());
        }
        return passed;
    }

    private int examine(Repository repository, Terminal terminal) throws IOException, InterruptedException {
        var lab = Course.of(repository).labOrCurrent(typed, Progress.of(repository));
        if (!exam || !lab.lab().equals(ExamRun.LAB) || step != null || mine || seed != null && schedule != null) {
            throw new WrongUse("the exam is `./lab check 38 --exam`. You can add --command, and either --seed or --schedule");
        }
        var exitCode = new ExamRun(jobFor(lab).withSeed(seed), command, schedule).run(repository, lab.home(), terminal);
        if (exitCode == 0 && schedule == null && sources == null) {
            ProgressUpdate.examinationPassed(LearnerContext.at(repository, terminal), isOfProject());
        } else if (exitCode == 1 && Files.exists(ExamRun.printedIn(lab.home()))) {
            sayDifferences(lab, Occasion.Kind.FAILED_CHECK, "", () -> WithOurAnswers.UNKNOWN, terminal);
        }
        return exitCode;
    }

    private int judgeChallenge(Repository repository, Terminal terminal) {
        var lab = Course.of(repository).labOrCurrent(typed, Progress.of(repository));
        var hasMore = step != null || rules || exam || mine || seed != null || schedule != null;
        if (hasMore || !(lab instanceof OwnBrokerLab)) {
            throw new WrongUse("--challenge is for a whole lab from 31 to 38: `./lab check 34 --challenge`. "
                + "You can add --command and --all");
        }
        return new ChallengeRun(jobFor(lab), lab.home()).run(repository, terminal);
    }

    private int testRules(Repository repository, Terminal terminal) throws IOException {
        var context = LearnerContext.at(repository, terminal);
        var chosen = context.lab(typed);
        var hasMore = exam || mine || debug || all || seed != null || command != null || schedule != null;
        if (hasMore || !(chosen instanceof OwnBrokerLab lab)) {
            throw new WrongUse("--rules is for labs 31 to 38, with no other options: `./lab check 33 --rules`, or for one step "
                + "`./lab check 33 3 --rules`");
        }
        var job = jobFor(lab);
        var number = Integer.parseInt(lab.lab());
        var tasks = tasksOfStep(lab);
        if (tasks != null && tasks.isEmpty()) {
            terminal.say("Step %d has no task. For the quick tests of the whole lab: %s", step,
                LearnerContext.type("check", lab.lab(), RulesRun.OPTION));
            remarkIfAhead(lab, step, context).ifPresent(remark -> terminal.say("%n%s", remark));
            return NotJudged.EXIT_CODE;
        }
        try (var tests = new RulesRun(repository, job, lab::pieces)) {
            var passed = CompletableFuture.supplyAsync(() -> isOfProject() ? Passed.of(context) : null);    // beside the tests
            OurAnswersTrial.Tests<RulesReport> chosenTests =
                folder -> tasks == null ? tests.ofLab(folder, number) : tests.ofTasks(folder, tasks);
            var report = chosenTests.on(job.sources());
            sayVerdicts(report, lab, context);
            if (isOfProject()) {
                TaskHelp.whereToReadOn(TaskHelp.solvedIn(report, passed.join().project())).forEach(terminal::say);
            }
            if (!report.compiles() || report.has(Verdict.Kind.FAILED)) {
                Supplier<WithOurAnswers> trial =
                    () -> isOfProject() ? new OurAnswersTrial(lab).ofQuickTests(report, chosenTests) : WithOurAnswers.UNKNOWN;
                sayDifferences(lab, report.compiles() ? Occasion.Kind.FAILED_RULE : Occasion.Kind.COMPILE_ERROR,
                    report.failures(), trial, terminal);
            }
            if (isOfProject()) {
                passed.join().note(report);
                if (report.has(Verdict.Kind.FAILED) && context.hasPace(Pace.TASKS)) {
                    TaskStartText.sayIfOutdated(context);
                }
                if (report.exitCode() == 0 || context.isNewcomer()) {
                    ProgressUpdate.sayNextStep(context, Optional.of(lab), report.exitCode() == 0);
                }
            }
            return report.exitCode();
        }
    }

    /** Task by task, the project's step explains why tests can't run, so the report's advice for the other paces is left out. */
    private void sayVerdicts(RulesReport report, OwnBrokerLab lab, LearnerContext context) {
        var neededForLab = report.isAllForLater() ? lab.file().steps().size() : 1;
        var mayLackCode = report.compiles() && (report.exitCode() != 0 || report.has(Verdict.Kind.CANNOT_RUN));
        var remark = mayLackCode ? remarkIfAhead(lab, step == null ? neededForLab : step, context) : Optional.<String>empty();
        var lines = remark.isPresent() && report.isAllForLater() ? List.of("No test could run.") : report.lines();
        lines.forEach(context.terminal()::say);
        remark.ifPresent(text -> context.terminal().say("%n%s", text));
    }

    private Optional<String> remarkIfAhead(OwnBrokerLab lab, int checkedStep, LearnerContext context) {
        return TaskRoute.through(lab, context).filter(any -> isOfProject())
            .flatMap(route -> route.remarkIfBefore(new Stop(Integer.parseInt(lab.lab()), checkedStep)));
    }

    private boolean isOfProject() {
        return sources == null && command == null;
    }

    private void sayDifferences(CourseLab lab, Occasion.Kind kind, String failure, Supplier<WithOurAnswers> trial,
            Terminal terminal) {
        if (command == null && lab instanceof OwnBrokerLab own) {
            var scope = step == null || kind == Occasion.Kind.COMPILE_ERROR ? Occasion.WHOLE_LAB : step;
            own.differences(jobFor(lab).sources(), kind, scope, failure, trial).forEach(line -> terminal.say("%s", line));
        }
    }

    private int checkMine(Repository repository, Terminal terminal) throws IOException, InterruptedException {
        if (typed != null) {
            throw new WrongUse("--mine checks every lab you've started, so it cannot be combined with lab '%s'"
                .formatted(typed));
        }
        var isGreen = new AllLabs(repository, terminal).check();
        ProgressUpdate.sayNextStep(LearnerContext.at(repository, terminal), Optional.empty(), isGreen);
        return isGreen ? 0 : 1;
    }

    private CheckJob jobFor(CourseLab lab) {
        var job = lab.check(command, debug, all);
        return sources == null ? job : job.withSources(sources.toAbsolutePath()).withWork(lab.home().resolve("target/lab/other"));
    }

    /** Alone, a step is checked with the finished code of all steps that are not green. */
    private CheckJob narrowed(CheckJob job, LabProgress progress) {
        if (step == null) {
            return job;
        }
        job.lab().step(step);                       // fails if there is no such step
        var others = job.lab().steps().stream().map(LabFile.Step::number)
            .filter(other -> !other.equals(step) && !progress.isGreen(other)).collect(Collectors.toSet());
        return job.withOnly(Set.of(CheckJob.step(step))).withReplaced(others).withMoment(CheckJob.When.NEVER);
    }

    private boolean isGreen(LabReport report) {
        return step == null ? report.isCoreGreen() && !report.isMomentRed() : report.problem() == null && report.isGreen(step);
    }

    private WithOurAnswers withOurAnswers(OwnBrokerLab own, CheckResult failed, CheckEngine engine, LearnerContext context) {
        if (!isOfProject() || !context.hasPace(Pace.TASKS)) {
            return WithOurAnswers.UNKNOWN;
        }
        context.terminal().say("");
        context.terminal().say("You've edited given code, so this check runs again on a copy with our answers ...");
        return new OurAnswersTrial(own).ofCheck(failed, engine);
    }

    private LiveProgress listener(LearnerContext context, CourseLab lab, Optional<LastPass> lastPass) {
        var terminal = context.terminal();
        return new LiveProgress(context, lab, sources == null) {
            @Override
            public void jobEnded(LabReport report) {
                lastPass.ifPresent(each -> each.note(report));
            }

            @Override
            boolean unfolds() {
                return unfold;
            }

            @Override
            public void momentBegins(LabReport soFar) {
                var lines = ReportText.beforeMoment(soFar, lab.home(), terminal.showsBlocks());
                lines.forEach(line -> terminal.say("%s", line));
                if (!lines.isEmpty()) {
                    terminal.say("");
                    terminal.say("Running the moment ...");
                    terminal.say("");
                }
            }

            @Override
            public void waitsForDebugger(int port) {
                terminal.say("Your code is waiting for a debugger at 127.0.0.1:%d.", port);
                terminal.say("In your IDE, use Attach to Process, or Remote JVM Debug with this port. Time limits are off.");
            }
        };
    }
}
