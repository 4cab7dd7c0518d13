package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.classroom.collecting.CoverSheet;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.FilledInSteps;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.Progress;
import brokerfromscratch.lab.course.ReaderFiles;
import brokerfromscratch.lab.publish.Portfolio;
import brokerfromscratch.lab.tasks.TaskJudge;
import brokerfromscratch.lab.tasks.TaskResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import minibroker.text.EditorText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "hand-in", description = {
    "Makes one file for your instructor, with your sources for a lab, their results and the course version.",
    "It checks your code, too. You can hand in an unfinished lab. Nothing is sent anywhere.",
    "Example: ./lab hand-in 02 --name \"YOUR NAME\"",
    "Example: ./lab hand-in 33 --tasks",
    "Example: ./lab hand-in --publish ../my-broker"})
public final class HandInCommand implements Callable<Integer> {
    @Parameters(arity = "0..1", paramLabel = "NN", description = "The lab (default: the current one).")
    private String typed;

    @Option(names = "--name", paramLabel = "NAME",
        description = "Your name, or a pair's names as \"A & B\" (default: ask, or use your login name in a script).")
    private String name;

    @Option(names = "--tasks", description = "In labs 31 to 38, run only the tasks' quick tests, which takes seconds. "
        + "The file is graded the same either way.")
    private boolean onlyTasks;

    @Option(names = "--out", paramLabel = "DIR", description = "The folder for the file (default: the current one).")
    private Path out = Path.of("");

    @Option(names = "--publish", paramLabel = "DIR", description = "Write a folder for GitHub instead: a README with what "
        + "passed, recordings, and your sources. Without NN, it covers every lab you've worked on. Your name is included only "
        + "if you pass --name.")
    private Path publish;

    @Override
    public Integer call() throws IOException, InterruptedException {
        var context = LearnerContext.ofThisCommand();
        if (publish != null && !out.toString().isEmpty()) {
            throw new WrongUse("--out is for the hand-in file, but --publish doesn't create one: choose one of them");
        }
        if (publish != null && onlyTasks) {
            throw new WrongUse("--publish reports what the checks found, so use it without --tasks");
        }
        try (var engine = CheckEngine.open(context.repository())) {
            if (publish == null) {
                handIn(context.lab(typed), context.terminal(), engine);
            } else {
                new Portfolio(context, publish).publish(typed, name == null ? "" : name, engine);
            }
        }
        return 0;
    }

    Path handIn(CourseLab lab, Terminal terminal, CheckEngine engine) throws IOException {
        var repository = lab.repository();
        var job = lab.check();
        if (Files.isRegularFile(out)) {
            throw new WrongUse("--out needs a folder, but " + out + " is a file");
        }
        if (onlyTasks && !(lab instanceof OwnBrokerLab)) {
            throw new WrongUse("--tasks is for labs 31 to 38, as in " + LearnerContext.type("hand-in 33 --tasks"));
        }
        var entries = new TreeMap<>(lab.handIn());
        var filledIn = FilledInSteps.in(entries.values().stream().map(EditorText::decoded).toList(), lab.lab(),
            Progress.of(repository).lab(lab.lab()).givenWithoutComment());
        var sheet = CoverSheet.of(name(terminal), job.lab(), filledIn);
        entries.put(CoverSheet.FILE, TextFiles.JSON.writeValueAsBytes(
            lab instanceof OwnBrokerLab own ? withTasks(sheet, own, terminal) : sheet));
        sheet.given().forEach(step -> terminal.say("Step %d was filled in by `lab start --step`, so it earns no points, even "
            + "if you change it. To write it yourself: %s", step, LearnerContext.type("reset", lab.lab(), "FILE")));
        ReaderFiles.below(lab.sourceRoot().resolveSibling("resources")).forEach(resource ->
            terminal.say("Your resource %s was left out because only sources are graded.", resource));

        var file = out.resolve("hand-in-%s-%s.zip".formatted(lab.lab(), TextFiles.forFileName(sheet.name())));
        TextFiles.write(file, TextFiles.zipped(entries));
        if (!onlyTasks) {
            terminal.say("%nSaved %s. It can be graded even if you stop the checks with Ctrl-C.", repository.show(file));
            results(lab, job, engine, terminal).ifPresent(results -> entries.put("results.json", results));
            TextFiles.write(file, TextFiles.zipped(entries));
        }
        terminal.say("%nLab %s by %s. Give this file to your instructor:%n  %s", lab.folder(), sheet.name(),
            repository.show(file));
        return file;
    }

    private static CoverSheet withTasks(CoverSheet sheet, OwnBrokerLab lab, Terminal terminal) throws IOException {
        var given = lab.shared().record().given();
        var judge = new TaskJudge(lab, lab.sourceRoot(), given, lab.home().resolve("target/lab/hand-in"));
        terminal.say("Testing your tasks ...");
        judge.test();
        var tasks = judge.results();
        if (TaskResult.count(tasks, TaskResult.State.NOT_FOUND) == tasks.size()) {
            tasks.stream().findFirst().ifPresent(task -> terminal.say("%nNo tasks from the book were found: %s.", task.remark()));
        } else {
            terminal.say("%nYour tasks up to this lab: %s", TaskResult.summary(tasks));
            tasks.forEach(task -> terminal.say("  %-15s  %s.%d  %s%s", task.state().inWords(), task.lab(), task.step(),
                task.method(), task.remark().isEmpty() ? "" : ": " + task.remark()));
        }
        tasks.stream().filter(task -> task.state() == TaskResult.State.FILLED_IN_BY_US).findFirst().ifPresent(task ->
            terminal.say("A task that we filled in isn't solved, even if you change it. To write one yourself:%n  %s",
                LearnerContext.type("start --stub", task.method())));
        return sheet.withTasks(given, tasks);
    }

    private String name(Terminal terminal) {
        var answer = name == null && terminal.isInteractive() ? terminal.ask("Your name (for a pair, A & B):") : name;
        return answer == null || answer.isBlank() ? System.getProperty("user.name") : answer;
    }

    /** Empty if the checks cannot run. That must not keep anybody from handing in. */
    private static Optional<byte[]> results(CourseLab lab, CheckJob job, CheckEngine engine, Terminal terminal)
            throws IOException {
        terminal.say("Checking your code ...");
        try {
            var report = engine.check(job, progressOn(terminal));
            ReportText.of(report, lab.home(), false, false, terminal.showsBlocks()).forEach(line -> terminal.say("%s", line));
            return Optional.of(TextFiles.JSON.writeValueAsBytes(ResultsFile.content(report)));
        } catch (NotJudged e) {
            terminal.say("The file can be graded but has no results: %s", e.getMessage());
            return Optional.empty();
        }
    }

    private static Consumer<CheckResult> progressOn(Terminal terminal) {
        var reached = new HashSet<String>();
        return check -> {
            var ownPart = check.isMoment() ? "The moment" : "Step " + check.step();
            var part = check.isOfEarlierLab() ? "Lab " + check.earlierLab() : ownPart;
            if (reached.add(part)) {
                terminal.say("  %s ...", part);
            }
        };
    }
}
