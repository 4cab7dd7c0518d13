package brokerfromscratch.lab.explore;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.RunningClusters;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.course.LearnerCode;
import brokerfromscratch.lab.demo.DemoFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import minibroker.text.PropertiesText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Starts the program in labs/tools/web-console. It has its own process, because it has its own libraries. */
@Command(name = "console", description = {
    "Shows a cluster at work in your browser, with buttons that kill, pause, stop and start its brokers.",
    "It starts three new brokers, which stop when the console does. Their data is deleted the next time you start it."})
public final class ConsoleCommand implements Callable<Integer> {
    @Option(names = "--bootstrap", paramLabel = "HOST:PORT",
        description = "Show this broker's cluster instead of starting one. Apache Kafka works, too. "
            + "Separate several addresses with commas.")
    private String bootstrap;

    @Option(names = "--command-config", paramLabel = "FILE",
        description = "With --bootstrap: a client properties file for a cluster that uses TLS or logins.")
    private Path commandConfig;

    @Option(names = "--no-browser", description = "Only print the address. By default, it also opens in your browser if you're "
            + "on a desktop.")
    private boolean noBrowser;

    @Option(names = "--port", paramLabel = "P",
        description = "The web server's port (default: 8090, or a free one if that is in use).")
    private Integer port;

    @Option(names = "--mine",
        description = "In each broker, use your code for the green steps and the finished code for everything else.")
    private boolean mine;

    @Option(names = "--no-serve", description = "Don't start anything. The console is built the first time you run any command.")
    private boolean noServe;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (port != null && (port < 0 || port > 65_535)) {
            throw new WrongUse("--port must be between 0 and 65535, but was " + port);
        }
        if (mine && bootstrap != null) {
            throw new WrongUse("--mine starts brokers with your code, but --bootstrap doesn't start any: choose one of them");
        }
        if (commandConfig != null && bootstrap == null) {
            throw new WrongUse("--command-config is for logging in to a running cluster, so it needs --bootstrap");
        }
        if (noServe) {                                               // the script has built it before this command began
            System.out.println("The console is built. From now on, it works offline.");
            return 0;
        }
        var repository = Repository.ofThisCommand();
        var arguments = new ArrayList<>(List.of(port == null ? "default" : port.toString()));
        arguments.addAll(bootstrap == null ? newBrokers(repository) : runningCluster(repository));
        var opensBrowser = !noBrowser && Terminal.ofThisProcess().isInteractive();
        var options = List.of("-Dconsole.opens.browser=" + opensBrowser);
        return ChildProcess.run(
            ChildProcess.java(repository.consoleJar().toString(), options, "brokerfromscratch.console.ConsoleMain", arguments),
            Map.of("LAB_CONSOLE_LOGIN", login()));
    }

    /** Returns the properties of the client in ASCII, which every system can pass to a process. */
    private String login() throws IOException {
        return PropertiesText.of(commandConfig == null ? Map.of() : PropertiesFile.read(commandConfig));
    }

    private List<String> runningCluster(Repository repository) throws IOException {
        var incident = IncidentFolder.of(repository);
        return incident.isAt(bootstrap) ? List.of("connect", bootstrap, incident.pastFile().toString())
            : List.of("connect", bootstrap);
    }

    private List<String> newBrokers(Repository repository) throws IOException, InterruptedException {
        repository.requireBrokerJar();
        var whose = new ArrayList<String>();
        var classPath = mine ? LearnerCode.classPath(repository, whose::add) : List.of(repository.brokerJar());
        whose.forEach(System.err::println);
        var folder = DemoFolder.fresh(repository.root().resolve("target/console"), ProcessHandle.current().pid()).resolve("data");
        RunningClusters.of(repository).add(ProcessHandle.current(), "console", folder);
        System.out.println("Starting three brokers. Their data and logs are in " + repository.show(folder) + ".");
        var arguments = new ArrayList<>(
            List.of("start", folder.toString(), ChildProcess.joined(classPath), repository.brokerJar().toString()));
        whose.forEach(line -> arguments.add(line.replace('"', '\'')));         // Windows removes quotation marks from arguments
        return arguments;
    }
}
