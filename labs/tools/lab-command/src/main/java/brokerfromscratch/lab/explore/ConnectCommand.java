package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.connect.ConnectWorker;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a worker of Kafka Connect until Ctrl-C, gives it connectors, and reports their states. */
@Command(name = "connect", description = {
    "Starts a Kafka Connect worker with the FileStreamSource and FileStreamSink connectors.",
    "Connect is downloaded on first use. It runs in distributed mode, so connectors and offsets are kept in topics and survive "
        + "a restart. Keys and values are strings. Ctrl-C stops it."})
public final class ConnectCommand implements Callable<Integer> {
    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", defaultValue = "127.0.0.1:9092",
        description = "The broker (default: ${DEFAULT-VALUE}).")
    private String bootstrap;

    @Option(names = "--port", paramLabel = "P", defaultValue = "8083",
        description = "The port of the REST interface on 127.0.0.1; 0 chooses a free one (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "--worker", paramLabel = "FILE", description = "A properties file with extra worker settings.")
    private Path workerFile;

    @Parameters(arity = "0..*", paramLabel = "CONNECTOR",
        description = "A properties file with a connector's name, connector.class and other settings. It replaces any "
            + "connector with the same name.")
    private List<Path> connectorFiles = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        var connectors = new ArrayList<Map<String, String>>();
        for (var file : connectorFiles) {
            connectors.add(Connectors.read(file));
        }
        var settings = workerFile == null ? Map.<String, String>of() : PropertiesFile.read(workerFile);
        var restPort = freePort();
        LookCommand.requireListener(bootstrap.split(",")[0], "--bootstrap-server");
        var repository = Repository.ofThisCommand();
        var folder = repository.root().resolve("target/lab/worker-" + restPort);
        try (var worker = new ConnectWorker(folder, bootstrap, restPort, settings)) {
            Runtime.getRuntime().addShutdownHook(new Thread(worker::close, "ending"));
            return run(worker, connectors, repository, Terminal.ofThisProcess());
        }
    }

    private static int run(ConnectWorker worker, List<Map<String, String>> wanted, Repository repository, Terminal terminal)
            throws IOException, InterruptedException {
        terminal.say("Starting a worker. Its settings and log are in %s.",
            repository.show(worker.settingsFile().getParent()));
        worker.start();
        var connectors = new Connectors(worker, terminal);
        for (var connector : wanted) {
            connectors.submit(connector);
        }
        var process = worker.process().process();
        terminal.tell("worker", "process %d", process.pid());
        terminal.say("ready: %s", worker.url());
        while (!process.waitFor(1, TimeUnit.SECONDS)) {
            connectors.reportChanges();
        }
        terminal.tell("ended", "process %d, exit code %d", process.pid(), process.exitValue());
        return 1;
    }

    private int freePort() throws IOException {
        if (port < 0 || port > 65_535) {
            throw new WrongUse("--port must be between 0 and 65535, but was " + port);
        }
        if (port == 0) {
            return Ports.take(1).get(0);
        }
        Ports.whyNotFree(port).ifPresent(why -> {
            throw new LabException("port %d cannot be used (%s). Is another worker running? Choose a port with --port P"
                .formatted(port, why));
        });
        return port;
    }
}
