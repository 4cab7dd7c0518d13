package brokerfromscratch.monitoring;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Keeps a limited number of measurements and marks. The first ones stay, because they show the cluster before a fault, and so do
 * the latest. Those in between are thinned out. Any thread may call it.
 */
final class History {
    static final int MOST = 600;
    static final int KEPT_AT_EACH_END = 150;

    /** @param values by the title of the graph, and then by the name of the line */
    private record Moment(long timeMs, Map<String, Map<String, Long>> values) {}

    private final List<String> titles;
    private final List<Moment> moments = new ArrayList<>();
    private final List<Past.Mark> marks = new ArrayList<>();

    History(List<String> titles) {
        this.titles = titles;
    }

    synchronized void add(long timeMs, Map<String, Map<String, Long>> values) {
        moments.add(new Moment(timeMs, values));
        if (moments.size() > MOST) {
            int leastMissed = IntStream.range(KEPT_AT_EACH_END, moments.size() - KEPT_AT_EACH_END).boxed()
                .min(Comparator.comparingLong(i -> moments.get(i + 1).timeMs() - moments.get(i - 1).timeMs())).orElseThrow();
            moments.remove(leastMissed);
        }
    }

    synchronized void mark(String text) {
        marks.add(new Past.Mark(System.currentTimeMillis(), text));
        if (marks.size() > MOST) {
            marks.remove(KEPT_AT_EACH_END);
        }
    }

    synchronized Past with(List<Alerts.Alert> alerts) {
        return new Past(moments.stream().map(Moment::timeMs).toList(), titles.stream().map(this::graph).toList(),
            List.copyOf(marks), alerts);
    }

    private Past.Graph graph(String title) {
        var values = moments.stream().map(moment -> moment.values().get(title)).toList();
        var lines = new TreeMap<String, List<Long>>();
        values.stream().flatMap(each -> each.keySet().stream()).distinct()
            .forEach(line -> lines.put(line, values.stream().map(each -> each.get(line)).toList()));
        return new Past.Graph(title, lines);
    }
}
