package brokerfromscratch.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipInputStream;

/** A participant's machine: an empty home, a JDK, and the unpacked archive. The script finds only a Maven that fails. */
final class Laptop {
    private static final int MOST_VERDICTS = 5;

    private final Path home;
    private final List<Process> servers = new ArrayList<>();

    /** Unpacks without file times and run bits. */
    Laptop(Path home, Path zip) throws IOException {
        this.home = home;
        try (var entries = new ZipInputStream(Files.newInputStream(zip))) {
            for (var entry = entries.getNextEntry(); entry != null; entry = entries.getNextEntry()) {
                if (!entry.isDirectory()) {
                    Files.createDirectories(home.resolve(entry.getName()).getParent());
                    Files.copy(entries, home.resolve(entry.getName()));
                }
            }
        }
        var maven = Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("mvn"), "#!/bin/sh\nexit 127\n");
        assertThat(maven.toFile().setExecutable(true)).isTrue();
    }

    Path course() {
        return home.resolve("broker-from-scratch");
    }

    /** Runs a command of {@code lab} that must end with this code, and returns its output. */
    String lab(int exitCode, String arguments) throws IOException {
        return outputOf(script(arguments), exitCode);
    }

    /** Repeats a verdict, which waits by itself, because a repair takes its time on a busy machine. */
    String labUntilGreen(String arguments) throws IOException {
        for (int asked = 1; asked < MOST_VERDICTS; asked++) {
            var ended = Processes.run(script(arguments));
            if (ended.exitCode() == 0) {
                return ended.output();
            }
        }
        return lab(0, arguments);
    }

    /** Starts a command of {@code lab} that keeps running. Waits until it prints this text, and returns the rest of that line. */
    String start(String arguments, String text) throws IOException {
        servers.add(script(arguments).redirectErrorStream(true).start());
        return awaitLine(text);
    }

    /** Waits until the command that was started last prints this text, and returns the rest of that line. */
    String awaitLine(String text) throws IOException {
        var server = servers.get(servers.size() - 1);
        var printed = new StringBuilder();
        for (var line = server.inputReader().readLine(); line != null; line = server.inputReader().readLine()) {
            if (line.contains(text)) {
                return line.substring(line.indexOf(text) + text.length());
            }
            printed.append(line).append('\n');
        }
        throw new AssertionError("the command has ended without `" + text + "`:\n" + printed);
    }

    void stopServers() {
        servers.forEach(Processes::kill);
    }

    /** Runs the real Maven in its offline mode, in the learner's project. It must succeed. */
    String maven(String arguments, String input) throws IOException {
        var typed = Files.writeString(home.resolve("input.txt"), input);
        return outputOf(command("mvn -B --offline -f labs " + arguments).redirectInput(typed.toFile()), 0);
    }

    private ProcessBuilder script(String arguments) {
        var script = command("sh lab " + arguments);
        script.environment().put("PATH", home.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
        return script;
    }

    private ProcessBuilder command(String line) {
        var command = new ProcessBuilder(line.split(" ")).directory(course().toFile());
        var environment = command.environment();
        environment.keySet().retainAll(List.of("PATH", "LC_ALL"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("HOME", home.toString());
        environment.put("JAVA_TOOL_OPTIONS", "-Duser.home=\"" + home + "\"");       // Java does not read HOME
        return command;
    }

    private static String outputOf(ProcessBuilder command, int exitCode) throws IOException {
        var ended = Processes.run(command);
        assertThat(ended.exitCode()).as("%s prints:%n%s", command.command(), ended.output()).isEqualTo(exitCode);
        return ended.output();
    }
}
