package brokerfromscratch.brokers.connect;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;

/**
 * A worker of Kafka Connect in distributed mode, in a separate process. It keeps connectors, offsets and states in the topics
 * {@code connect-configs}, {@code connect-offsets} and {@code connect-status}, so its folder has only its settings and its log.
 */
public final class ConnectWorker implements AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(100);        // the worker gives up after 90
    private static final int OK = 200;
    private static final String STRINGS = "org.apache.kafka.connect.storage.StringConverter";

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path settingsFile;
    private final String url;
    private final ConnectProcess process;

    /** @param more settings of the worker that are added, or replace ours */
    public ConnectWorker(Path folder, String bootstrapServers, int restPort, Map<String, String> more) throws IOException {
        settingsFile = Files.createDirectories(folder).resolve("worker.properties");
        url = "http://127.0.0.1:" + restPort;
        process = new ConnectProcess("the worker", folder.resolve("worker.log"),
            "org.apache.kafka.connect.cli.ConnectDistributed", settingsFile.toString());
        var settings = defaults();
        if (!more.containsKey("plugin.path")) {
            // Kafka's own connectors have service manifests, which saves scanning all jars. Older connectors have none.
            settings.put("plugin.discovery", "service_load");
        }
        settings.putAll(more);
        settings.putAll(Map.of("bootstrap.servers", bootstrapServers, "listeners", url));
        try (var out = Files.newOutputStream(settingsFile)) {
            settings.store(out, "written by the lab command at each start");
        }
    }

    private static Properties defaults() {
        var settings = new Properties();
        settings.putAll(Map.of("group.id", "connect", "key.converter", STRINGS, "value.converter", STRINGS,
            "offset.flush.interval.ms", "10000",
            "scheduled.rebalance.max.delay.ms", "0"));            // or the tasks of a killed worker wait for five minutes
        Map.of("config", "connect-configs", "offset", "connect-offsets", "status", "connect-status").forEach((kind, topic) -> {
            settings.put(kind + ".storage.topic", topic);
            settings.put(kind + ".storage.replication.factor", "-1");       // the default of the brokers
        });
        settings.putAll(Map.of("offset.storage.partitions", "1", "status.storage.partitions", "1"));
        return settings;
    }

    /** Starts the worker, and returns when it has joined its group. Kafka Connect is downloaded at its first use. */
    public void start() throws IOException, InterruptedException {
        process.launch(ConnectJars.require());
        process.awaitReady(this::isHealthy);
    }

    private boolean isHealthy() {
        try {
            return request("GET", "/health", "").statusCode() == OK;
        } catch (IOException notListening) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Sends a request to the worker's REST interface. {@code json} may be empty. */
    public HttpResponse<String> request(String method, String path, String json) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(URI.create(url + path)).timeout(REQUEST_TIMEOUT)
            .header("Content-Type", "application/json").method(method, HttpRequest.BodyPublishers.ofString(json));
        return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    public String url() {
        return url;
    }

    public Path settingsFile() {
        return settingsFile;
    }

    public ConnectProcess process() {
        return process;
    }

    /** Stops the worker cleanly if it can, so that it stores its offsets. It cannot be started again. */
    @Override
    public void close() {
        process.stop();
        process.close();
    }
}
