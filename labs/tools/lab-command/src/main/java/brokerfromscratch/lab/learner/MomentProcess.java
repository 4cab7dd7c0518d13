package brokerfromscratch.lab.learner;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.course.CourseLab;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;

/** Runs {@code lab moment} for the screen of {@code lab watch}. As a process of its own, it can be ended at any time. */
final class MomentProcess implements AutoCloseable {
    private final CourseLab lab;
    private final Consumer<String> printed;
    private volatile Process process;       // null before the first start

    /** @param printed receives each line, on another thread */
    MomentProcess(CourseLab lab, Consumer<String> printed) {
        this.lab = lab;
        this.printed = printed;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close, "ending"));
    }

    /** Returns false if it is still running. */
    boolean start() throws IOException {
        if (process != null && process.isAlive()) {
            return false;
        }
        var repository = lab.repository();
        process = new ProcessBuilder(ChildProcess.java(repository.commandJar().toString(),
            List.of("-Dlab.root=" + repository.root(), "-Dstdout.encoding=UTF-8"), "brokerfromscratch.lab.main.Lab",
            List.of("moment", lab.lab()))).redirectErrorStream(true).start();
        var output = process.inputReader(StandardCharsets.UTF_8);
        Processes.readInBackground(() -> output.lines().forEach(printed));
        return true;
    }

    @Override
    public void close() {
        Processes.kill(process);
    }
}
