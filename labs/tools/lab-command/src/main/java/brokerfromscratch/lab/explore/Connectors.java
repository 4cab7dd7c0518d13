package brokerfromscratch.lab.explore;

import brokerfromscratch.brokers.connect.ConnectWorker;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Terminal;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The connectors of a worker, as its REST interface shows them. */
final class Connectors {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int FIRST_ERROR = 300;
    private static final int REBALANCING = 409;
    private static final int MAX_ATTEMPTS = 60;

    private final ConnectWorker worker;
    private final Terminal terminal;
    private Map<String, String> reported = Map.of();            // the state of each connector and task

    Connectors(ConnectWorker worker, Terminal terminal) {
        this.worker = worker;
        this.terminal = terminal;
    }

    /** Returns the settings of a connector. */
    static Map<String, String> read(Path file) throws IOException {
        var settings = PropertiesFile.read(file);
        for (var needed : List.of("name", "connector.class")) {
            if (settings.getOrDefault(needed, "").isEmpty()) {
                throw new LabException("%s doesn't describe a connector: it has no line %s=...".formatted(file, needed));
            }
        }
        return settings;
    }

    /** Creates a connector, or replaces its settings. */
    void submit(Map<String, String> settings) throws IOException, InterruptedException {
        var name = settings.get("name");
        var path = "/connectors/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        var response = requestBetweenRebalances("PUT", path + "/config", JSON.writeValueAsString(settings));
        if (response.statusCode() >= FIRST_ERROR) {
            var reason = JSON.readTree(response.body()).path("message").asText(response.body());
            throw new LabException("the worker rejected the connector %s: %s"
                .formatted(name, reason.replaceFirst("(?s), available connectors are.*|\\RYou can also find.*", "")));
        }
    }

    private HttpResponse<String> requestBetweenRebalances(String method, String path, String json)
            throws IOException, InterruptedException {
        var response = worker.request(method, path, json);
        for (int attempt = 1; response.statusCode() == REBALANCING && attempt < MAX_ATTEMPTS; attempt++) {
            TimeUnit.SECONDS.sleep(1);
            response = worker.request(method, path, json);
        }
        return response;
    }

    /** Prints a line for each connector and task whose state has changed since the last call. */
    void reportChanges() throws InterruptedException {
        JsonNode all;
        try {
            all = JSON.readTree(worker.request("GET", "/connectors?expand=status", "").body());
        } catch (IOException workerIsEnding) {
            return;
        }
        var states = new HashMap<String, String>();
        for (var status : all.findValues("status")) {
            var name = status.path("name").asText();
            report("connector", name, status.path("connector"), states);
            status.path("tasks").forEach(task -> report("task", name + "-" + task.path("id"), task, states));
        }
        reported = states;
    }

    /** The last exception in a stack trace is the deepest cause. */
    private void report(String kind, String name, JsonNode status, Map<String, String> states) {
        var state = status.path("state").asText() + status.path("trace").asText().lines()
            .filter(line -> !line.startsWith("\t") && line.contains("Exception"))
            .reduce((outer, inner) -> inner).map(cause -> ": " + cause.replace("Caused by: ", "")).orElse("");
        states.put(kind + name, state);
        if (!state.equals(reported.get(kind + name))) {
            terminal.tell(kind, "%s is %s", name, state);
        }
    }
}
