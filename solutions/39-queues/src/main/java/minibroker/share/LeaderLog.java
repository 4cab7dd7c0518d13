package minibroker.share;

import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.epoch.LeaderEpochs;
import minibroker.produce.Partitions;

/**
 * What a leader tells the coordinator about its log when it reads a group's state. An offset alone does not identify a record,
 * because an unclean election gives the same offsets to new ones. So the coordinator stores the leader epochs with the state, and
 * compares them with those of the next leader, as a follower does in lab 14.
 *
 * <pre>
 *   stored          │ epoch 1 ················ │ epoch 2 ····· ▲ the group has reached this offset
 *   next leader     │ epoch 1 ······ │ epoch 3 ······················ │
 *                                    ▲ and goes back to this one
 * </pre>
 *
 * @param resetOffset where {@code share.auto.offset.reset} lets a group begin now
 * @param epochs      the first offset of each leader epoch. The last one is that of the leader, even if it has no records yet
 */
public record LeaderLog(long resetOffset, long startOffset, long endOffset, NavigableMap<Integer, Long> epochs) {
    /** Each write of a state repeats them. Older epochs are assumed to be the same on all replicas. */
    private static final int STORED_EPOCHS = 16;

    public LeaderLog {
        if (Math.min(resetOffset, startOffset) < 0 || resetOffset > endOffset || endOffset > ShareState.MAX_OFFSET) {
            throw new IllegalArgumentException("no log has %d from %d to %d".formatted(resetOffset, startOffset, endOffset));
        }
    }

    static LeaderLog of(Partitions.Hosted hosted, LeaderEpochs known, ShareOptions options, long wallMs) throws IOException {
        var offsets = hosted.log().offsets();
        var epochs = new TreeMap<>(Map.of(hosted.leaderEpoch(), offsets.logEndOffset()));
        known.firstBatches().forEach(first -> epochs.put(first.epoch(), first.baseOffset()));
        return new LeaderLog(options.firstOffset(hosted.log(), wallMs), offsets.logStartOffset(), offsets.logEndOffset(), epochs);
    }

    /** Returns the epochs of a log of which we know only that it has nothing from a later epoch than this one. */
    static NavigableMap<Integer, Long> upTo(int leaderEpoch) {
        return new TreeMap<>(Map.of(leaderEpoch, Long.MAX_VALUE));
    }

    NavigableMap<Integer, Long> epochsToStore() {
        var latest = new TreeMap<>(epochs);
        while (latest.size() > STORED_EPOCHS) {
            latest.pollFirstEntry();
        }
        return latest;
    }

    /** Returns the first offset at which this log may have another record than an earlier log with these epochs. */
    long divergence(NavigableMap<Integer, Long> earlier) {
        int shared = epochs.descendingKeySet().stream().filter(epoch -> earlier.containsKey(epoch) || epoch < earlier.firstKey())
                .findFirst().orElse(-1);
        return Math.max(startOffset, Math.min(endOf(shared, epochs, endOffset), endOf(shared, earlier, Long.MAX_VALUE)));
    }

    private static long endOf(int epoch, NavigableMap<Integer, Long> epochs, long logEndOffset) {
        return Optional.ofNullable(epochs.higherEntry(epoch)).map(Map.Entry::getValue).orElse(logEndOffset);
    }
}
