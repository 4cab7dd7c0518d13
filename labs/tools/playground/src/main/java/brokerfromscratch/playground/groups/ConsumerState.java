package brokerfromscratch.playground.groups;

import brokerfromscratch.playground.groups.GroupSetup.Commit;
import java.util.List;
import java.util.SortedMap;

/**
 * One consumer at one moment.
 *
 * @param positions     of the partitions that it takes for its own: the offset of the next record that {@code poll} returns
 * @param processed     how many records of the batch are done
 * @param workedSeconds on the next one
 */
record ConsumerState(int id, Life life, Standing standing, boolean isSlow, SortedMap<Integer, Integer> positions,
        List<Reading> batch, int processed, int workedSeconds, int secondsSincePoll) {
    enum Life {
        RUNNING, STOPPING, STOPPED, CRASHED;

        boolean isUp() {
            return this == RUNNING || this == STOPPING;
        }
    }

    /** {@code WAITING} means that it has joined a rebalance, and has no response yet. */
    enum Standing { OUTSIDE, WAITING, MEMBER }

    boolean owns(int partition) {
        return standing != Standing.OUTSIDE && positions.containsKey(partition);
    }

    /** Returns the records that it has taken, and not yet processed. */
    List<Reading> unfinished() {
        return batch.subList(processed, batch.size());
    }

    /** Returns what it does, in words that fit its card on a phone. */
    String activity(GroupSetup setup) {
        if (!life.isUp()) {
            return life == Life.CRASHED ? "crashed" : "stopped";
        }
        if (!unfinished().isEmpty()) {
            return "works on " + unfinished().get(0).name();
        }
        if (!batch.isEmpty() && setup.commits(Commit.AFTER)) {
            return "will commit";
        }
        if (standing != Standing.MEMBER) {
            return "joining";
        }
        return positions.isEmpty() ? "no partition" : "polling";
    }
}
