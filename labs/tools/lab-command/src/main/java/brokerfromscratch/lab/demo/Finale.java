package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The demo on three brokers that run the learner's code, and record each call of it. The story of the last run is kept in
 * {@code .lab/finale.txt}, without paths and ports, so that it can be published.
 */
public final class Finale {
    private static final String RECORDER = "brokerfromscratch.testkit.calls.RecordedMethods";
    private static final String CALLS = "calls.tsv";            // in the folder of each broker

    private final LearnerContext context;
    private final WorstCrash crash;
    private final Path kept;

    public Finale(LearnerContext context) {
        this.context = context;
        this.crash = new WorstCrash(context.terminal());
        this.kept = context.repository().learner().resolve("finale.txt");
    }

    /** Returns the exit code of the demo. */
    public int run(int count, boolean keep) throws IOException, InterruptedException {
        Files.deleteIfExists(kept);
        var mine = LearnerCode.of(context.repository());
        mine.requireAny();
        mine.problems().forEach(this::say);
        var written = WrittenMethods.of(mine);
        var folder = DemoFolder.fresh(context.repository().demos(), ProcessHandle.current().pid());
        var cluster = cluster(folder, recording(written, mine.classPath(), folder.resolve("classes")));
        var ending = BrokerCleanup.stopping(cluster.brokers());
        say(("Each of three brokers runs your code, and records its calls. Kafka Streams counts the words in %d lines of this "
            + "repository's own texts. Halfway, we kill the broker that is controller and leader.").formatted(count));
        if (written.labs().contains(context.course().lab("word-count").folder())) {
            say("The word count is yours, too. It runs outside of the brokers, so its calls are not recorded.");
        }
        context.terminal().say("");
        var began = System.nanoTime();
        var outcome = demonstrate(cluster, mine, written, count);
        if (keep) {
            ending.cancel();
        } else {
            ending.now();
        }
        var words = new FinaleEnding(context, written);
        var story = story(cluster, written, words.verdict(outcome));
        story.addAll(words.advice(outcome));
        new DemoReport(context.repository(), cluster, true, context.terminal())
            .tell(outcome, story, keep, (System.nanoTime() - began) / 1e9);
        if (outcome.exitCode() == 0) {
            context.progress().finalePassed(words.route().end());
        }
        return outcome.exitCode();
    }

    /** If the cluster does not get to the end, the calls so far are the best evidence of why. */
    private Demo.Outcome demonstrate(BrokerCluster cluster, LearnerCode mine, WrittenMethods written, int count)
            throws IOException, InterruptedException {
        try {
            return new Demo(context.repository(), cluster, crash, LearnersWordCount.topology(mine.classPath()),
                context.terminal()).run(count);
        } catch (RuntimeException e) {
            var words = new FinaleEnding(context, written);
            context.terminal().say("");
            Stream.concat(story(cluster, written, words.stopped()).stream(), words.checkAgain().stream())
                .forEach(line -> context.terminal().say("%s", line));
            throw e;
        }
    }

    /** Returns the class path with copies of the learner's classes in front, which record their calls. */
    private static List<Path> recording(WrittenMethods written, List<Path> classPath, Path copies)
            throws IOException, InterruptedException {
        var arguments = Stream.concat(Stream.of(copies.toString()), written.forRecorder().stream()).toList();
        if (ChildProcess.run(ChildProcess.java(ChildProcess.joined(classPath), List.of(), RECORDER, arguments)) != 0) {
            throw new LabException("your classes cannot be prepared for recording; the reason is above");
        }
        return Stream.concat(Stream.of(copies), classPath.stream()).toList();
    }

    private BrokerCluster cluster(Path folder, List<Path> classPath) throws IOException {
        return ClusterPlan.processes(BrokerCluster.THREE, properties -> BrokerJar
                .withOption("-Dlab.calls=" + properties.resolveSibling(CALLS), BrokerJar.of(classPath)).apply(properties))
            .in(folder.resolve("data")).link(WorstCrash.LINKED, crash::tap).build();
    }

    private List<String> story(BrokerCluster cluster, WrittenMethods written, List<String> verdict) throws IOException {
        var story = new FinaleStory(written, crash.times());
        for (var id : cluster.brokerIds()) {
            var file = cluster.broker(id).log().resolveSibling(CALLS);
            if (Files.exists(file)) {       // this reader, unlike that of Files, accepts a character that SIGKILL has cut
                try (var lines = new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
                    lines.lines().forEach(line -> RecordedCall.parse(id, line).ifPresent(story::add));
                }
            }
        }
        var lines = new ArrayList<>(story.lines());
        lines.addAll(verdict);
        Folders.write(kept, String.join("\n", lines) + "\n");
        return lines;
    }

    private void say(String text) {
        context.terminal().say("%s", Paragraph.indented("", text));
    }
}
