package brokerfromscratch.testkit.outside;

import brokerfromscratch.testkit.check.CheckFailure;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges what clients were told. It has no clock and knows no node, so its verdict does not depend on the speed of anything.
 * Any thread may call it. The rules:
 *
 * <ol>
 *   <li>An offset has one reading, whoever was told of it and whenever. Otherwise the first one is lost.
 *   <li>A reading has one offset.
 *   <li>The readings of one sender in one partition are in the order in which they were sent.
 *   <li>All that was acknowledged or read is still there in the end.
 *   <li>OffsetFetch returns the last acknowledged commit, or one whose outcome is unknown.
 * </ol>
 */
final class History {
    static final long NO_COMMIT = -1;

    private static final String LOST = "A record is acknowledged when a majority has it, and only a node that has all such "
        + "records may win an election. Look at the vote, at what a follower keeps of its own journal, and at whether it "
        + "refuses entries that a leader of an older term has sent.";
    private static final String VANISHED = "A consumer may read only what is committed. A node carries out an entry only then, "
        + "also after a start, and a follower removes the entries that its leader does not have.";

    /** Its text is the value of its record. A sender numbers its readings in the order in which it sends them. */
    record Reading(String sender, int number) {
        @Override
        public String toString() {
            return "reading " + number + " of " + sender;
        }
    }

    /** A negative offset means that an acknowledgement has named none. */
    record Place(int partition, long offset) {
        @Override
        public String toString() {
            return offset < 0 ? "partition " + partition : "offset " + offset + " of partition " + partition;
        }
    }

    private record Fact(String value, Place place, boolean isAcknowledged, String when) {
        String how() {
            return (isAcknowledged ? "acknowledged " : "read ") + when;
        }
    }

    private record Sender(String name, int partition) {
    }

    private record Commit(long offset, String when) {
    }

    private final Map<Place, Fact> byPlace = new HashMap<>();
    private final Map<String, Fact> byValue = new LinkedHashMap<>();
    private final Map<Sender, NavigableMap<Integer, Fact>> inSendingOrder = new HashMap<>();
    private final Map<Integer, Commit> lastCommits = new HashMap<>();
    private final Set<Place> unknownCommits = new HashSet<>();
    private String when = "before the first move";
    private int acknowledgements;
    private int commits;
    private CheckFailure violation;

    /** Names the time of all that follows, for example "after move 3". */
    synchronized void now(String time) {
        when = time;
    }

    // ---- records ----

    synchronized void acknowledged(Reading reading, Place place) {
        var fact = new Fact(reading.toString(), place, true, when);
        acknowledgements++;
        if (place.offset() < 0) {
            byValue.putIfAbsent(fact.value(), fact);
            return;
        }
        add(fact);
        var sent = inSendingOrder.computeIfAbsent(new Sender(reading.sender(), place.partition()), any -> new TreeMap<>());
        sent.put(reading.number(), fact);
        Optional.ofNullable(sent.lowerEntry(reading.number())).ifPresent(earlier -> requireOrder(earlier.getValue(), fact));
        Optional.ofNullable(sent.higherEntry(reading.number())).ifPresent(later -> requireOrder(fact, later.getValue()));
    }

    synchronized void read(String value, Place place) {
        add(new Fact(value, place, false, when));
    }

    private void add(Fact fact) {
        var there = byPlace.getOrDefault(fact.place(), fact);
        var same = byValue.getOrDefault(fact.value(), fact);
        if (!there.value().equals(fact.value())) {
            gone(there, fact.value() + ", " + fact.how());
        } else if (same.place().offset() >= 0 && !same.place().equals(fact.place())) {
            violated("A record has two offsets: " + fact.value(), "only " + same.place() + ", " + same.how(),
                fact.place() + ", " + fact.how(), "Either a retry was stored again, because a new leader did not know the "
                    + "producer's last five batches. Or the first copy is lost, because two nodes have different journals.");
        }
        byPlace.merge(fact.place(), fact, History::stronger);
        byValue.merge(fact.value(), fact, History::stronger);
    }

    /** An acknowledgement promises more than a read, and a fact with an offset says more than one without. */
    private static Fact stronger(Fact old, Fact fresh) {
        if (old.place().offset() < 0) {
            return new Fact(old.value(), fresh.place(), true, old.when());
        }
        return fresh.isAcknowledged() && !old.isAcknowledged() ? fresh : old;
    }

    private void requireOrder(Fact first, Fact second) {
        if (first.place().offset() > second.place().offset()) {
            violated("Records are reordered: " + second.value(), "after " + first.value() + ", which is at " + first.place(),
                second.place() + ", " + second.how(),
                "A batch that leaves a gap in the sequence numbers must be refused, also by a new leader.");
        }
    }

    /** Returns all values that were acknowledged or read so far. */
    synchronized Set<String> known() {
        return Set.copyOf(byValue.keySet());
    }

    /** Compares what was {@link #known} with the values that a consumer has found in the whole topic after that. */
    synchronized void remains(Set<String> known, Set<String> found) {
        byValue.values().stream().filter(fact -> known.contains(fact.value()) && !found.contains(fact.value())).findFirst()
            .ifPresent(fact -> gone(fact, "it is not in the topic " + when));
    }

    private void gone(Fact fact, String instead) {
        var what = fact.isAcknowledged() ? "An acknowledged record is lost: " : "A record that was read has vanished: ";
        violated(what + fact.place(), fact.value() + ", " + fact.how(), instead, fact.isAcknowledged() ? LOST : VANISHED);
    }

    // ---- the offsets of a group with one client, which sends one request after the other, and repeats no commit ----

    synchronized void commitAcknowledged(int partition, long offset) {
        lastCommits.put(partition, new Commit(offset, when));
        commits++;
    }

    /** Such a commit can take effect at any later time, because its request may still be on its way to a paused node. */
    synchronized void commitUnknown(int partition, long offset) {
        unknownCommits.add(new Place(partition, offset));
    }

    synchronized void offsetFetched(int partition, long offset) {
        var last = lastCommits.get(partition);
        if (offset != (last == null ? NO_COMMIT : last.offset()) && !unknownCommits.contains(new Place(partition, offset))) {
            violated("OffsetFetch returns a wrong offset for partition " + partition,
                last == null ? "none, because nothing was committed" : last.offset() + ", acknowledged " + last.when(),
                (offset == NO_COMMIT ? "none" : offset) + ", " + when,
                "A commit is acknowledged when a majority has it, like a record. And a new leader answers only when it has "
                    + "carried out the entries of the leaders before it.");
        }
    }

    // ---- the verdict ----

    /** Keeps only the first violation, because later ones are usually its consequences. */
    private void violated(String what, String expected, String got, String why) {
        if (violation == null) {
            violation = new CheckFailure(what, expected, got, why);
        }
    }

    synchronized Optional<CheckFailure> violation() {
        return Optional.ofNullable(violation);
    }

    synchronized int acknowledgements() {
        return acknowledgements;
    }

    synchronized int commits() {
        return commits;
    }
}
