package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.NotJudged;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The result of the testkit's trials, which run in a process with the learner's classes. */
record FinaleTrials(int exitCode, StoryPart story) {
    /** The labs whose code runs only in the voyage. */
    static final List<String> OF_VOYAGE = List.of("10", "23", "40", "41");
    private static final String MAIN = "brokerfromscratch.testkit.finale.Trials";
    private static final String QUIET = "-Dorg.slf4j.simpleLogger.defaultLogLevel=off";
    private static final int SIMULATION_SECONDS = 300;

    /** Plays the simulated failure of each of these labs that has one. */
    static FinaleTrials simulate(Collection<String> labs, List<Path> classPath, Path folder)
            throws IOException, InterruptedException {
        var file = folder.resolve("simulation.tsv");
        var command = ChildProcess.java(ChildProcess.joined(classPath), List.of(QUIET), MAIN,
            Stream.concat(Stream.of(file.toString()), labs.stream()).toList());
        return read("Worst-case scenarios in a seeded simulation", file,
            ChildProcess.run(command, SIMULATION_SECONDS, "the simulation did not end. Does your code have an endless loop?"));
    }

    /** Has no time limit, because its process must stop its brokers. Each of its clients has one. */
    static FinaleTrials voyage(List<Path> classPath, Path calls) throws IOException, InterruptedException {
        var file = calls.resolveSibling("voyage.tsv");
        return read("Readings from ship to shore", file, ChildProcess.run(ChildProcess.java(ChildProcess.joined(classPath),
            List.of(QUIET, "-Dlab.calls=" + calls), MAIN, List.of(file.toString(), "voyage"))));
    }

    /** Joins the sentences of a lab that follow each other. */
    private static FinaleTrials read(String title, Path file, int exitCode) throws IOException {
        var events = new ArrayList<StoryPart.Event>();
        for (var line : Files.readAllLines(file)) {
            var fields = line.split("\t", 2);
            var ending = exitCode == 1 ? "BROKEN" : "stopped";
            var label = fields[0].isEmpty() ? ending : "lab " + fields[0];
            var continues = !events.isEmpty() && events.get(events.size() - 1).label().equals(label);
            events.add(StoryPart.Event.of(label, (continues ? events.remove(events.size() - 1).text() + " " : "") + fields[1]));
        }
        return new FinaleTrials(exitCode == 0 || exitCode == 1 ? exitCode : NotJudged.EXIT_CODE, new StoryPart(title, events));
    }
}
