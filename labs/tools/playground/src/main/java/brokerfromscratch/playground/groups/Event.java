package brokerfromscratch.playground.groups;

import java.util.List;
import java.util.SortedMap;

/**
 * Something that has happened. All sentences and verdicts are made from these.
 *
 * @param consumer      its number, or 0
 * @param offsets       the partitions that it is about, each with an offset
 * @param silentSeconds for {@code REMOVED}, the time since the member's last heartbeat; otherwise 0
 */
record Event(int second, Kind kind, int consumer, List<Reading> records, SortedMap<Integer, Integer> offsets,
        int silentSeconds) {
    enum Kind {
        // the reader's moves
        SENT, ADDED_PARTITION, STARTED, TOLD_TO_STOP, CRASHED, SLOWED, SPED_UP,

        // a consumer's work
        TOOK, PROCESSED, COMMITTED,
        /** The consumer is in a rebalance, and will try again. */
        COMMIT_POSTPONED,
        /** The consumer is no longer a member. */
        COMMIT_FAILED,

        // its membership
        JOINED, REJOINED, GOT, GAVE_UP, LOST, STOPPED, SAW_PARTITION,
        /** It starts one partition at the committed offset. */
        RESUMED,
        /** It starts one partition where {@code auto.offset.reset} says. */
        RESET,
        /** It has not polled for {@code max.poll.interval.ms}; the records are its batch. */
        TIMED_OUT,
        /** Its {@code group.instance.id} is in use, so its process ends. */
        REFUSED,

        // the coordinator
        REMOVED, REBALANCE_BEGAN,
        /** A cooperative group joins once more, to hand over the partitions that its members have given up. */
        NEXT_ROUND,
        /** The group is stable, and no further round is due. */
        REBALANCE_ENDED
    }

    boolean is(Kind... kinds) {
        return List.of(kinds).contains(kind);
    }

    boolean isMove() {
        return is(Kind.SENT, Kind.ADDED_PARTITION, Kind.STARTED, Kind.TOLD_TO_STOP, Kind.CRASHED, Kind.SLOWED, Kind.SPED_UP);
    }

    Reading record() {
        return records.get(0);
    }

    List<Integer> partitions() {
        return List.copyOf(offsets.keySet());
    }
}
