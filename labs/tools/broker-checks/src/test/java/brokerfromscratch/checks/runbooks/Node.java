package brokerfromscratch.checks.runbooks;

import brokerfromscratch.brokers.machine.Processes;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A Kafka node's machine: a folder with its configuration and its disk, and a shell. A start never formats the disk. */
final class Node {
    final int id;
    final String roles;
    final int clientPort;
    final int controllerPort;
    final Path folder;
    private Process server;

    Node(int id, String roles, int clientPort, int controllerPort, Path folder) {
        this.id = id;
        this.roles = roles;
        this.clientPort = clientPort;
        this.controllerPort = controllerPort;
        this.folder = folder;
    }

    boolean isBroker() {
        return roles.contains("broker");
    }

    boolean isController() {
        return roles.contains("controller");
    }

    boolean isRunning() {
        return server != null && server.isAlive();
    }

    String address() {
        return "127.0.0.1:" + clientPort;
    }

    Path configuration() {
        return folder.resolve(isBroker() ? "server.properties" : "controller.properties");
    }

    Path disk() {
        return folder.resolve("disk");
    }

    /** Adds lines to the configuration, for the next start. */
    void addSettings(List<String> lines) throws IOException {
        Files.write(configuration(), lines, StandardOpenOption.APPEND);
    }

    Processes.Ended run(String command) throws IOException {
        return Processes.run(shell(command));
    }

    /** Runs a command that starts the server, and returns immediately. */
    void start(String command) throws IOException {
        var log = Redirect.appendTo(folder.resolve("server.log").toFile());
        server = shell("exec " + command).redirectErrorStream(true).redirectOutput(log).start();
    }

    void askToStop() {
        server.destroy();
    }

    void awaitExit() {
        server.onExit().join();
    }

    void kill() {
        Processes.kill(server);
    }

    /** Kills the node and leaves it with an empty disk. */
    void loseDisk() throws IOException {
        kill();
        Files.move(disk(), folder.resolve("lost-disk"));
        Files.createDirectory(disk());
    }

    /** Returns the current sizes of the logs whose folders begin with this name. */
    Map<Path, Long> logSizes(String name) throws IOException {
        try (var logs = Files.find(disk(), 2, (file, any) -> disk().relativize(file).toString().matches(name + ".*\\.log"))) {
            return new HashMap<>(logs.collect(Collectors.toMap(log -> log, log -> log.toFile().length())));
        }
    }

    /** Kills the node, which loses whatever it has appended to these logs since they had these sizes. */
    void losePower(Map<Path, Long> flushedSizes) throws IOException {
        kill();
        for (var log : flushedSizes.entrySet()) {
            try (var file = FileChannel.open(log.getKey(), StandardOpenOption.WRITE)) {
                file.truncate(log.getValue());
            }
        }
    }

    private ProcessBuilder shell(String command) {
        var shell = new ProcessBuilder("sh", "-c", command).directory(folder.toFile());
        shell.environment().put("PATH", folder.resolveSibling("bin") + File.pathSeparator + System.getenv("PATH"));
        return shell;
    }
}
