package brokerfromscratch.incidents.play;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Carries a command from the reader's second terminal to the process of the incident, and its output back. It uses files, so
 * that no port lets other users of the computer stop a broker.
 *
 * <pre>
 *   folder/123/request   the words of the command; renamed to "taken" when the work begins
 *   folder/123/output    grows while the command runs
 *   folder/123/exit      the exit code; the last file to appear
 * </pre>
 */
record CommandFiles(Path folder) {
    private static final long LOOK_EVERY_MS = 100;

    interface Commands {
        /** Returns the exit code. */
        int run(List<String> words, Terminal terminal) throws Exception;
    }

    /** Sends a command, prints its output, and returns its exit code. */
    int send(List<String> words, Terminal terminal, BooleanSupplier isServed) throws IOException, InterruptedException {
        var letter = Files.createTempDirectory(Files.createDirectories(folder), "");
        var output = Files.createFile(letter.resolve("output"));
        writeAtOnce(letter.resolve("request"), words);
        var printed = 0;
        for (var isDone = false; !isDone; TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS)) {
            isDone = Files.exists(letter.resolve("exit"));
            if (!isDone && !isServed.getAsBoolean()) {
                throw new LabException("the incident has ended");
            }
            var text = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            var complete = text.lastIndexOf('\n') + 1;
            text.substring(printed, complete).lines().forEach(line -> terminal.say(TextGraphs.suitedTo(terminal, line)));
            printed = complete;
        }
        var exitCode = Integer.parseInt(Files.readString(letter.resolve("exit")).strip());
        Folders.deleteIfPossible(letter);
        return exitCode;
    }

    /** Runs the commands that are waiting, each in a thread of its own, and then waits briefly. */
    void serve(Commands commands) throws IOException, InterruptedException {
        try (var letters = Files.list(Files.createDirectories(folder))) {
            for (var letter : letters.filter(each -> Files.exists(each.resolve("request"))).toList()) {
                var words = Files.readAllLines(Files.move(letter.resolve("request"), letter.resolve("taken")));
                new Thread(() -> answer(letter, words, commands), "command").start();
            }
        }
        TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MS);
    }

    private static void answer(Path letter, List<String> words, Commands commands) {
        try {
            int exitCode;
            try (var output = new PrintStream(Files.newOutputStream(letter.resolve("output")), true, StandardCharsets.UTF_8)) {
                exitCode = run(commands, words, Terminal.into(output));
            }
            writeAtOnce(letter.resolve("exit"), List.of("" + exitCode));
        } catch (IOException e) {
            e.printStackTrace();
        }
    }

    /** Runs a command, and turns a failure into a line and the exit code that all commands of {@code lab} use. */
    static int run(Commands commands, List<String> words, Terminal terminal) {
        try {
            return commands.run(words, terminal);
        } catch (Exception e) {
            var isExpected = e instanceof LabException || e instanceof BrokerFailure;
            terminal.say("lab: " + (isExpected ? e.getMessage() : e));
            return e instanceof WrongUse ? 2 : 1;
        }
    }

    private static void writeAtOnce(Path file, List<String> lines) throws IOException {
        Files.move(Files.write(file.resolveSibling(file.getFileName() + ".new"), lines), file);
    }
}
