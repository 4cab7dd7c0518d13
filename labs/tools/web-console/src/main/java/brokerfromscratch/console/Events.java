package brokerfromscratch.console;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** The latest events, in words and in the order of their times. Any thread may add one. */
final class Events {
    private static final int KEPT = 100;                             // of the marked events, and as many of the others
    private static final long EFFECT_OF_CLICK_MS = 60_000;

    enum Kind { CLICK, CHANGE, LOSS }

    /**
     * @param sinceClickMs null if nobody has clicked in the last minute
     * @param times        how often it has happened since the click before it. The other fields are those of the last time
     * @param isMarked     true if the graphs have a line for it
     */
    record Event(long timeMs, Long sinceClickMs, Kind kind, String text, int times, boolean isMarked) {

        private Event timedFrom(Event click) {
            var isEffect = click != null && timeMs - click.timeMs < EFFECT_OF_CLICK_MS;
            return isEffect ? new Event(timeMs, timeMs - click.timeMs, kind, text, times, isMarked) : this;
        }
    }

    private final List<Event> events = new ArrayList<>();

    /** Adds what the user did. The following events are timed from here. */
    void click(String text) {
        click(0, text);
    }

    /** Adds a click whose action has taken a while. It's added only when that has succeeded, but goes before its effects. */
    synchronized void click(long agoMs, String text) {
        add(agoMs, Kind.CLICK, text, 1, true);
    }

    synchronized void loss(String text) {
        add(0, Kind.LOSS, text, 1, false);
    }

    /** Adds a change that the graphs mark. It may have happened a while ago, even before the console started. */
    synchronized void mark(long agoMs, String text) {
        add(agoMs, Kind.CHANGE, text, 1, true);
    }

    /** Adds a change. If the same has happened since the last click, perhaps with other seconds, it takes that one's place. */
    synchronized void add(String text) {
        var times = 1;
        for (var older = events.listIterator(events.size()); older.hasPrevious() && times == 1;) {
            var event = older.previous();
            if (event.kind == Kind.CLICK) {
                break;
            }
            if (withoutSeconds(event.text).equals(withoutSeconds(text))) {
                times += event.times;
                older.remove();
            }
        }
        add(0, Kind.CHANGE, text, times, false);
    }

    private static String withoutSeconds(String text) {
        return text.replaceAll("\\d+[.,]\\d s\\b", "");
    }

    private void add(long agoMs, Kind kind, String text, int times, boolean isMarked) {
        events.add(new Event(System.currentTimeMillis() - agoMs, null, kind, text, times, isMarked));
        events.sort(Comparator.comparingLong(Event::timeMs));
        var alike = events.stream().filter(event -> event.isMarked == isMarked).toList();
        if (alike.size() > KEPT) {
            events.remove(alike.get(0));
        }
    }

    synchronized List<Event> latest() {
        var timed = new ArrayList<Event>();
        Event click = null;
        for (var event : events) {
            click = event.kind == Kind.CLICK ? event : click;
            timed.add(event.timedFrom(click));
        }
        return List.copyOf(timed);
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
