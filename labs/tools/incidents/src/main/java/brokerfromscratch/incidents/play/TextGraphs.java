package brokerfromscratch.incidents.play;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.monitoring.Past;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/** Prints the alerts, the graphs and the marks of the console as text. All rows have the same axis. */
record TextGraphs(Past past, Terminal terminal) {
    /** From 0 to the highest value of a graph. The second row is for terminals that lack the first. */
    static final String BARS = "_\u2581\u2582\u2583\u2584\u2585\u2586\u2587\u2588";
    static final String PLAIN_BARS = "_.,:-=+*#";
    private static final int MOST_COLUMNS = 50;
    private static final int LATEST_MARKS = 12;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneId.systemDefault());

    void print() {
        past.alerts().forEach(alert -> terminal.say("%s %s%s. %s", alert.name(), alert.isFiring() ? "fires" : "is pending",
            alert.brokers().isEmpty() ? "" : " for " + String.join(", ", alert.brokers()), alert.summary()));
        if (past.alerts().isEmpty()) {
            terminal.say("No alert fires.");
        }
        terminal.say("");
        row("From " + clock(firstMs()) + " to " + clock(lastMs()), "", "now", "highest");
        past.graphs().forEach(this::graph);
        var marks = " ".repeat(columns()).toCharArray();
        past.marks().forEach(mark -> marks[column(mark.timeMs())] = '^');
        row(past.marks().isEmpty() ? "Nothing has changed" : "Changes", new String(marks), "", "");
        var skipped = Math.max(0, past.marks().size() - LATEST_MARKS);
        if (skipped > 0) {
            terminal.say("  (the timeline has %d earlier ones)", skipped);
        }
        past.marks().stream().skip(skipped).forEach(mark -> terminal.say("  " + clock(mark.timeMs()) + " " + mark.text()));
        terminal.say("");
    }

    private void graph(Past.Graph graph) {
        terminal.say(graph.title());
        var top = graph.lines().values().stream().mapToLong(values -> Math.abs(highest(values))).max().orElse(0);
        graph.lines().forEach((name, values) -> {
            var now = values.get(values.size() - 1);
            row("  " + name, bars(values, top), now == null ? "-" : "%,d".formatted(now), "%,d".formatted(highest(values)));
        });
    }

    /**
     * A column shows the highest value of its time, and is blank if that time has only gaps. A value lasts until the next. A
     * negative lag is drawn upwards, so that it doesn't look like 0 or a gap.
     */
    String bars(List<Long> values, long top) {
        var heights = new int[columns()];
        Arrays.fill(heights, -1);
        for (int i = 0; i < values.size(); i++) {
            var first = column(past.timesMs().get(i));
            var end = Math.max(first + 1, i + 1 < values.size() ? column(past.timesMs().get(i + 1)) : 0);
            for (int column = first; column < end && values.get(i) != null; column++) {
                var height = (int) Math.ceil(Math.abs(values.get(i)) * 8.0 / Math.max(1, top));
                heights[column] = Math.max(heights[column], height);
            }
        }
        var bars = new StringBuilder();
        Arrays.stream(heights).forEach(height -> bars.append(height < 0 ? ' ' : BARS.charAt(height)));
        return bars.toString();
    }

    private void row(String name, String bars, String now, String highest) {
        terminal.say(("%-26s %-" + columns() + "s %8s %8s").formatted(name, bars, now, highest).stripTrailing());
    }

    private int columns() {
        return Math.min(MOST_COLUMNS, past.timesMs().size());
    }

    private int column(long timeMs) {
        return (int) Math.max(0, Math.min(columns() - 1, (timeMs - firstMs()) * columns() / Math.max(1, lastMs() - firstMs())));
    }

    private long firstMs() {
        return past.timesMs().get(0);
    }

    private long lastMs() {
        return past.timesMs().get(past.timesMs().size() - 1);
    }

    /** Returns the value that is farthest from 0. */
    private static long highest(List<Long> values) {
        return values.stream().filter(Objects::nonNull).max(Comparator.comparingLong(Math::abs)).orElse(0L);
    }

    private static String clock(long timeMs) {
        return CLOCK.format(Instant.ofEpochMilli(timeMs));
    }

    /** Returns a line with bars that this terminal can show. */
    static String suitedTo(Terminal terminal, String line) {
        var suited = line;
        for (int i = 0; i < BARS.length() && !terminal.encoding().newEncoder().canEncode(BARS); i++) {
            suited = suited.replace(BARS.charAt(i), PLAIN_BARS.charAt(i));
        }
        return suited;
    }
}
