package brokerfromscratch.lab.check;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Starts the examination of lab 38. It is no check, because it runs for minutes and prints while it does. So it is a program of
 * its own, in labs/tools/own-broker-judge.
 *
 * @param job      the checks of that lab, with the learner's sources and the seed
 * @param command  as it was typed; null for the learner's Java sources
 * @param schedule as it was typed; null for random ones
 */
public record ExamRun(CheckJob job, String command, String schedule) {
    public static final String LAB = "38";
    public static final String COMMAND = "check " + LAB + " --exam";
    private static final String MAIN = "brokerfromscratch.testkit.outside.Examination";

    /** Returns the file with all that the last examination in this project has printed. It is missing if that was stopped. */
    public static Path printedIn(Path home) {
        return home.resolve("target/lab/exam/result.txt");
    }

    /** Returns the exit code. Its folder is its own, so that the learner can go on with {@code lab check} meanwhile. */
    public int run(Repository repository, Path home, Terminal terminal) throws IOException, InterruptedException {
        var work = printedIn(home).getParent();
        try (var alone = WorkLock.on(work)) {
            Files.deleteIfExists(printedIn(home));
            Files.deleteIfExists(work.resolve("recording.svg"));
            Folders.empty(work.resolve("nodes"));
            var report = compile(repository, work.resolve("compiled"));
            if (report.problem() != null) {
                ReportText.of(report, home, false, true, terminal.showsBlocks()).forEach(line -> terminal.say("%s", line));
                return 1;
            }
            var words = String.join("\n", OutsideRun.complete().of(command).command());
            return ChildProcess.run(java(LabClassPath.of(repository), work), Map.of("OWN_COMMAND", words, "OWN_TYPED", typed()));
        }
    }

    private String typed() {
        var quote = command != null && command.contains("\"") ? "'" : "\"";
        return OperatingSystem.labCommand() + " " + COMMAND + (command == null ? "" : " --command " + quote + command + quote);
    }

    private LabReport compile(Repository repository, Path work) {
        try (var engine = CheckEngine.open(repository)) {
            return engine.check(job.withWork(work).withOnly(Set.of("nothing")));
        }
    }

    private List<String> java(LabClassPath classPath, Path work) throws IOException {
        var classes = new LearnerClasses(work.resolve("compiled"), job.lab());
        var own = Stream.concat(Stream.of(classes.program()), classPath.forOwnBroker().stream());
        var options = new ArrayList<>(List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=off", "-Dexam.folder=" + work,
            "-Djava.io.tmpdir=" + Folders.empty(work.resolve("tmp")), "-Down.classpath=" + ChildProcess.joined(own.toList())));
        if (job.seed() != null) {
            options.add("-Dseed=" + job.seed());
        }
        if (schedule != null) {
            options.add("-Dexam.schedule=" + schedule);
        }
        return ChildProcess.java(ChildProcess.joined(classPath.all()), options, MAIN, List.of());
    }
}
