package brokerfromscratch.checks.kubernetes;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A program of this machine: helm or podman. */
record Tool(String name) {
    static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();

    /** @param output of both streams */
    record Result(int exitCode, String output) {}

    /** Fails if this machine does not have the program, because a run that skips all its checks would look like a pass. */
    Tool required(String how) throws IOException {
        try {
            run("", "version");
        } catch (IOException e) {
            throw new IOException(name + " is missing; " + how, e);
        }
        return this;
    }

    /** Returns what the program has printed. Its failure is a failure of the test. */
    String call(String... arguments) throws IOException {
        return callWith("", arguments);
    }

    String callWith(String input, String... arguments) throws IOException {
        var result = run(input, arguments);
        if (result.exitCode() != 0) {
            throw new IOException(name + " " + String.join(" ", arguments) + " failed:\n" + result.output());
        }
        return result.output();
    }

    Result run(String input, String... arguments) throws IOException {
        var command = new ArrayList<>(List.of(name));
        command.addAll(List.of(arguments));
        var given = Files.createTempFile("input", ".txt");
        try {
            Files.writeString(given, input);
            var process = new ProcessBuilder(command).directory(ROOT.toFile()).redirectErrorStream(true)
                    .redirectInput(given.toFile()).start();
            var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), output);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while " + name + " was running", e);
        } finally {
            Files.delete(given);
        }
    }
}
