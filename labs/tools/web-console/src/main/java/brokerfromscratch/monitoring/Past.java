package brokerfromscratch.monitoring;

import java.util.List;
import java.util.Map;

/**
 * What a {@link Recorder} has measured so far.
 *
 * @param timesMs when it has measured, by the wall clock
 * @param marks   in the order of their times
 * @param alerts  those of the last measurement
 */
public record Past(List<Long> timesMs, List<Graph> graphs, List<Mark> marks, List<Alerts.Alert> alerts) {
    public static final Past NONE = new Past(List.of(), List.of(), List.of(), List.of());

    /** @param lines by their names; each has a value for each time, which is null if the cluster gave no answer */
    public record Graph(String title, Map<String, List<Long>> lines) {}

    /** Something that has changed. */
    public record Mark(long timeMs, String text) {}
}
