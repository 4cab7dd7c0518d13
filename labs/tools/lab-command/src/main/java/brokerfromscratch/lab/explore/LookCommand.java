package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.RunningClusters;
import brokerfromscratch.lab.Terminal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Shows the state of a cluster. */
@Command(name = "look", description = {
    "Shows a cluster's brokers and topics, with each partition's leader, offsets and size.",
    "It's an ordinary Kafka client, so it works with any Kafka broker."})
public final class LookCommand implements Callable<Integer> {
    private static final int PATIENCE_MS = 5_000;
    private static final int SHORT_PATIENCE_MS = 1_000;

    @Spec
    private CommandSpec spec;

    @Option(names = "--bootstrap", paramLabel = "HOST:PORT", defaultValue = "127.0.0.1:9092",
        description = "The address of any broker in the cluster (default: ${DEFAULT-VALUE}).")
    private String bootstrap;

    @Override
    public Integer call() throws InterruptedException {
        requireAddress();
        requireListener(bootstrap, "--bootstrap");
        try (var admin = client(PATIENCE_MS); var impatient = client(SHORT_PATIENCE_MS)) {
            new Look(admin, impatient).tell(Terminal.ofThisProcess());
        }
        return 0;
    }

    private Admin client(int requestTimeoutMs) {
        return Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrap, "request.timeout.ms", requestTimeoutMs,
            "default.api.timeout.ms", PATIENCE_MS));
    }

    private void requireAddress() {
        if (!bootstrap.matches(".+:\\d{1,5}")) {
            throw new ParameterException(spec.commandLine(),
                "--bootstrap needs HOST:PORT, for example 127.0.0.1:9092, but was " + bootstrap);
        }
    }

    /** Tests the connection first, because a client would retry for minutes. The option is the one that sets the address. */
    static void requireListener(String address, String option) {
        var colon = address.lastIndexOf(':');
        try (var socket = new Socket()) {
            var port = Integer.parseInt(address.substring(colon + 1));
            socket.connect(new InetSocketAddress(address.substring(0, colon), port), PATIENCE_MS);
        } catch (IOException | IllegalArgumentException e) {
            var advice = RunningClusters.of(Repository.ofThisCommand()).inWords().map(running -> running + ". To use it")
                .orElse("Start a broker: " + OperatingSystem.labCommand() + " run. If it uses another port");
            throw new LabException("nothing is listening at %s (%s). %s, add %s 127.0.0.1:PORT"
                .formatted(address, e.getMessage(), advice, option));
        }
    }
}
