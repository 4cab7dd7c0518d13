package brokerfromscratch.zookeeper;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.Comparator;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;

/**
 * A ZooKeeper server for checks and for JShell. It prints its address. When its input ends, because the process that has started
 * it is gone, it deletes its data and ends.
 */
public final class TemporaryServer {
    private static final int TICK_MS = 100;
    private static final int ANY_NUMBER_OF_CLIENTS = 0;

    private TemporaryServer() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.setProperty("zookeeper.forceSync", "no");
        System.setProperty("zookeeper.preAllocSize", "64");             // KiB; the default is 64 MiB
        var data = Files.createTempDirectory("zookeeper-");
        var server = new ZooKeeperServer(data.toFile(), data.toFile(), TICK_MS);
        server.setMaxSessionTimeout(Integer.MAX_VALUE);
        var listener = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), ANY_NUMBER_OF_CLIENTS);
        listener.startup(server);
        System.out.println("127.0.0.1:" + listener.getLocalPort());

        System.in.transferTo(OutputStream.nullOutputStream());
        listener.shutdown();
        server.getTxnLogFactory().close();
        try (var files = Files.walk(data)) {
            files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
        } finally {
            System.exit(0);
        }
    }
}
