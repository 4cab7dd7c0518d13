package brokerfromscratch.lab.learner;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs {@code lab moment} for the screen of {@code lab watch}. As a process of its own, it can be ended at any time. */
final class MomentProcess implements AutoCloseable {
    private List<String> printed = List.of();
    private volatile Process process;       // null before the first start

    MomentProcess() {
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "ending"));
    }

    List<String> printed() {
        return List.copyOf(printed);
    }

    /**
     * Starts the moment, unless it is still running.
     *
     * @param afterLine is called on another thread
     */
    void start(CourseLab lab, Runnable afterLine) throws IOException {
        if (process != null && process.isAlive()) {
            return;
        }
        var lines = new CopyOnWriteArrayList<String>();     // a new list, because an ended process may still have output
        printed = lines;
        var repository = lab.repository();
        process = new ProcessBuilder(ChildProcess.java(repository.commandJar().toString(),
            List.of("-Dlab.root=" + repository.root(), "-Dstdout.encoding=UTF-8"), "brokerfromscratch.lab.main.Lab",
            List.of("moment", lab.lab()))).redirectErrorStream(true).start();
        var output = process.inputReader(StandardCharsets.UTF_8);
        Processes.readInBackground(() -> output.lines().forEach(line -> {
            lines.add(line);
            afterLine.run();
        }));
    }

    @Override
    public void close() {
        Processes.kill(process);
    }
}
