package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.faults.LinkedCluster;
import minibroker.testing.NextRequests;
import minibroker.testing.TestCluster;

/** The commands of JShell that make the session's cluster fail. A test has the same ones in {@link TestCluster}. */
public final class FaultCommands {
    private FaultCommands() {}

    public static int leader(String topic, int partition) {
        return Command.call(() -> Wait.during("a leader of " + topic + "-" + partition, () -> linked().leader(topic, partition)));
    }

    public static void moveLeader(String topic, int partition, int brokerId) {
        Command.run(() -> {
            Wait.running("broker " + brokerId + " to be in sync, and lead",
                () -> linked().moveLeader(topic, partition, brokerId));
            System.out.printf("broker %d leads %s-%d%n", brokerId, topic, partition);
        });
    }

    public static int coordinator(String group) {
        return Command.call(() -> Wait.during("a coordinator of " + group, () -> linked().coordinator(group)));
    }

    public static void awaitNoLag(String group) {
        Command.run(() -> {
            Wait.running(group + " to commit all records", () -> linked().awaitNoLag(group));
            System.out.printf("%s has no lag%n", group);
        });
    }

    public static void stop(int brokerId) {
        Command.runToEnd(() -> {
            linked().stop(brokerId);
            System.out.printf("broker %d has stopped%n", brokerId);
        });
    }

    public static void pause(int brokerId) {
        Command.runToEnd(() -> {
            linked().pause(brokerId);
            System.out.printf("broker %d is paused%n", brokerId);
        });
    }

    public static void resume(int brokerId) {
        Command.runToEnd(() -> {
            linked().resume(brokerId);
            System.out.printf("broker %d is not paused%n", brokerId);
        });
    }

    public static void cut(int oneBrokerId, int otherBrokerId) {
        Command.runToEnd(() -> {
            linked().cut(oneBrokerId, otherBrokerId);
            System.out.printf("nothing passes between brokers %d and %d%n", oneBrokerId, otherBrokerId);
        });
    }

    /** Cuts a broker off from both others, and waits until they lead its partitions. Clients still reach it. */
    public static void isolate(int brokerId) {
        Command.run(() -> {
            ShellCommands.requireBroker(brokerId);
            if (linked().brokerIds().size() == 1) {
                throw new IllegalStateException("there is no other broker. Start three: cluster(3)");
            }
            linked().brokerIds().stream().filter(other -> other != brokerId).forEach(other -> linked().cut(brokerId, other));
            Screen.say("broker %d is cut off from the other brokers, but not from clients", brokerId);
            ShellCommands.background().producer.forget();
            ClusterView.topics().forEach(ClusterView::awaitElections);
        });
    }

    public static void heal() {
        Command.runToEnd(() -> {
            linked().heal();
            System.out.println("no link is cut");
        });
    }

    public static NextRequests next(String kind) {
        return next(1, kind);
    }

    public static NextRequests next(int count, String kind) {
        return new ShellRequests(Command.call(() -> linked().next(count, kind)));
    }

    public static void repair() {
        Command.runToEnd(() -> {
            Wait.running("all brokers to serve", linked()::repair);
            System.out.println("all brokers serve, and no rule is left");
        });
    }

    /** Returns the session's cluster, if {@code cluster(n)} has started it. */
    static LinkedCluster linked() {
        if (ShellCommands.cluster() instanceof LinkedCluster linked) {
            return linked;
        }
        throw new IllegalStateException("this command is not for a site. Start a cluster for it: cluster(1) or cluster(3)");
    }
}
