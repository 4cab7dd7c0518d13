package workbook.twosites;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Counts the readings of both sites, and knows the latest one of each container.
 *
 * <p><b>Invariant:</b> the results depend only on which readings have arrived, and not on how often or in which order.
 *
 * <p>A container's first reading can have any number, and a missing one can arrive at any time, or never.
 */
public final class Monitor {
    // lesson-member::step3[]
    // tag::fields[]
    /** For each container, the numbers that have arrived, as ranges from first to last. No two ranges touch. */
    private final Map<String, TreeMap<Long, Long>> arrived = new HashMap<>();
    private final Map<String, Reading> latest = new HashMap<>();
    // end::fields[]

    // end::step3
    /** Returns the topics to subscribe to: the readings of all sites. The same pattern serves at each site, whatever its name. */
    public static Pattern topics() {
        // lesson::step3[todo="which names must it match, and which not?"]
        return Pattern.compile("(.+\\.)?" + Reading.TOPIC);
        // end::step3
    }

    /** Takes a reading that the consumer has read. Returns true if it is new, and false if it has arrived before. */
    public boolean add(Reading reading) {
        // lesson::step3[todo="how do you recognise it, without keeping each reading?"]
        // tag::add[]
        var ranges = arrived.computeIfAbsent(reading.container(), container -> new TreeMap<>());
        long number = reading.number();
        var below = ranges.floorEntry(number);
        if (below != null && number <= below.getValue()) {
            return false;
        }
        long first = below != null && below.getValue() == number - 1 ? below.getKey() : number;
        var lastOfAbove = ranges.remove(number + 1);
        ranges.put(first, lastOfAbove != null ? lastOfAbove : number);
        latest.merge(reading.container(), reading, (old, next) -> next.number() > old.number() ? next : old);
        return true;
        // end::add[]
        // end::step3
    }

    /** Returns how many different readings of this container have arrived; 0 for an unknown one. */
    public long count(String container) {
        // lesson::step3[todo="return it"]
        var ranges = arrived.getOrDefault(container, new TreeMap<>());
        return ranges.entrySet().stream().mapToLong(range -> range.getValue() - range.getKey() + 1).sum();
        // end::step3
    }

    /** Returns the reading of this container that was measured last, of those that have arrived. */
    public Optional<Reading> latest(String container) {
        // lesson::step3[todo="return it"]
        return Optional.ofNullable(latest.get(container));
        // end::step3
    }
}
