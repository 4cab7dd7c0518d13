package brokerfromscratch.testkit.shell;

import java.io.IOException;

/** The commands of JShell for the small broker of labs 31 to 38. Those about the election work on the large one, too. */
public final class OwnBrokerCommands {
    /** The leader and the term that one node reports. The leader is -1 if the node names none. */
    public record QuorumRow(int broker, int leader, int term) {}

    private OwnBrokerCommands() {}

    /** Prints what the nodes have printed since the last call, up to the last 200 lines. */
    public static void output() {
        Command.runToEnd(() -> {
            Needs.OUTPUT.check();
            var lines = OwnBroker.watcher().take();
            lines.forEach(line -> Screen.say("%s", line));
            if (lines.isEmpty()) {
                Screen.say("no broker has printed anything new");
            }
        });
    }

    /** Prints each entry of the journals, the nodes that have it, and whether the leader reports it as committed. */
    public static void journal() {
        Command.run(Needs.JOURNAL, Journals::print);
    }

    /** Returns what each running node knows about the election, without waiting for it. */
    public static Rows<QuorumRow> quorum() throws IOException {
        return Command.call(Needs.QUORUM, Quorum::table);
    }

    /** Returns the node that leads the quorum. If that one is down, paused or cut off, this waits for the next. */
    public static int leader() {
        return Command.call(() -> {
            if (!OwnBroker.isInUse()) {
                Screen.sayOnce("leader() is the controller; each partition has its own leader(topic, partition)");
            }
            var leader = Quorum.awaitLeader();
            OwnBroker.early().letFollowersCatchUp(leader);
            return leader;
        });
    }
}
