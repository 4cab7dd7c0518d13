package brokerfromscratch.testkit.puzzle;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.machine.BrokerFailure;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A broker with a bug that the reader examines in another terminal. It has the class path of this JVM, and its files are in the
 * folder that the system property {@code lab.folder} names.
 */
public final class Exhibit {
    private final Path folder = Path.of(System.getProperty("lab.folder"));
    private final Broker broker;

    private Exhibit(Map<String, String> settings) {
        broker = new Broker(folder.toAbsolutePath(), BrokerJar.of(System.getProperty("java.class.path")), settings);
    }

    /** What happens to the broker. Returns the events. A failure is an event, too. */
    public interface Scenario {
        List<String> play(Broker broker) throws Exception;
    }

    /** Returns commands with which the reader can examine the broker, given its folder as the reader can type it. */
    public interface Advice {
        List<String> commands(Broker broker, Path folder);
    }

    /** Plays a scenario, and prints what has happened. Ends the broker when the standard input ends. */
    public static void show(Map<String, String> settings, Scenario scenario, Advice advice) throws Exception {
        var exhibit = new Exhibit(settings);
        BrokerCleanup.stopping(exhibit.broker);
        try {
            exhibit.introduce(scenario.play(exhibit.broker), advice);
        } catch (BrokerFailure e) {
            System.err.println("lab: " + e.getMessage());
            System.exit(1);
        }
        System.in.readAllBytes();
        System.exit(0);
    }

    private void introduce(List<String> events, Advice advice) {
        System.out.println();
        System.out.printf("It %s at %s. This has happened so far:%n", broker.isRunning() ? "runs" : "ran",
            broker.bootstrapServers());
        events.forEach(event -> System.out.println("  - " + event));
        System.out.println();
        System.out.println("Examine it in another terminal:");
        advice.commands(broker, folder).forEach(command -> System.out.println("  " + command));
        System.out.println("  its log: " + folder.resolve(broker.log().getFileName()));
        System.out.println("ready");                            // for the lab command, which does not show it
    }
}
