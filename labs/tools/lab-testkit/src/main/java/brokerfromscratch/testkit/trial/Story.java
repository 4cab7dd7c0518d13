package brokerfromscratch.testkit.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** What has happened in a trial, in a few lines. The events of a short loop are told twice at most. Thread-safe. */
final class Story {
    private static final int LINES_AT_EACH_END = 7;
    private static final int LONGEST_LOOP = 3;

    private record Line(String text, AtomicInteger times) {}

    private final List<Line> lines = new ArrayList<>();
    private int events;

    /** @param who a short word for the first column */
    synchronized void tell(String who, String what) {
        var text = line(who, what);
        var recent = lines.reversed().stream().limit(2 * LONGEST_LOOP).filter(line -> line.text().equals(text)).toList();
        recent.stream().findFirst().filter(last -> recent.size() > 1 || last == lines.getLast())
            .ifPresentOrElse(line -> line.times().incrementAndGet(), () -> lines.add(new Line(text, new AtomicInteger(1))));
        events++;
    }

    /** Counts a sign of progress that isn't worth a line. */
    synchronized void note() {
        events++;
    }

    synchronized int events() {
        return events;
    }

    static String line(String who, String what) {
        return "  %-8s %s".formatted(who, what);
    }

    synchronized List<String> lines() {
        var all = lines.stream().map(line -> line.text() + (line.times().get() == 1 ? "" : " (" + line.times() + " times)"))
            .toList();
        return all.size() <= 2 * LINES_AT_EACH_END + 1 ? all : Stream.of(all.subList(0, LINES_AT_EACH_END), List.of("  ..."),
            all.subList(all.size() - LINES_AT_EACH_END, all.size())).flatMap(List::stream).toList();
    }
}
