package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.TwoSites;
import brokerfromscratch.brokers.machine.CleanStop;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.RunningClusters;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.sites.ControlPort;
import brokerfromscratch.lab.sites.SitesRun;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Writes a broker's command line into a file, and the script {@code lab} runs it with {@code exec}. So signals reach the
 * broker, and the exit code is the broker's. On Windows, which has no {@code exec}, the broker is a child of this process.
 */
@Command(name = "run", description = {
    "Starts a broker for any Kafka client. When it accepts connections, it prints \"ready: 127.0.0.1:PORT\".",
    "Ctrl-C stops it cleanly. Its data is kept for the next run. With --brokers 3, it starts a cluster of three processes.",
    "In a second terminal, a SUBCOMMAND acts on one broker in that cluster. If you used --data, pass it again:",
    "  stop ID      stops it cleanly",
    "  start ID     starts it again; with --override, it keeps those settings until the cluster stops",
    "  restart ID   does both",
    "  wipe ID      deletes all data of a stopped broker, as if its disk were replaced",
    "With a lab from 31 to 38, it compiles your code, starts the small broker instead, and shows its output. "
        + "From lab 36 on, it can start three nodes. The subcommands are the same, but stop kills the node.",
    "The small broker creates no topic by itself, so create yours first: ./lab kafka topics --create --topic readings"})
public final class RunCommand implements Callable<Integer> {
    /** The file in which the script expects the command line to run next, or null if it doesn't expect one. */
    private static final String FOR_SCRIPT = System.getProperty("lab.become");

    @Spec
    private CommandSpec spec;

    @Option(names = "--port", paramLabel = "P", defaultValue = "9092",
        description = "The port for clients; 0 lets the system choose (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "--data", paramLabel = "DIR",
        description = "The folder for the data (default: target/run in the repository, target/cluster, or one in "
            + "target/own-broker; `mvn clean` deletes it).")
    private Path data;

    @Option(names = "--brokers", paramLabel = "N", defaultValue = "1",
        description = "The number of brokers: 1, or 3 for a cluster that replicates everything (default: ${DEFAULT-VALUE}). The "
            + "other two use ports P+100 and P+200. Each broker also uses the next port up for cluster traffic.")
    private int brokers;

    @Option(names = "--mine",
        description = "In each broker, use your code for the green steps and the finished code for everything else.")
    private boolean mine;

    @Option(names = "--finished", description = "With NN: start our small broker instead of yours, as it stands after that lab.")
    private boolean finished;

    @Option(names = "--empty", description = "With NN: first delete the data from earlier runs.")
    private boolean empty;

    @Parameters(arity = "0..2", paramLabel = "NN|SUBCOMMAND", description = "For example: 33, or restart 2")
    private List<String> order = List.of();

    @Mixin
    private ZooKeeperOptions coordination = new ZooKeeperOptions();

    @Mixin
    private MetricsOption metrics = new MetricsOption();

    @Mixin
    private OverrideOption overrides = new OverrideOption();

    @Mixin
    private RegistryOption registry = new RegistryOption();

    @Mixin
    private SecureOption secure = new SecureOption();

    @Mixin
    private SiteOptions sites = new SiteOptions();

