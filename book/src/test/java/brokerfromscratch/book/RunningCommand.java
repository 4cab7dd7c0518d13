package brokerfromscratch.book;

import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;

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

    String text() throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    List<String> output() throws IOException {
        return text().lines().toList();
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
        return awaitText(text -> isWanted.test(text.lines().toList()), seconds).lines().toList();
    }

    /** Returns the first complete line that has this beginning. */
    String awaitLine(String beginning, int seconds) throws IOException, InterruptedException {
        var line = Pattern.compile("(?m)^" + Pattern.quote(beginning) + ".*\\R");
        var text = awaitText(line.asPredicate(), seconds);
        return line.matcher(text).results().findFirst()
            .orElseThrow(() -> new IllegalStateException("no line begins with '" + beginning + "':\n" + text)).group();
    }

    private String awaitText(Predicate<String> isWanted, int seconds) throws IOException, InterruptedException {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        var text = text();
        while (!isWanted.test(text) && System.nanoTime() < deadline) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
                return text();
            }
            text = text();
        }
        return text;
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
