package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the word count as the learner has written it, in a process of its own. That process ends with its standard input. It
 * reports through two files, because the learner's code may print.
 */
public final class LearnersWordCount implements WordCountRun {
    private static final String STARTED = "started";
    private static final String STOPPED = "stopped.txt";
    private static final long POLL_MS = 50;
    private static final int CLOSE_SECONDS = 15;

    private final Process process;
    private final Path folder;

    private LearnersWordCount(Process process, Path folder) {
        this.process = process;
        this.folder = folder;
    }

    /**
     * @param classPath the learner's classes, then the finished ones
     * @param options   for {@code java}
     */
    public static Starter starter(Repository repository, List<Path> classPath, String... options) {
        var entries = Stream.concat(classPath.stream(), Stream.of(repository.plainCommandJar())).toList();
        return (servers, folder) -> {
            var command = ChildProcess.java(ChildProcess.joined(entries), List.of(options), LearnersWordCount.class.getName(),
                List.of(servers, Folders.empty(folder).toString()));
            var process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.DISCARD).start();
            return new LearnersWordCount(process, folder).started();
        };
    }

    /** The other process gives up earlier, unless the learner's code never returns. */
    private WordCountRun started() throws InterruptedException {
        var until = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS + CLOSE_SECONDS);
        while (!Files.exists(folder.resolve(STARTED))) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) || System.nanoTime() - until > 0) {
                var reason = whyStopped().orElse("it takes more than " + START_SECONDS + " s. Is there an endless loop?");
                Processes.kill(process);
                throw new LabException("the word count cannot be started: " + reason);
            }
        }
        return this;
    }

    @Override
    public Optional<String> whyStopped() {
        if (process.isAlive()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readString(folder.resolve(STOPPED)));
        } catch (IOException noReason) {
            return Optional.of("its process exited with code " + process.exitValue());
        }
    }

    @Override
    public void close() {
        try {
            process.getOutputStream().close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Processes.awaitOrKill(process, CLOSE_SECONDS);
        }
    }

    /** The arguments are the brokers' addresses and a folder. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var folder = Path.of(arguments[1]);
        var input = Processes.readInBackground(System.in::read);
        ProcessHandle.current().parent().ifPresent(lab -> lab.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
        try (var run = WordCountRun.inThisProcess(arguments[0], folder)) {
            Files.createFile(folder.resolve(STARTED));
            while (input.isAlive() && run.whyStopped().isEmpty()) {
                input.join(POLL_MS);
            }
            Files.writeString(folder.resolve(STOPPED), run.whyStopped().orElse("it was closed"));
        } catch (RuntimeException | Error e) {
            Files.writeString(folder.resolve(STOPPED), e instanceof LabException ? e.getMessage() : e.toString());
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }
}
