package brokerfromscratch.testkit.check;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/**
 * Finds a request whose code has thrown. The broker logs that and goes on, and a client's retry or a timer can hide it.
 * As {@code System.err}, this stream keeps what the brokers in this JVM log. Thread-safe.
 */
final class FailedRequests extends PrintStream {

    /** The first line of {@code RequestGuard}'s report. The exception follows. */
    private static final Pattern FAILED = Pattern.compile("ERROR.* v\\d+ from .* failed$");
    private static final int LINES_SHOWN = 8;

    private final PrintStream shown;
    private final List<String> lines = new CopyOnWriteArrayList<>();

    FailedRequests(PrintStream shown) {
        super(shown, true, StandardCharsets.UTF_8);
        this.shown = shown;
    }

    /** Returns the failure for the first such request in a log, once its exception is there. */
    static Optional<AssertionError> in(List<String> log) {
        var report = log.stream().dropWhile(line -> !FAILED.matcher(line).find()).skip(1).limit(LINES_SHOWN).toList();
        return report.size() < LINES_SHOWN ? Optional.empty() : Optional.of(
            new AssertionError("a request has failed in the broker: " + String.join("\n", report).replace("\t", "  ")));
    }

    Optional<AssertionError> first() {
        return in(lines);
    }

    @Override
    public void println(String line) {
        var belongsToReport = lines.isEmpty() ? FAILED.matcher(String.valueOf(line)).find() : lines.size() <= LINES_SHOWN;
        if (belongsToReport) {
            lines.add(String.valueOf(line));
        }
        shown.println(line);
    }

    @Override
    public void println(Object line) {
        println(String.valueOf(line));
    }
}
