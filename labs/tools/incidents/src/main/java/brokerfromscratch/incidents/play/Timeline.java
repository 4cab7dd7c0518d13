package brokerfromscratch.incidents.play;

import brokerfromscratch.incidents.scene.Service;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines of several logs, in the order of their times. */
final class Timeline {
    /** The time, then perhaps a thread, the level, and a logger whose package is left out. */
    private static final Pattern LINE = Pattern.compile("((?:[\\d-]{10}T)?\\d\\d:[\\d:.]{9}(?:Z|[+-]\\d\\d:\\d\\d)?) "
        + "(?:\\[.*?] )??(TRACE|DEBUG|INFO|WARN|ERROR) (?:\\w+\\.)*(.*)");
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());
    private static final Duration ECHO = Duration.ofSeconds(3);
    private static final int FOLDED_ABOVE = 8;
    private static final int SHOWN_BEFORE_FOLD = 2;

    private record Line(Instant time, String source, String text) {
        /** Is the same for lines that differ only in numbers. */
        String shape() {
            return source + text.replaceAll("-?\\d+", "");
        }

        @Override
        public String toString() {
            return "%s %-9s %s".formatted(CLOCK.format(time), source, text);
        }
    }

    private final List<Line> lines = new ArrayList<>();

    static List<String> logOf(Service service) throws IOException {
        var bytes = Files.exists(service.log()) ? Files.readAllBytes(service.log()) : new byte[0];
        return new String(bytes, StandardCharsets.UTF_8).lines().toList();
    }

    /** A line without a time, as in a stack trace, gets that of the line before it, or else that of the next one. */
    void addLog(String source, List<String> log) {
        var time = log.stream().map(LINE::matcher).filter(parts -> parts.matches()).findFirst()
            .map(parts -> parsed(parts.group(1))).orElse(Instant.now());
        for (var line : log) {
            var parts = LINE.matcher(line);
            if (parts.matches()) {
                time = parsed(parts.group(1));
                add(time, source, parts.group(2) + " " + parts.group(3));
            } else if (!line.isBlank()) {
                add(time, source, line);
            }
        }
    }

    /** MirrorMaker logs no date. An incident is shorter than a day, so the line is of today or of yesterday. */
    private static Instant parsed(String time) {
        if (time.contains("T")) {
            return OffsetDateTime.parse(time).toInstant();
        }
        var now = ZonedDateTime.now();
        var today = now.with(LocalTime.parse(time));
        return (today.isAfter(now) ? today.minusDays(1) : today).toInstant();
    }

    void add(Instant time, String source, String text) {
        lines.add(new Line(time, source, text));
    }

    /** Returns each line that contains all words, in its time, its source or its text. */
    List<String> search(List<String> words) {
        return sorted().map(Line::toString).filter(line -> words.stream()
            .allMatch(word -> line.toLowerCase(Locale.ROOT).contains(word.toLowerCase(Locale.ROOT)))).toList();
    }

    /**
     * Returns fewer lines: no frames of stack traces, one line for what several brokers have logged together, and only the first
     * ones and the last of those that repeat with other numbers.
     */
    List<String> overview() {
        var distinct = withoutEchoes();
        var totals = distinct.stream().collect(Collectors.groupingBy(Line::shape, Collectors.counting()));
        var seen = new HashMap<String, Integer>();
        var shown = new ArrayList<String>();
        for (var line : distinct) {
            long total = totals.get(line.shape());
            int number = seen.merge(line.shape(), 1, Integer::sum);
            if (total <= FOLDED_ABOVE || number <= SHOWN_BEFORE_FOLD) {
                shown.add(line.toString());
            } else if (number == total) {
                shown.add("%s  [the last of %,d such lines]".formatted(line, total));
            }
        }
        return shown;
    }

    /** Returns the lines without stack frames. A line that several brokers log at about the same time is kept only once. */
    private List<Line> withoutEchoes() {
        var kept = new ArrayList<Line>();
        var places = new HashMap<String, Integer>();
        for (var line : sorted().filter(each -> !each.text().matches("\\s+at .*")).toList()) {
            var place = line.source().startsWith("broker-") ? places.get(line.text()) : null;
            var first = place == null ? null : kept.get(place);
            if (first != null && !first.source().equals(line.source()) && line.time().isBefore(first.time().plus(ECHO))) {
                kept.set(place, new Line(first.time(), "brokers", first.text()));
            } else {
                places.put(line.text(), kept.size());
                kept.add(line);
            }
        }
        return kept;
    }

    private Stream<Line> sorted() {
        return lines.stream().sorted(Comparator.comparing(Line::time));
    }
}
