package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.zookeeper.ControllersByHand;
import java.util.stream.IntStream;

/** Commands for JShell to pause controllers on a real ZooKeeper. {@code lab jshell 16} imports them. */
public final class ZooKeeperCommands {
    private static final String HELP = """
            naive()   mine()                        starts three brokers that write directly, or with the class ControllerFence
            decide(1, 3)   write(1)                 controller 1 chooses broker 3 as the leader; it writes that to ZooKeeper
            pause(1)   wake(1)                      broker 1 stands still until its session expires; it continues
            nodes()                                 shows what is in ZooKeeper
            """;

    private static ControllersByHand brokers;

    private ZooKeeperCommands() {}

    /** Prints what can be typed: these commands, and those for a cluster. */
    public static void help() {
        System.out.print(HELP);
        ShellCommands.help();
    }

    /** Importing {@code help} by name hides both forms of {@link ShellCommands}. */
    public static void help(String subjectOrCommand) {
        ShellCommands.help(subjectOrCommand);
    }

    public static void naive() {
        start(false);
    }

    public static void mine() {
        start(true);
    }

    private static void start(boolean isFenced) {
        System.setProperty("org.slf4j.simpleLogger.log.minibroker.zookeeper", "off");       // the commands say what happens
        System.setProperty("org.slf4j.simpleLogger.log.minibroker.runtime", "off");
        if (brokers != null) {
            brokers.close();
            brokers = null;
        }
        brokers = new ControllersByHand(isFenced);
    }

    public static void decide(int broker, int leader) {
        with(broker, leader).decide(broker, leader);
    }

    public static void write(int broker) {
        with(broker).write(broker);
    }

    public static void pause(int broker) {
        with(broker).pause(broker);
    }

    public static void wake(int broker) {
        with(broker).wake(broker);
    }

    public static void nodes() {
        with().show();
    }

    private static ControllersByHand with(int... ids) {
        if (brokers == null) {
            throw Slips.shorten(new IllegalStateException("there are no brokers yet. Start them: naive() or mine()"));
        }
        if (IntStream.of(ids).anyMatch(id -> id < 1 || id > 3)) {
            throw Slips.shorten(new IllegalArgumentException("the brokers are 1, 2 and 3"));
        }
        return brokers;
    }
}
