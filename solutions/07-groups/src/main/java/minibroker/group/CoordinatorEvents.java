package minibroker.group;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs what happens to the groups or the transactions of a coordinator: rebalances, removed members and timeouts.
 *
 * <p>A thousand members can fail together, so the lines in ten seconds are limited. Each group has a limit of its own, because a
 * large group must not hide the others. At the end of the ten seconds, a summary counts what was left out. Loop thread only.
 */
public final class CoordinatorEvents {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorEvents.class);
    private static final int INTERVAL_MS = 10_000;
    private static final int MOST_LINES = 200;
    private static final int MOST_LINES_PER_SUBJECT = 20;
    private static final int LONGEST_TEXT = 300;

    private record LeftOut(int count, String lastLine) {}

    private final EventLoop loop;
    private final Clock clock;
    private final Map<String, Integer> linesBySubject = new LinkedHashMap<>();
    private final Map<String, LeftOut> leftOut = new LinkedHashMap<>();       // by subject; "" for all that have had no line
    private int lines;
    private long intervalEndsMs = Long.MIN_VALUE;

    public CoordinatorEvents(EventLoop loop, Clock clock) {
        this.loop = loop;
        this.clock = clock;
    }

    /**
     * Logs an event, or counts it for the summary.
     *
     * @param subject such as {@code group billing}
     * @param event   what it quotes from a client must be {@link #printable}
     */
    public void log(String subject, String event) {
        var nowMs = TimeUnit.NANOSECONDS.toMillis(clock.nanos());
        if (nowMs >= intervalEndsMs) {
            intervalEndsMs = nowMs + INTERVAL_MS;
            linesBySubject.clear();
            lines = 0;
        }
        var name = printable(subject);
        if (lines < MOST_LINES && linesBySubject.merge(name, 1, Integer::sum) <= MOST_LINES_PER_SUBJECT) {
            lines++;
            LOG.info("{}: {}", name, event);
        } else {
            leaveOut(linesBySubject.containsKey(name) ? name : "", name + ": " + event, nowMs);
        }
    }

    private void leaveOut(String subject, String line, long nowMs) {
        LOG.debug("{}", line);
        if (leftOut.isEmpty()) {
            loop.schedule(intervalEndsMs - nowMs, this::sumUp);
        }
        leftOut.merge(subject, new LeftOut(1, line), (earlier, next) -> new LeftOut(earlier.count() + 1, line));
    }

    private void sumUp() {
        leftOut.values().forEach(each -> LOG.info("{} (the last of {} left out)", each.lastLine(), each.count()));
        leftOut.clear();
    }

    /** Describes a member so that an operator can find its process. */
    public static String member(String memberId, String clientId, String clientHost) {
        return "member " + printable(memberId) + " (client " + printable(clientId) + " at " + printable(clientHost) + ")";
    }

    /** Shortens a client's text, and replaces its control characters. With a line break, a client could forge a line. */
    public static String printable(String textOrNull) {
        var text = String.valueOf(textOrNull);
        var chars = (text.length() > LONGEST_TEXT ? text.substring(0, LONGEST_TEXT) + "..." : text).toCharArray();
        for (int i = 0; i < chars.length; i++) {
            if (Character.isISOControl(chars[i]) || chars[i] == '\u2028' || chars[i] == '\u2029') {    // Unicode's line breaks
                chars[i] = '?';
            }
        }
        return new String(chars);
    }
}
