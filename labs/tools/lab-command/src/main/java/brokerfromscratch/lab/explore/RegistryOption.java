package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/** The options of {@code lab run} that start the program in labs/tools/registry-server beside the brokers. */
final class RegistryOption {
    private static final int USUAL_PORT = 8081;

    @Option(names = "--registry",
        description = "Also start lab 40's schema registry at http://127.0.0.1:8081. It's meant for learning and testing.")
    private boolean isOn;

    @Option(names = "--registry-port", paramLabel = "P",
        description = "Start the registry on this port instead of 8081; 0 lets the system choose.")
    private Integer port;

    boolean isOn() {
        return isOn || port != null;
    }

    /**
     * Starts the registry if it was asked for. It waits for the brokers, prints its address, and ends with this process.
     *
     * @param mine classes that replace the finished ones
     */
    void start(Repository repository, String bootstrapServers, List<Path> mine) throws IOException {
        if (!isOn()) {
            return;
        }
        var arguments = List.of(bootstrapServers, "" + freePort());
        var classPath = new ArrayList<>(mine);
        classPath.add(repository.registryJar());
        var process = new ProcessBuilder(ChildProcess.java(ChildProcess.joined(classPath),
            List.of("-Dregistry.ends.with.parent=true"), "brokerfromscratch.registry.RegistryMain", arguments))
            .inheritIO().start();
        var report = process.onExit().thenRunAsync(() -> System.err.printf(
            "The registry has exited. Start it again in another terminal with%n  java -jar %s %s%n",
            OperatingSystem.typed(repository.show(repository.registryJar())), String.join(" ", arguments)),
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));      // Ctrl-C may end it before this process
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            report.cancel(false);
            process.destroy();
        }, "ending"));
    }

    private int freePort() throws IOException {
        var wanted = port == null ? USUAL_PORT : port;
        if (wanted < 0 || wanted > 65_535) {
            throw new WrongUse("--registry-port must be between 0 and 65535, but was " + wanted);
        }
        Ports.whyNotFree(wanted).ifPresent(why -> {
            throw new LabException("port " + wanted + " cannot be used for the registry (" + why + "). Choose another "
                + "one with --registry-port P, or let the system choose with --registry-port 0");
        });
        return wanted == 0 ? Ports.take(1).get(0) : wanted;
    }
}
