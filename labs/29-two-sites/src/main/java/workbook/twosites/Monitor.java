package workbook.twosites;

import static minibroker.runtime.TodoError.todo;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Counts the readings of both sites, and knows the latest one of each container.
 *
 * <p><b>Invariant:</b> the results depend only on which readings have arrived, and not on how often or in which order.
 *
 * <p>A container's first reading can have any number, and a missing one can arrive at any time, or never.
 */
public final class Monitor {
    /** Returns the topics to subscribe to: the readings of all sites. The same pattern serves at each site, whatever its name. */
    public static Pattern topics() {
        throw todo("Lab 29, step 3: which names must it match, and which not?");
    }

    /** Takes a reading that the consumer has read. Returns true if it is new, and false if it has arrived before. */
    public boolean add(Reading reading) {
        throw todo("Lab 29, step 3: how do you recognise it, without keeping each reading?");
    }

    /** Returns how many different readings of this container have arrived; 0 for an unknown one. */
    public long count(String container) {
        throw todo("Lab 29, step 3: return it");
    }

    /** Returns the reading of this container that was measured last, of those that have arrived. */
    public Optional<Reading> latest(String container) {
        throw todo("Lab 29, step 3: return it");
    }
}
