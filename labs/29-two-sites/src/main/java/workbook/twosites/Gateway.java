package workbook.twosites;

import static minibroker.runtime.TodoError.todo;

import java.util.List;

/**
 * Sends the readings of a ship to one of two sites, and changes to the other one when that site is lost.
 *
 * <p><b>Invariant:</b> each reading is kept here until both sites have it.
 *
 * <p>One thread calls all methods. The readings are in memory; a real gateway needs a file for them.
 */
public final class Gateway {
    /**
     * Creates a gateway that begins with the site {@code first}.
     *
     * @param patienceMs it changes the site when each send has failed for this long, counted from the first of these failures
     */
    public Gateway(Uplink first, Uplink second, long patienceMs) {
        throw todo("Lab 29, step 1: keep them in fields of your own");
    }

    /** Keeps a new reading for the next upload. */
    public void add(Reading reading) {
        throw todo("Lab 29, step 1: what will you have to remember about it?");
    }

    /**
     * Sends what the site in use may lack, the oldest reading first, and forgets what both sites have. A site that fails causes
     * no exception. After a change, the new site gets its readings in this upload or in the next one.
     *
     * @param nowMs the ship's clock, which never goes back
     */
    public void upload(long nowMs) {
        throw todo("Lab 29, step 1: what do you send, and where? What may you forget?");
    }

    /** Returns the readings that the gateway has not forgotten yet, the oldest one first. */
    public List<Reading> kept() {
        throw todo("Lab 29, step 1: return them");
    }
}
