package brokerfromscratch.book;

import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** A command of a page, and what it has printed so far. */
final class RunningCommand implements AutoCloseable {
    private static final int END_SECONDS = 600;               // a busy computer is slow
    private static final int STOP_SECONDS = 60;
    private static final int POLL_MS = 100;

    private final List<String> words;
    private final Path file = Files.createTempFile("lab", ".txt");
    private final Process process;

    RunningCommand(List<String> words, Path folder) throws IOException {
        this.words = words;
        var builder = new ProcessBuilder(words).directory(folder.toFile())
            .redirectErrorStream(true).redirectOutput(file.toFile());
        builder.environment().put("LC_ALL", "C.UTF-8");
        process = builder.start();
        process.getOutputStream().close();
    }

    List<String> output() throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().toList();
    }

    /** Returns the exit code. */
    int awaitEnd() throws InterruptedException {
        if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException(String.join(" ", words) + " has not ended after " + END_SECONDS + " s");
        }
        return process.exitValue();
    }

    /** Returns the output as soon as it is as wanted, or else when the command ends or the time is over. */
    List<String> awaitOutput(Predicate<List<String>> isWanted, int seconds) throws IOException, InterruptedException {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        var output = output();
        while (!isWanted.test(output) && System.nanoTime() < deadline) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                return output();
            }
            output = output();
        }
        return output;
    }

    /** Has the effect of Ctrl-C: after SIGTERM, too, a JVM runs its shutdown hooks. */
    void stop() {
        process.destroy();
        Processes.awaitOrKill(process, STOP_SECONDS);
    }

    @Override
    public void close() throws IOException {
        stop();
        Files.delete(file);
    }
}
