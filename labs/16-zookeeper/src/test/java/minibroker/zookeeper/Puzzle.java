package minibroker.zookeeper;

import static brokerfromscratch.testkit.shell.ZooKeeperCommands.decide;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.mine;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.nodes;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.pause;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.wake;
import static brokerfromscratch.testkit.shell.ZooKeeperCommands.write;

/** {@code lab diagnose 16}: shows three brokers with a bug, of which two are paused, one after the other. */
final class Puzzle {
    private Puzzle() {}

    public static void main(String[] arguments) {
        mine();
        decide(1, 2);
        pause(1);
        nodes();
        write(1);
        decide(1, 3);
        pause(2);
        wake(2);
        nodes();
    }
}
