package brokerfromscratch.console;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.List;

/** The latest events, in words. Any thread may add one. */
final class Events {
    private static final int KEPT = 100;
    private static final long EFFECT_OF_CLICK_MS = 60_000;

    enum Kind { CLICK, CHANGE, LOSS }

    /**
     * @param sinceClickMs null if nobody has clicked in the last minute
     * @param times        how often it has happened since the click before it. The other fields are those of the last time
     */
    record Event(long timeMs, Long sinceClickMs, Kind kind, String text, int times) {}

    private final Deque<Event> events = new ArrayDeque<>();
    private long clickedMs = nowMs() - EFFECT_OF_CLICK_MS;

    /** Adds what the user did. The following events are timed from here. */
    synchronized void click(String text) {
        clickedMs = nowMs();
        add(Kind.CLICK, text, 1);
    }

    synchronized void loss(String text) {
        add(Kind.LOSS, text, 1);
    }

    /** Adds a change. If the same has happened since the last click, perhaps with other seconds, it takes that one's place. */
    synchronized void add(String text) {
        var times = 1;
        for (var older = events.descendingIterator(); older.hasNext() && times == 1;) {
            var event = older.next();
            if (event.kind == Kind.CLICK) {
                break;
            }
            if (withoutSeconds(event.text).equals(withoutSeconds(text))) {
                times += event.times;
                older.remove();
            }
        }
        add(Kind.CHANGE, text, times);
    }

    private static String withoutSeconds(String text) {
        return text.replaceAll("\\d+[.,]\\d s\\b", "");
    }

    private void add(Kind kind, String text, int times) {
        var sinceMs = nowMs() - clickedMs;
        events.addLast(new Event(System.currentTimeMillis(), sinceMs < EFFECT_OF_CLICK_MS ? sinceMs : null, kind, text, times));
        if (events.size() > KEPT) {
            events.removeFirst();
        }
    }

    synchronized List<Event> latest() {
        return List.copyOf(events);
    }

    /** Returns a time for measuring durations. */
    static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }

    /** Returns "a", "a and b", "a, b and c", or "a, b and 7 more". */
    static String listed(Collection<?> things) {
        var names = things.stream().map(String::valueOf).toList();
        return switch (names.size()) {
            case 0 -> "nothing";
            case 1 -> names.get(0);
            case 2 -> names.get(0) + " and " + names.get(1);
            case 3 -> names.get(0) + ", " + names.get(1) + " and " + names.get(2);
            default -> names.get(0) + ", " + names.get(1) + " and " + (names.size() - 2) + " more";
        };
    }
}
