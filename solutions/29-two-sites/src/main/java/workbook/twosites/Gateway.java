package workbook.twosites;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Sends the readings of a ship to one of two sites, and changes to the other one when that site is lost.
 *
 * <p><b>Invariant:</b> each reading is kept here until both sites have it.
 *
 * <p>One thread calls all methods. The readings are in memory; a real gateway needs a file for them.
 */
public final class Gateway {
    // lesson-member::step1[]
    // tag::fields[]
    private final Map<Reading, Set<Uplink>> kept = new LinkedHashMap<>();       // with the sites that are known to have it
    private Uplink current;
    private Uplink other;
    private OptionalLong failingSinceMs = OptionalLong.empty();                 // of the current site
    // end::fields[]
    private final long patienceMs;

    // end::step1
    /**
     * Creates a gateway that begins with the site {@code first}.
     *
     * @param patienceMs it changes the site when each send has failed for this long, counted from the first of these failures
     */
    public Gateway(Uplink first, Uplink second, long patienceMs) {
        // lesson::step1[todo="keep them in fields of your own"]
        this.current = first;
        this.other = second;
        this.patienceMs = patienceMs;
        // end::step1
    }

    /** Keeps a new reading for the next upload. */
    public void add(Reading reading) {
        // lesson::step1[todo="what will you have to remember about it?"]
        kept.put(reading, new HashSet<>());
        // end::step1
    }

    /**
     * Sends what the site in use may lack, the oldest reading first, and forgets what both sites have. A site that fails causes
     * no exception. After a change, the new site gets its readings in this upload or in the next one.
     *
     * @param nowMs the ship's clock, which never goes back
     */
    public void upload(long nowMs) {
        // lesson::step1[todo="what do you send, and where? What may you forget?"]
        // tag::upload[]
        askOtherSite();
        var missing = notKnownAt(current);
        try {
            if (!missing.isEmpty()) {
                current.send(missing);
                missing.forEach(reading -> kept.get(reading).add(current));
            }
            failingSinceMs = OptionalLong.empty();
        } catch (IOException e) {
            failed(nowMs);
        }
        kept.values().removeIf(sites -> sites.size() == 2);
        // end::upload[]
        // end::step1
    }

    // lesson-member::step1[]
    private List<Reading> notKnownAt(Uplink site) {
        return kept.keySet().stream().filter(reading -> !kept.get(reading).contains(site)).toList();
    }

    // tag::ask[]
    private void askOtherSite() {
        try {
            other.has(notKnownAt(other)).forEach(reading -> kept.get(reading).add(other));
        } catch (IOException e) {
            // we keep the readings for longer; the current site may work all the same
        }
    }
    // end::ask[]

    // tag::change[]
    private void failed(long nowMs) {
        if (failingSinceMs.isEmpty()) {
            failingSinceMs = OptionalLong.of(nowMs);
        }
        if (nowMs - failingSinceMs.getAsLong() >= patienceMs) {
            var lost = current;
            current = other;
            other = lost;
            failingSinceMs = OptionalLong.empty();      // the new site gets the same patience
        }
    }
    // end::change[]

    // end::step1
    /** Returns the readings that the gateway has not forgotten yet, the oldest one first. */
    public List<Reading> kept() {
        // lesson::step1[todo="return them"]
        return new ArrayList<>(kept.keySet());
        // end::step1
    }
}
