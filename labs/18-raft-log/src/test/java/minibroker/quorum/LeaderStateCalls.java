package minibroker.quorum;

import brokerfromscratch.testkit.random.From;
import brokerfromscratch.testkit.random.UpTo;
import java.util.stream.IntStream;

/** The random calls of step 1. The nodes are numbered from 0, and those from {@code voters} on are no voters. */
public final class LeaderStateCalls {
    private final LeaderState state;
    private final int firstId;
    private final int voters;
    private long nowMs;

    /** Node 0 leads. The id of a node is its number plus {@code firstId}. */
    public LeaderStateCalls(@UpTo(1_000_000) int firstId, @From(1) @UpTo(5) int voters, @From(0) long epochStartOffset,
            @From(0) long nowMs) {
        this.firstId = firstId;
        this.voters = voters;
        this.nowMs = nowMs;
        state = new LeaderState(firstId, IntStream.range(0, voters).mapToObj(i -> firstId + voters - 1 - i).toList(),
            epochStartOffset, nowMs);
    }

    public void stored(@UpTo(4) int node, @From(0) long endOffset) {
        state.stored(firstId + node, endOffset);
    }

    public void requested(@From(1) @UpTo(4) int node, @From(0) long afterMs) {
        nowMs += afterMs;
        state.requested(firstId + node, nowMs);
    }

    public LeaderState.Voter voter(@UpTo(4) int node) {
        return state.voter(firstId + node % voters);
    }

    public boolean hasMajoritySince(@From(-1) long msAgo) {
        return state.hasMajoritySince(nowMs - msAgo);
    }

    @Override
    public String toString() {
        return "highWatermark() is " + state.highWatermark();
    }
}
