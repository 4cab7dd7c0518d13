package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.faults.LinkedCluster;
import minibroker.testing.NextRequests;
import minibroker.testing.TestCluster;
import org.apache.kafka.common.protocol.ApiKeys;

/** The commands of JShell that make the session's cluster fail. A test has the same ones in {@link TestCluster}. */
public final class FaultCommands {
    private FaultCommands() {}

    /** Returns the broker that leads a partition. If that one is down, paused or cut off, this waits for the next. */
    public static int leader(String topic, int partition) {
        return Command.call(Needs.TOPICS, () -> {
            ClusterView.rejectMetadataLog(topic);
            return Wait.during("a leader of " + topic + "-" + partition, () -> linked().leader(topic, partition));
        });
    }

    /** Lets this broker lead a partition, and returns when it does. If it has no replica, it takes the place of another. */
    public static void moveLeader(String topic, int partition, int brokerId) {
        Command.run(Needs.MOVE_LEADER, () -> {
            ClusterView.rejectMetadataLog(topic);
            Wait.running("broker " + brokerId + " to be in sync, and lead",
                () -> linked().moveLeader(topic, partition, brokerId));
            System.out.printf("broker %d leads %s-%d%n", brokerId, topic, partition);
        });
    }

    /** Returns the broker that coordinates a group. If that one is down, paused or cut off, this waits for the next. */
    public static int coordinator(String group) {
        return Command.call(Needs.COORDINATOR, () -> Wait.during("a coordinator of " + group, () -> linked().coordinator(group)));
    }

    /** Waits until a group has committed all records. After 30 seconds, it throws an error with each partition's lag. */
    public static void awaitNoLag(String group) {
        Command.run(Needs.AWAIT_NO_LAG, () -> {
            Wait.running(group + " to commit all records", () -> linked().awaitNoLag(group));
            System.out.printf("%s has no lag%n", group);
        });
    }

    /** Stops a broker cleanly, so that it first lets others lead its partitions. */
    public static void stop(int brokerId) {
        Command.runToEnd(() -> {
            linked().stop(brokerId);
            System.out.printf("broker %d has stopped%s%n", brokerId,
                OwnBroker.isInUse() ? "; the small broker has no clean stop, so it was killed" : "");
            Quorum.remarkOnLossOf(brokerId);
        });
    }

    /** Halts a broker as SIGSTOP does, until {@link #resume}. Its connections stay open, but it answers nothing. */
    public static void pause(int brokerId) {
        Command.runToEnd(() -> {
            linked().pause(brokerId);
            if (OwnBroker.isInUse()) {
                ShellCommands.background().producer.forget();       // it would wait for this node until its delivery times out
            }
            System.out.printf("broker %d is paused%n", brokerId);
            Quorum.remarkOnLossOf(brokerId);
        });
    }

    /** Lets a paused broker continue. */
    public static void resume(int brokerId) {
        Command.runToEnd(() -> {
            ShellCommands.requireBroker(brokerId);
            var fault = linked().faultOf(brokerId).orElse("");
            linked().resume(brokerId);
            Screen.say(switch (fault) {
                case "paused" -> "broker %d runs again";
                case "down" -> "broker %1$d is down, not paused; restart(%1$d) starts it";
                default -> "broker %d wasn't paused, so nothing changes";
            }, brokerId);
        });
    }

    /** Lets nothing pass between two brokers until {@link #heal}. Clients still reach both. */
    public static void cut(int oneBrokerId, int otherBrokerId) {
        Command.runToEnd(() -> {
            Needs.CUT.check();
            linked().cut(oneBrokerId, otherBrokerId);
            System.out.printf("nothing passes between brokers %d and %d%n", oneBrokerId, otherBrokerId);
        });
    }

    /** Cuts a broker off from both others, and waits until they lead its partitions. Clients still reach it. */
    public static void isolate(int brokerId) {
        Command.run(Needs.CUT, () -> {
            ShellCommands.requireBroker(brokerId);
            if (linked().brokerIds().size() == 1) {
                throw new Refusal("there is no other broker. Start three: cluster(3)");
            }
            linked().brokerIds().stream().filter(other -> other != brokerId).forEach(other -> linked().cut(brokerId, other));
            Screen.say("broker %d is cut off from the other brokers, but not from clients", brokerId);
            ShellCommands.background().producer.forget();
            ClusterView.topics().forEach(ClusterView::awaitElections);
        });
    }

    /** Restores the links that {@link #cut} or {@link #isolate} has cut. */
    public static void heal() {
        Command.runToEnd(() -> {
            linked().heal();
            System.out.println("no link is cut");
        });
    }

    /** Chooses the next request of a kind for a fault, as in {@code next("Produce").loseResponse()}. */
    public static NextRequests next(String kind) {
        return next(1, kind);
    }

    /** Chooses the next {@code count} requests for a fault. Their kind is a name from Kafka's protocol, such as Fetch. */
    public static NextRequests next(int count, String kind) {
        if (ApiKeys.PRODUCE.name.equalsIgnoreCase(kind)) {
            LaterFeature.RETRIES.remarkIfMissing();
        }
        return new ShellRequests(Command.call(() -> linked().next(count, kind)));
    }

    /** Ends all faults, starts the brokers that are down, and waits until large brokers are in sync. The records stay. */
    public static void repair() {
        Command.runToEnd(() -> {
            if (linked().faultOf(1).filter("down"::equals).isPresent()) {
                LaterFeature.DISK.remarkIfMissing();
            }
            Wait.running("all brokers to serve", linked()::repair);
            if (!OwnBroker.isInUse()) {
                ClusterView.awaitAllInSync();
            }
            System.out.println("all brokers are running, and all faults are cleared");
        });
    }

    /** Returns the session's cluster, if {@code cluster(n)} has started it. */
    static LinkedCluster linked() {
        if (ShellCommands.cluster() instanceof LinkedCluster linked) {
            return linked;
        }
        throw new Refusal("this command is not for a site. Start a cluster for it: cluster(1) or cluster(3)");
    }
}
