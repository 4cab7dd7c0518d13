package minibroker.runtime;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Logs why peers were refused. A client with a wrong setting tries again many times a second, so each line appears once a
 * minute, and the mistake of one client does not hide that of another. Loop thread only.
 */
public final class RefusalLog {
    static final int MOST_LINES = 100;
    private static final int LONGEST_LINE = 500;

    private final Consumer<String> lines;
    private final Set<String> logged = new LinkedHashSet<>();      // in this minute
    private long minuteBeganNanos;

    public RefusalLog(Consumer<String> lines) {
        this.lines = lines;
    }

    /** @param why may quote the peer: it is shortened, and cannot begin a line of its own */
    public void add(String peer, String why, long nowNanos) {
        if (logged.isEmpty() || nowNanos - minuteBeganNanos >= ClosingLog.INTERVAL_NANOS) {
            logged.clear();
            minuteBeganNanos = nowNanos;
        }
        var line = "refused " + peer + ": " + why;
        line = line.substring(0, Math.min(line.length(), LONGEST_LINE));
        if (logged.size() < MOST_LINES && logged.add(line)) {
            lines.accept(line.replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]", "?")
                    + (logged.size() == MOST_LINES ? " (further refusals in this minute are not logged)" : ""));
        }
    }
}
