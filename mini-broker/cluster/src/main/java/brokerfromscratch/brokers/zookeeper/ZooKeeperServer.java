package brokerfromscratch.brokers.zookeeper;

import brokerfromscratch.brokers.machine.BrokerFailure;
import brokerfromscratch.brokers.machine.Ports;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/**
 * A server of Apache ZooKeeper in a separate process. It can be killed and started again with the same data and ports.
 *
 * <pre>
 *   folder/zoo.cfg         its settings
 *   folder/zookeeper.log   its log, from all starts
 *   folder/data            its dataDir
 * </pre>
 */
public final class ZooKeeperServer {
    private static final int START_TIMEOUT_SECONDS = 60;
    private static final int POLL_MS = 100;
    private static final int RESPONSE_TIMEOUT_MS = 2_000;

    private final Path jar;
    private final Path folder;
    private final int port;
    private volatile Process process;

    ZooKeeperServer(Path jar, Path folder, int port) {
        this.jar = jar;
        this.folder = folder;
        this.port = port;
    }

    /** ZooKeeper does not lock its folder, so a second server would damage the data. The port of the last start reveals one. */
    void requireStopped() throws IOException {
        if (Files.exists(config())) {
            var last = new Properties();
            try (var in = Files.newInputStream(config())) {
                last.load(in);
            }
            var lastPort = last.getProperty("clientPort", "").strip();
            if (lastPort.matches("\\d{1,5}") && !Ports.isFree(Integer.parseInt(lastPort))) {
                throw new BrokerFailure(("the ZooKeeper server of %s seems to run already, because port %s is in use. Stop it "
                        + "first. If another program has that port, delete %s").formatted(folder, lastPort, config()));
            }
        }
    }

    /** @param ensemble the lines {@code server.N}; none for a single server */
    void configure(int id, Map<String, String> ensemble) throws IOException {
        var data = Files.createDirectories(folder.resolve("data"));
        Files.writeString(data.resolve("myid"), id + "\n");
        var settings = new Properties();
        settings.putAll(ensemble);
        settings.putAll(Map.of("dataDir", data.toString(), "clientPortAddress", "127.0.0.1", "clientPort", String.valueOf(port),
                "admin.enableServer", "false"));
        settings.putAll(Map.of("tickTime", "500", "initLimit", "40", "syncLimit", "8", "maxSessionTimeout", "60000"));
        // each transaction contains a complete image, so fewer of them are kept on disk
        settings.putAll(Map.of("preAllocSize", "1024", "snapCount", "1000", "autopurge.purgeInterval", "1"));
        try (var out = Files.newOutputStream(config())) {
            settings.store(out, "written by the lab command at each start");
        }
    }

    /** Starts the process only. Call {@link #awaitReady} before using it. */
    public void launch() throws IOException {
        process = Processes.start(Processes.java("-Xmx1g", "-Xms16m", "-jar", jar.toString(), config().toString()), log());
    }

    /** Returns when the server accepts sessions. In an ensemble, a majority must run for that. */
    public void awaitReady() throws InterruptedException {
        var deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_TIMEOUT_SECONDS);
        while (mode().isEmpty()) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) || System.nanoTime() > deadline) {
                throw new BrokerFailure("ZooKeeper did not start. The reason is at the end of " + log());
            }
        }
    }

    /** Returns "standalone", "leader" or "follower"; "" while the server accepts no sessions. */
    public String mode() {
        try (var socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout(RESPONSE_TIMEOUT_MS);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> line.startsWith("Mode: ")).map(line -> line.split(" ")[1]).findFirst().orElse("");
        } catch (IOException e) {
            return "";
        }
    }

    /** Kills the process, and waits for its end. ZooKeeper needs no clean stop, because it forces each transaction to disk. */
    public void kill() {
        Processes.kill(process);
    }

    public Process process() {
        return process;
    }

    public String address() {
        return "127.0.0.1:" + port;
    }

    public Path config() {
        return folder.resolve("zoo.cfg");
    }

    private Path log() {
        return folder.resolve("zookeeper.log");
    }
}
