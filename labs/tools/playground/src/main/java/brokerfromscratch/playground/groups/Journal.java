package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.groups.Event.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The events of a game in their order, and its clock. */
final class Journal {
    private final List<Event> events = new ArrayList<>();
    private int second;

    int second() {
        return second;
    }

    void tick() {
        second++;
    }

    void add(Kind kind, int consumer) {
        add(kind, consumer, 0);
    }

    void add(Kind kind, int consumer, int silentSeconds) {
        events.add(new Event(second, kind, consumer, List.of(), new TreeMap<>(), silentSeconds));
    }

    void add(Kind kind, int consumer, List<Reading> records) {
        events.add(new Event(second, kind, consumer, List.copyOf(records), new TreeMap<>(), 0));
    }

    void add(Kind kind, int consumer, Map<Integer, Integer> offsets) {
        events.add(new Event(second, kind, consumer, List.of(), new TreeMap<>(offsets), 0));
    }

    /** Returns the events so far. */
    Events events() {
        return new Events(List.copyOf(events));
    }
}
