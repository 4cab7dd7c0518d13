package brokerfromscratch.console;

import brokerfromscratch.monitoring.Alerts;
import brokerfromscratch.monitoring.Past;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Fetches the graphs and alerts, and adds their marks to the events. One thread calls {@link #look}; any may read. */
final class GraphWatch {
    private static final ObjectMapper JSON = new ObjectMapper();

    interface Source {
        Past fetch() throws IOException;
    }

    private final Source source;
    private final Events events;
    private final long startMs = System.currentTimeMillis();
    private List<Past.Mark> added = List.of();
    private volatile Past latest = Past.NONE;

    GraphWatch(Source source, Events events) {
        this.source = source;
        this.events = events;
    }

    /** Reads the file of an incident, which has been measuring since before the console started. */
    static Source of(Path file) {
        return () -> JSON.readValue(Files.readAllBytes(file), Past.class);
    }

    Past latest() {
        return latest;
    }

    void look() {
        var before = firing();
        try {
            latest = source.fetch();
            addMarks();
        } catch (IOException e) {
            latest = Past.NONE;                                      // the next incident is starting
        }
        var now = firing();
        before.stream().filter(name -> !now.contains(name)).forEach(name -> events.add("The alert " + name + " is over."));
    }

    /** Leaves out the new leaders since the start, because {@link ClusterWatch} has reported them already. */
    private void addMarks() {
        latest.marks().stream().filter(mark -> !added.contains(mark))
            .filter(mark -> mark.timeMs() < startMs || !Changes.isAboutLeader(mark.text()))
            .forEach(mark -> events.mark(System.currentTimeMillis() - mark.timeMs(), mark.text()));
        added = latest.marks();
    }

    private List<String> firing() {
        return latest.alerts().stream().filter(Alerts.Alert::isFiring).map(Alerts.Alert::name).toList();
    }
}
