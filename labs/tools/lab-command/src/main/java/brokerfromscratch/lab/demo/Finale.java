package brokerfromscratch.lab.demo;

import static brokerfromscratch.lab.demo.RecordedCode.CALLS;

import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.course.ChangedLabs;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Milestones;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.tasks.FinaleAdvice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Ends a route with the learner's code. It stops at the first of these parts that fails:
 *
 * <ol>
 *   <li>the checks of each lab that has changed;
 *   <li>a simulated failure for each lab of the short route;
 *   <li>the demo, on three brokers that record each call of the learner's methods;
 *   <li>the voyage, for the labs of the route for applications.
 * </ol>
 *
 * <p>The story of the last run is kept in {@code .lab/finale.txt}.
 */
public final class Finale {
    private final LearnerContext context;
    private final LearnerCode mine;
    private final Path folder;
    private final RecordedCode recorded;
    private final FinaleEnding ending;
    private final WorstCrash crash;
    private final List<StoryPart> story = new ArrayList<>();

    private Finale(LearnerContext context, LearnerCode mine) throws IOException, InterruptedException {
        this.context = context;
        this.mine = mine;
        this.folder = DemoFolder.fresh(context.repository().demos(), ProcessHandle.current().pid());
        this.recorded = new RecordedCode(mine, folder.resolve("classes"));
        this.ending = new FinaleEnding(context, recorded.written());
        this.crash = new WorstCrash(context.terminal());
    }

    /** Returns the exit code. */
    public static int run(LearnerContext context, int count, boolean keep) throws IOException, InterruptedException {
        new ChangedLabs(context.repository()).requireGreen(FinaleEnding.route(context), context.terminal()::say);
        var mine = LearnerCode.checked(context.repository());
        mine.requireAny();
        return new Finale(context, mine).run(count, keep);
    }

    private int run(int count, boolean keep) throws IOException, InterruptedException {
        Files.deleteIfExists(keptStory());
        mine.problems().forEach(this::say);
        say("First, a simulation puts your broker code through worst-case scenarios.");
        var simulated = FinaleTrials.simulate(recorded.sources().keySet(), mine.classPath(), folder);
        story.add(simulated.story());
        if (simulated.exitCode() != 0) {
            tell(ending.failed(simulated.exitCode()));
            return simulated.exitCode();
        }
        say(("Now each of three real brokers runs your code and records its calls. Kafka Streams counts the words in %d lines "
            + "of text from this repository. Halfway through, we kill the broker that is both controller "
            + "and leader.").formatted(count));
        var cluster = cluster();
        try {
            return demonstrate(cluster, recorded.classPath(), count, keep);
        } catch (RuntimeException e) {
            addCalls(cluster, List.of());                   // they are the best evidence of why it did not get to the end
            tell(ending.failed(NotJudged.EXIT_CODE));
            throw e;
        }
    }

    private int demonstrate(BrokerCluster cluster, List<Path> classPath, int count, boolean keep)
            throws IOException, InterruptedException {
        var cleanup = BrokerCleanup.stopping(cluster.brokers());
        var began = System.nanoTime();
        var wordCount = LearnersWordCount.starter(context.repository(), classPath, "-Dlab.calls=" + folder.resolve(CALLS));
        var outcome = new Demo(context.repository(), cluster, crash, wordCount, context.terminal()).run(count);
        var batches = outcome.exitCode() == 0 ? StoredBatch.allIn(cluster) : List.<StoredBatch>of();
        if (keep) {
            cleanup.cancel();
        } else {
            cleanup.now();
        }
        new DemoReport(context.repository(), cluster, true, context.terminal())
            .tellBriefly(outcome, keep, (System.nanoTime() - began) / 1e9);
        var voyage = outcome.exitCode() == 0 && ending.hasVoyage() ? Optional.of(sail(classPath))
            : Optional.<FinaleTrials>empty();
        int exitCode = voyage.map(FinaleTrials::exitCode).orElse(outcome.exitCode());
        addCalls(cluster, batches);
        var beforeCounts = story.size() - 1;
        voyage.ifPresent(sailed -> story.add(ending.route().isForApplications() ? 0 : beforeCounts, sailed.story()));
        end(exitCode);
        context.terminal().say("%n%s", DemoReport.totals(outcome));
        return exitCode;
    }

    private FinaleTrials sail(List<Path> classPath) throws IOException, InterruptedException {
        say("Finally, readings from two ships pass through clients, schemas, windows and a watchdog on three new brokers. "
            + "We kill the leader.");
        return FinaleTrials.voyage(classPath, folder.resolve(CALLS));
    }

    private void end(int exitCode) throws IOException {
        if (exitCode != 0) {
            tell(ending.failed(exitCode));
            return;
        }
        tell(ending.passed());
        new PassedFinale(LocalDate.now(ZoneOffset.UTC).toString(), recorded.sources(), ending.summary(), story)
            .write(context.repository());
        new Milestones(context.progress())
            .finalePassed(ending.route().end(), route -> route.equals(ending.route()) || ending.isComplete(route));
        context.terminal().say("");
        new FinaleAdvice(context, ending.route()).lines().forEach(context.terminal()::say);
    }

    private BrokerCluster cluster() throws IOException {
        return ClusterPlan.processes(BrokerCluster.THREE, recorded.brokerWithAllCalls()).in(folder.resolve("data"))
            .link(WorstCrash.LINKED, crash::tap).build();
    }

    private void addCalls(BrokerCluster cluster, List<StoredBatch> batches) throws IOException {
        var calls = new CallLog();
        calls.read(RecordedCall.NO_BROKER, folder.resolve(CALLS));
        for (var id : cluster.brokerIds()) {
            calls.read(id, cluster.broker(id).log().resolveSibling(CALLS));
        }
        story.addAll(0, new FinaleStory(recorded.written(), calls, crash.times()).parts(batches));
        story.add(calls.counts(recorded.written()));
    }

    private void tell(List<String> verdict) throws IOException {
        story.removeIf(part -> part.events().isEmpty());
        var lines = Stream.concat(story.stream().flatMap(part -> part.lines().stream()),
            Paragraph.indented("", String.join("\n\n", verdict)).lines()).toList();
        lines.forEach(line -> context.terminal().say("%s", line));
        Folders.write(keptStory(), String.join("\n", lines) + "\n");
    }

    private Path keptStory() {
        return context.repository().learner().resolve("finale.txt");
    }

    private void say(String text) {
        context.terminal().say("%s%n", Paragraph.indented("", text));
    }
}
