package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.machine.OwnerOnly;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.WrongUse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import picocli.CommandLine.Option;

/**
 * The option {@code --override} of {@code lab run}, named as in {@code kafka-server-start}. It checks the names, because a broker
 * only warns about an unknown one, in a log that nobody may read. A broker checks the values itself, and does not start.
 */
final class OverrideOption {
    private static final String KAFKAS_NAMES = "mini-broker/src/main/resources/minibroker/kafka-broker-settings.txt";

    /** They differ from broker to broker, or {@code lab run} must know them to find its brokers and their data. */
    private static final Set<String> CHOSEN = Set.of("node.id", "broker.id", "process.roles", "log.dirs", "log.dir", "listeners",
        "advertised.listeners", "controller.listener.names", "controller.quorum.voters", "coordination", "zookeeper.connect");

    @Option(names = "--override", paramLabel = "NAME=VALUE",
        description = "Change a setting on every broker for this run only, such as num.partitions=3. Repeat the option for "
            + "more settings. mini-broker/SETTINGS.md lists them.")
    private List<String> typed = new ArrayList<>();

    private final Map<String, String> settings = new LinkedHashMap<>();

    /**
     * Reads the settings. If a name is given twice, the last value applies.
     *
     * @param withApache true if a broker is Apache Kafka, which has more settings
     */
    void check(Repository repository, boolean withApache) throws IOException {
        for (var each : typed) {
            var parts = each.split("=", 2);
            if (parts.length < 2 || parts[0].isBlank()) {
                throw new WrongUse("--override needs NAME=VALUE, such as num.partitions=3, but was '" + each + "'");
            }
            checkName(parts[0].strip(), repository, withApache);
            settings.put(parts[0].strip(), parts[1]);
        }
    }

    private static void checkName(String name, Repository repository, boolean withApache) throws IOException {
        if (CHOSEN.contains(name)) {
            throw new WrongUse("lab run chooses " + name + " itself. Use its other options, such as --port and --data, or start "
                + "the jar with a file of your own (see mini-broker/README.md)");
        }
        var page = SettingsPage.of(repository);
        var isKafkas = Files.readAllLines(repository.root().resolve(KAFKAS_NAMES)).contains(name);
        if (page.isOfBrokers(name) || isKafkas && withApache) {
            return;
        }
        throw new WrongUse(page.adviceFor(name).orElse(
            (isKafkas ? name + " is an Apache Kafka setting that this broker doesn't have" : "there is no setting " + name)
                + "; " + SettingsPage.FILE + " lists the settings"));
    }

    Map<String, String> settings() {
        return settings;
    }

    /** Returns a command that adds the settings to the broker's file before each start. They may contain passwords. */
    Function<Path, List<String>> addedTo(Function<Path, List<String>> command) {
        return adding(file -> settings, command);
    }

    /** The same with settings that depend on the broker's file, and are looked up at each start. */
    static Function<Path, List<String>> adding(Function<Path, Map<String, String>> more, Function<Path, List<String>> command) {
        return file -> {
            if (more.apply(file).isEmpty()) {
                return command.apply(file);
            }
            try {
                var all = NodeSettings.read(file).with(more.apply(file)).toMap();
                return command.apply(OwnerOnly.write(file, all, NodeSettings.REWRITTEN));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
    }
}
