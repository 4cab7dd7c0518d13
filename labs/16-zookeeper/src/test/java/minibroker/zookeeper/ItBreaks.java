package minibroker.zookeeper;

import static brokerfromscratch.testkit.shell.ZooKeeperCommands.decide;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.naive;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.nodes;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.pause;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.write;

/** {@code lab break 16}: a controller is paused between a decision and its write. */
final class ItBreaks {
    private ItBreaks() {}

    public static void main(String[] arguments) {
        naive();
        decide(1, 1);
        pause(1);
        decide(2, 3);
        write(2);
        write(1);
        nodes();
    }
}
