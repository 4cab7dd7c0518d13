package brokerfromscratch.zookeeper;

import java.io.IOException;
import org.apache.zookeeper.ZooKeeperMain;

/** ZooKeeper's own shell, with one sentence in place of a stack trace if there is no server. */
public final class Shell {
    private Shell() {}

    /** The first two arguments are {@code -server} and its value. */
    public static void main(String[] arguments) throws InterruptedException {
        try {
            ZooKeeperMain.main(arguments);
        } catch (IOException | IllegalArgumentException e) {
            System.err.printf("lab: no session with ZooKeeper at %s. Does a majority of its servers run? "
                    + "--server chooses another address%n", arguments[1]);
            System.exit(1);
        }
    }
}
