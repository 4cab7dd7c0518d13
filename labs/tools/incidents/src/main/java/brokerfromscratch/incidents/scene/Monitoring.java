package brokerfromscratch.incidents.scene;

import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.explore.IncidentFolder;
import brokerfromscratch.monitoring.Alerts;
import brokerfromscratch.monitoring.Past;
import brokerfromscratch.monitoring.Recorder;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;

/** Records the past of a scene, marks the stops and starts of its services, and keeps all that in a file for the console. */
final class Monitoring implements AutoCloseable {
    private static final long LOOK_AT_SERVICES_MS = 100;
    private static final Duration METRICS_TIMEOUT = Duration.ofSeconds(20);      // if we give up, the broker logs a stack trace

    private interface Step {
        void run() throws IOException;
    }

    /** @param settings those of its last start */
    private record State(boolean isRunning, int starts, Map<String, String> settings) {}

    private final Scene scene;
    private final Admin admin;
    private final Recorder recorder;
    private final ObjectMapper json = new ObjectMapper();
    private final Map<Service, State> states = new HashMap<>();
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);

    Monitoring(Scene scene, Alerts rules) {
        this.scene = scene;
        var settings = new HashMap<>(scene.clientSettings());
        settings.putAll(Map.of("request.timeout.ms", Recorder.INTERVAL_MS, "default.api.timeout.ms", Recorder.INTERVAL_MS,
            "metadata.max.age.ms", Recorder.INTERVAL_MS, "client.id", "monitoring"));
        admin = Admin.create(settings);
        recorder = new Recorder(admin, scene.brokers().stream().collect(Collectors.toMap(
            broker -> scene.brokers().indexOf(broker) + 1, broker -> scene.exporter().address(broker.settings().path()))),
            METRICS_TIMEOUT, rules);
        repeat(this::measure, Recorder.INTERVAL_MS);
        repeat(this::markServices, LOOK_AT_SERVICES_MS);
    }

    Past past() {
        return recorder.past();
    }

    private void repeat(Step step, long pauseMs) {
        threads.scheduleWithFixedDelay(() -> {
            try {
                step.run();
            } catch (IOException | RuntimeException e) {            // for example, Windows cannot replace a file while it is read
                e.printStackTrace();
            }
        }, 0, pauseMs, TimeUnit.MILLISECONDS);
    }

    private void measure() throws IOException {
        recorder.look();
        RecordFile.replace(new IncidentFolder(scene.folder()).pastFile(), json.writeValueAsBytes(past()));
    }

    private void markServices() throws IOException {
        for (var service : scene.services()) {
            var before = states.get(service);
            var starts = service.starts();
            var isRunning = service.isRunning();
            if (before == null) {
                states.put(service, new State(isRunning, starts, service.settings().read()));
            } else if (isRunning && (!before.isRunning() || starts != before.starts())) {
                var settings = service.settings().read();
                var changes = Recorder.difference(before.settings(), settings);
                recorder.mark(service.name() + (before.isRunning() ? " restarts" : " starts")
                    + (changes.isEmpty() ? "." : " with " + changes + "."));
                states.put(service, new State(true, starts, settings));
            } else if (!isRunning && before.isRunning()) {
                recorder.mark(service.name() + " stops.");
                states.put(service, new State(false, starts, before.settings()));
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        threads.shutdownNow();
        admin.close(Duration.ZERO);
        threads.awaitTermination(10, TimeUnit.SECONDS);          // the next scene empties the folder
    }
}
