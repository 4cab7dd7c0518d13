package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.groups.Event.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A selection of events in their order, for questions such as {@code events.after(crash).of(TOOK).by(2).first()}. */
record Events(List<Event> list) {
    Events where(Predicate<Event> test) {
        return new Events(list.stream().filter(test).toList());
    }

    Events of(Kind... kinds) {
        return where(event -> event.is(kinds));
    }

    Events by(int consumer) {
        return where(event -> event.consumer() == consumer);
    }

    Events with(Reading record) {
        return where(event -> event.records().contains(record));
    }

    Events in(int partition) {
        return where(event -> event.offsets().containsKey(partition));
    }

    /** Selects the events whose offset in this record's partition is after the record. */
    Events past(Reading record) {
        return where(event -> event.offsets().getOrDefault(record.partition(), 0) > record.offset());
    }

    Events from(int index) {
        return new Events(list.subList(index, list.size()));
    }

    Events before(Event event) {
        return new Events(list.subList(0, indexOf(event)));
    }

    Events after(Event event) {
        return from(indexOf(event) + 1);
    }

    /** Compares identities, because the reader can make the same move twice in one second. */
    int indexOf(Event event) {
        var index = list.size() - 1;
        while (list.get(index) != event) {
            index--;
        }
        return index;
    }

    Optional<Event> first() {
        return list.stream().findFirst();
    }

    Optional<Event> last() {
        return isEmpty() ? Optional.empty() : Optional.of(list.get(list.size() - 1));
    }

    /** Returns true if these events end during a rebalance, or between two of its rounds. */
    boolean endInRebalance() {
        return of(Kind.REBALANCE_BEGAN, Kind.REBALANCE_ENDED).last().filter(last -> last.is(Kind.REBALANCE_BEGAN)).isPresent();
    }

    boolean isEmpty() {
        return list.isEmpty();
    }

    int size() {
        return list.size();
    }
}
