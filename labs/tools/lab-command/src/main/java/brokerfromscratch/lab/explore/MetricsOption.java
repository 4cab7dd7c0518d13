package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.brokers.metrics.Exporter;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options of {@code lab run} that start Prometheus' JMX exporter in each broker. */
final class MetricsOption {
    private static final int LAST_PORT = 65_535;

    @Option(names = "--metrics",
        description = "Serve Kafka's metrics for Prometheus at http://127.0.0.1:9404/metrics. Other brokers use the next ports.")
    private boolean isOn;

    @Option(names = "--metrics-port", paramLabel = "P",
        description = "Serve the metrics on this port instead of 9404; 0 lets the system choose.")
    private Integer port;

    /** Returns the command line of the brokers, with the exporter if it was asked for. Each address is printed at the start. */
    Function<Path, List<String>> addedTo(Function<Path, List<String>> command, Repository repository, int brokers) {
        if (!isOn && port == null) {
            return command;
        }
        var first = port == null ? Exporter.USUAL_PORT : port;
        if (first < 0 || first > LAST_PORT + 1 - brokers) {
            throw new WrongUse("--metrics-port must be between 0 and " + (LAST_PORT + 1 - brokers) + ", but was " + first);
        }
        for (int i = 0; first != 0 && i < brokers; i++) {
            requireFree(first + i);
        }
        var exporter = new Exporter(repository.brokerJar(), first);
        return properties -> {
            System.err.println("metrics: " + exporter.address(properties));
            return exporter.addedTo(command).apply(properties);
        };
    }

    private static void requireFree(int port) {
        Ports.whyNotFree(port).ifPresent(why -> {
            throw new LabException("port " + port + " cannot be used for metrics (" + why + "). Choose another one "
                + "with --metrics-port P, or let the system choose with --metrics-port 0");
        });
    }
}