    /**
     * What all ways to run the large broker need.
     *
     * @param command returns the command line of a broker, given the file with its settings
     */
    private record Launch(Repository repository, Function<Path, List<String>> command, BrokerOrders orders,
        List<Path> learnersClasses) {}

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (namesSubcommand()) {
            return sendOrder();
        }
        requirePossiblePort();
        if (namesLab()) {
            return runOwnBroker(Repository.ofThisCommand());
        }
        var launch = prepareLargeBroker();
        if (sites.areTwo()) {
            return runTwoSites(launch);
        }
        if (coordination.isZooKeeper()) {
            return runWithZooKeeper(launch);
        }
        if (brokers > 1) {
            return runCluster(launch);
        }
        return runOneBroker(launch);
    }

    private boolean namesSubcommand() {
        return !order.isEmpty() && !namesLab();
    }

    private boolean namesLab() {
        return order.size() == 1 && order.get(0).matches("(\\d|own-).*");
    }

    private void requirePossiblePort() {
        if (port < 0 || port > 65_535) {
            throw new ParameterException(spec.commandLine(), "--port must be between 0 and 65535, but was " + port);
        }
    }

    // ---- the large broker ----

    /** Checks the options, and sets {@link #brokers} and {@link #port} to the values that they imply. */
    private Launch prepareLargeBroker() throws IOException {
        if (finished || empty) {
            throw new WrongUse("--finished and --empty need a lab from 31 to 38, as in %s run 33 --finished"
                .formatted(OperatingSystem.labCommand()));
        }
        brokers = numberOfBrokers();
        var repository = Repository.ofThisCommand();
        repository.requireBrokerJar();
        requireCompatibleOptions(repository);
        if (registry.isOn() && brokers == 1 && port == 0) {
            port = Ports.take(1).get(0);                  // the registry must know it before the broker starts
        }
        ports().forEach(RunCommand::requireFreePort);
        return assemble(repository);
    }

    private int numberOfBrokers() {
        var number = coordination.brokers(brokers, spec.commandLine().getParseResult().hasMatchedOption("--brokers"));
        if (number != 1 && number != BrokerCluster.THREE) {
            throw new ParameterException(spec.commandLine(), "--brokers must be 1 or 3, but was " + number);
        }
        return number;
    }

    private void requireCompatibleOptions(Repository repository) throws IOException {
        sites.check(coordination);
        overrides.check(repository, sites.haveApache());
        var hasTwoSitesOrZooKeeper = sites.areTwo() || coordination.isZooKeeper();
        if (secure.isOn() && hasTwoSitesOrZooKeeper) {
            throw new ParameterException(spec.commandLine(), "--secure is for one site, without ZooKeeper");
        }
        var excludesRegistry = hasTwoSitesOrZooKeeper || secure.isOn();
        if (registry.isOn() && excludesRegistry) {
            throw new ParameterException(spec.commandLine(), "--registry is for one site, without ZooKeeper and --secure");
        }
    }

    private Launch assemble(Repository repository) throws IOException {
        var code = mine ? LearnerCode.announced(repository, System.err::println) : null;
        var command = mine ? BrokerJar.of(code.classPath()) : BrokerJar.of(repository.brokerJar());
        command = metrics.addedTo(command, repository, sites.areTwo() ? 2 * brokers : brokers);
        var orders = new BrokerOrders();
        command = secure.addedTo(overrides.addedTo(orders.addedTo(command)), repository);       // the innermost is written last
        return new Launch(repository, command, orders, mine ? code.folders() : List.of());
    }

    private int runTwoSites(Launch launch) throws IOException, InterruptedException {
        var folder = dataFolder(SitesRun.usualFolder(launch.repository()));
        var run = new SitesRun(launch.repository(), folder, Terminal.ofThisProcess());
        return sites.run(run, port, brokers, launch.command(), overrides);
    }

    private int runWithZooKeeper(Launch launch) throws IOException, InterruptedException {
        var folder = dataFolder(launch.repository().zooKeeperData());
        return coordination.run(launch.repository(), folder, port, launch.command());
    }

    private int runCluster(Launch launch) throws IOException, InterruptedException {
        var folder = dataFolder(launch.repository().clusterData());
        ZooKeeperOptions.requireNoZooKeeper(folder);
        var cluster = BrokerCluster.ofThree(folder, port, launch.command());
        registry.start(launch.repository(), cluster.bootstrapServers(), launch.learnersClasses());
        return new ClusterRun(launch.repository(), cluster, Terminal.ofThisProcess()).run(launch.orders());
    }

    private int runOneBroker(Launch launch) throws IOException, InterruptedException {
        var folder = dataFolder(launch.repository().runData());
        ZooKeeperOptions.requireNoZooKeeper(folder);
        var properties = NodeSettings.alone(port).data(folder)
            .write(folder.resolve("lab-run.properties"), NodeSettings.REWRITTEN);
        registry.start(launch.repository(), "127.0.0.1:" + port, launch.learnersClasses());
        System.err.println("The broker keeps its data in " + folder + ". Ctrl-C stops the broker.");
        return start(launch.command().apply(properties));
    }

    // ---- the small broker, and the subcommands ----

    private int runOwnBroker(Repository repository) throws IOException, InterruptedException {
        if (!(Course.of(repository).lab(order.get(0)) instanceof OwnBrokerLab lab)) {
            throw new WrongUse("only labs 31 to 38 have a program of their own. To run your layers in the large broker: "
                + OperatingSystem.labCommand() + " run --mine");
        }
        allowOnly(List.of("--port", "--data", "--brokers", "--finished", "--empty"),
            "is for the large broker, not for lab " + lab.lab());
        var choice = new OwnBrokerChoice(repository, lab, finished, brokers);
        if (FOR_SCRIPT != null) {                         // the script must become this command, so that signals reach it
            return start(ChildProcess.lab(repository, List.of(), spec.root().commandLine().getParseResult().originalArgs()));
        }
        ports().forEach(RunCommand::requireFreePort);
        var folder = dataFolder(choice.usualFolder());
        return new OwnBrokerRun(choice, folder, Terminal.ofThisProcess()).run(port, empty);
    }

    private void allowOnly(List<String> allowed, String whyNot) {
        for (var option : spec.commandLine().getParseResult().matchedOptions()) {
            if (!allowed.contains(option.longestName())) {
                throw new WrongUse(option.longestName() + " " + whyNot);
            }
        }
    }

    private int sendOrder() throws IOException {
        var repository = Repository.ofThisCommand();
        overrides.check(repository, false);
        var wanted = BrokerOrder.of(String.join(" ", order), overrides.settings());
        allowOnly(List.of("--data", "--override"), "is for starting a cluster, not for a subcommand");
        var folder = data != null ? data : runningFolder(repository);
        Terminal.ofThisProcess().say("%s", ControlPort.send(folder, wanted.text()).orElseThrow(() -> new LabException(
            "no cluster is running in " + repository.show(folder) + ". " + RunningClusters.of(repository).inWords()
                .map(running -> running + ". This command is for the cluster of run --brokers 3, and needs the same --data")
                .orElse("Start one in another terminal with %s run --brokers 3, or name its folder with --data"
                    .formatted(OperatingSystem.labCommand())))));
        return 0;
    }

    /** Returns the folder of the large broker's cluster, unless only a small broker is running. */
    private static Path runningFolder(Repository repository) throws IOException {
        var large = repository.clusterData();
        return ControlPort.isOpen(large) ? large : OwnBrokerChoice.runningFolder(repository).orElse(large);
    }

    // ---- ports, folders and processes ----

    private List<Integer> ports() throws IOException {
        if (port != 0 && sites.areTwo()) {
            return TwoSites.ports(port, brokers);
        }
        return brokers == 1 || port == 0 ? List.of(port) : BrokerCluster.ports(port);
    }

    /** Creates the folder that {@code --data} names, or else the usual one, and notes that this command runs brokers in it. */
    private Path dataFolder(Path usual) throws IOException {
        var wanted = data != null ? data : usual;
        if (wanted.toString().isBlank()) {
            throw new ParameterException(spec.commandLine(), "--data needs the name of a directory");
        }
        try {
            var folder = Files.createDirectories(wanted.toAbsolutePath().normalize());
            var self = ProcessHandle.current();
            var lasting = FOR_SCRIPT != null ? self.parent().orElse(self) : self;
            RunningClusters.of(Repository.ofThisCommand()).add(lasting, typedWithoutSettings(), folder);
            return folder;
        } catch (FileSystemException e) {
            throw new LabException("the data cannot be in " + wanted + ": it is not a directory, and cannot be created ("
                + e + ")");
        }
    }

    /** The settings are left out because they can contain passwords. */
    private String typedWithoutSettings() {
        return spec.root().commandLine().getParseResult().originalArgs().stream()
            .filter(word -> !word.startsWith("--override") && (word.startsWith("--") || !word.contains("=")))
            .collect(Collectors.joining(" "));
    }

    /** Tests the port before the start, because here the message can say what helps. */
    static void requireFreePort(int port) {
        if (port > 65_535) {
            throw new WrongUse("the other brokers need ports up to " + port + ", which is above 65535; choose a lower --port");
        }
        Ports.whyNotFree(port).ifPresent(why -> {
            throw new LabException("port " + port + " cannot be used (" + why + "). "
                + RunningClusters.of(Repository.ofThisCommand()).inWords()
                    .map(running -> running + ". If that has the port, use it, or stop it with Ctrl-C in its terminal. "
                        + "Otherwise, choose a port with --port P")
                    .orElse("Is another broker running? Choose a port with --port P, or let the system choose with --port 0"));
        });
    }

    private static int start(List<String> command) throws IOException, InterruptedException {
        if (FOR_SCRIPT != null) {
            var line = command.stream().map(OperatingSystem::quotedForShell).collect(Collectors.joining(" "));
            Files.writeString(Path.of(FOR_SCRIPT), line, Charset.forName(System.getProperty("sun.jnu.encoding")));
            return 0;
        }
        var broker = new ProcessBuilder(command).inheritIO().redirectInput(CleanStop.input()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(broker), "ending"));
        return broker.waitFor();
    }

    private static void stop(Process broker) {
        CleanStop.request(broker);
        broker.onExit().join();
    }
}
