package brokerfromscratch.lab.pages;

import static brokerfromscratch.lab.pages.PlaygroundRunner.ANSWER;
import static brokerfromscratch.lab.pages.PlaygroundRunner.FAILURE;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Answers the playground's requests on the JVM. The brokers run in a {@link PlaygroundRunner}, because only a process can be
 * stopped if the reader's code loops. It starts with the first request, and again after a failure. Thread-safe.
 */
final class PlaygroundProcess implements AutoCloseable {
    private static final int LIMIT_SECONDS = 20;

    /** The process enforces the limit itself, and can then name the loop. If it does not, it is killed this much later. */
    private static final int GRACE_SECONDS = 20;

    private final List<String> command;
    private final int limitSeconds;
    private volatile Process process;

    /**
     * @param readersFolders have the reader's classes, which replace the finished ones
     * @param names          of the reader's classes and methods, for the page
     */
    PlaygroundProcess(List<Path> readersFolders, List<String> names, List<Path> classPath) {
        this(readersFolders, names, classPath, "brokerfromscratch.playground.Playground", LIMIT_SECONDS);
    }

    PlaygroundProcess(List<Path> readersFolders, List<String> names, List<Path> classPath, String className, int limitSeconds) {
        this.limitSeconds = limitSeconds;
        this.command = ChildProcess.java(ChildProcess.joined(Stream.concat(readersFolders.stream(), classPath.stream()).toList()),
            List.of("-Dorg.slf4j.simpleLogger.defaultLogLevel=" + (readersFolders.isEmpty() ? "off" : "error"),
                "-Dplayground.mine=" + String.join(", ", names)),
            PlaygroundRunner.class.getName(),
            Stream.concat(Stream.of(className, limitSeconds), readersFolders.stream()).map(Object::toString).toList());
    }

    /** @throws LabException with a message for the reader, if the brokers throw, loop or end their process */
    synchronized String answer(String request) throws IOException {
        if (process == null || !process.isAlive()) {
            process = new ProcessBuilder(command).start();
            var errors = process.getErrorStream();          // not inherited, so that it follows a redirected System.err
            Processes.readInBackground(() -> errors.transferTo(System.err));
        }
        var reply = exchange(process, PlaygroundRunner.encoded(request));
        if (reply.startsWith(ANSWER)) {
            return PlaygroundRunner.decoded(reply.substring(ANSWER.length()));
        }
        close();
        throw new LabException(reply.isEmpty() ? "The brokers' process exited during this move."
            : PlaygroundRunner.decoded(reply.substring(FAILURE.length())));
    }

    /** Returns an empty line if the process ends without a reply. Skips other lines, such as warnings of the JVM. */
    private String exchange(Process runner, String line) throws IOException {
        var kill = CompletableFuture.runAsync(() -> Processes.kill(runner),
            CompletableFuture.delayedExecutor(limitSeconds + GRACE_SECONDS, TimeUnit.SECONDS));
        try {
            runner.outputWriter().append(line).append('\n').flush();
            return runner.inputReader().lines().filter(each -> each.startsWith(ANSWER) || each.startsWith(FAILURE))
                .findFirst().orElse("");
        } finally {
            kill.cancel(false);
        }
    }

    @Override
    public void close() {
        Processes.kill(process);
    }
}
