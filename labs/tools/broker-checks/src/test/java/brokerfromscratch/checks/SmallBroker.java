package brokerfromscratch.checks;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.NodeSettings;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A broker process with little memory, whose words and exit code a check looks at. Killed on close. For one thread. */
final class SmallBroker implements AutoCloseable {
    private final Broker broker;

    private SmallBroker(Broker broker) {
        this.broker = broker;
    }

    /** Starts a broker with 64 MB of heap; {@code settings} are lines of server.properties, {@code name=value}. */
    static SmallBroker start(Path folder, Path data, String... settings) throws IOException {
        return start(64, folder, data, settings);
    }

    static SmallBroker start(int heapMb, Path folder, Path data, String... settings) throws IOException {
        var more = Stream.of(settings).map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
        var jar = Path.of(System.getProperty("mini-broker.jar")).toAbsolutePath().normalize().toString();
        var broker = new Broker(Files.createTempDirectory(folder, "broker"),
                file -> Processes.java("-Xmx" + heapMb + "m", "-jar", jar, file.toString()));
        broker.keepProperties();
        NodeSettings.alone(0).data(data).with(more).write(broker.properties());
        broker.launch();
        return new SmallBroker(broker);
    }

    /** Waits until it serves. */
    int port() throws Exception {
        broker.awaitReady();
        return broker.port();
    }

    String address() throws Exception {
        return "127.0.0.1:" + port();
    }

    boolean isAlive() {
        return broker.isRunning();
    }

    int exitCode() {
        return broker.ended().completeOnTimeout(-1, 30, TimeUnit.SECONDS).join();
    }

    String words() throws IOException {
        return String.join("\n", broker.lastWords(Integer.MAX_VALUE));
    }

    long linesWith(String text) throws IOException {
        return words().lines().filter(line -> line.contains(text)).count();
    }

    /** The most physical memory that it ever had, in MiB; 0 where the system does not tell. */
    long mostResidentMiB() throws IOException {
        var status = Path.of("/proc", String.valueOf(broker.pid()), "status");
        if (!Files.exists(status)) {
            return 0;
        }
        return Files.readAllLines(status).stream().filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024).findFirst().orElse(0);
    }

    void kill() throws InterruptedException {
        broker.kill();
    }

    @Override
    public void close() throws InterruptedException {
        kill();
    }
}
