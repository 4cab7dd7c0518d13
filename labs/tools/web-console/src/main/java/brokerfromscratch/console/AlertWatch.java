package brokerfromscratch.console;

import brokerfromscratch.brokers.Alerts;
import brokerfromscratch.brokers.Samples;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Reads the metrics of the brokers, and finds the alerts that fire. One thread calls {@link #look}; any may read. */
final class AlertWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Alerts rules;
    private final Map<String, URI> exporters;
    private final Events events;
    private volatile List<Alerts.Alert> latest = List.of();

    /** @param exporters by the name of their broker */
    AlertWatch(Alerts rules, Map<String, URI> exporters, Events events) {
        this.rules = rules;
        this.exporters = exporters;
        this.events = events;
    }

    List<Alerts.Alert> latest() {
        return latest;
    }

    void look() {
        var samples = exporters.keySet().stream().collect(Collectors.toMap(broker -> broker, this::read));
        var before = firing();
        latest = rules.evaluate(samples, Events.nowMs());
        var now = firing();
        now.stream().filter(name -> !before.contains(name)).forEach(name -> events.add("The alert " + name + " fires."));
        before.stream().filter(name -> !now.contains(name)).forEach(name -> events.add("The alert " + name + " is over."));
    }

    private List<String> firing() {
        return latest.stream().filter(Alerts.Alert::isFiring).map(Alerts.Alert::name).toList();
    }

    private Samples read(String broker) {
        try {
            return Samples.read(exporters.get(broker), TIMEOUT);
        } catch (IOException e) {
            return Samples.NONE;                                     // the alert BrokerDown reports it
        }
    }
}
