package minibroker.quorum;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.quorum.MemoryLog;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.story.Stories;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import minibroker.election.OffsetAndEpoch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Follow the leader")
class FollowerCheck {
    private static final long LARGE = 5_000_000_000L;

    private final List<OffsetAndEpoch> loaded = new ArrayList<>();
    private MemoryLog log = new MemoryLog(0, "a1 b1 c2 d2");

    @Test
    @DisplayName("a follower appends the records, and commits what the leader has committed")
    @Must("append")
    void appends() throws IOException {
        expectLog(LogMatch.matching(), "e3", LeaderState.UNKNOWN, "a1 b1 c2 d2 e3",
            "Append the records. That you have them does not mean that a majority has them.");
        expectLog(LogMatch.matching(), "f3 g3", 6, "(a1 b1 c2 d2 e3 f3) g3",
            "The high watermark can be among the new records. commit() itself waits until they are on disk.");
        expectLog(LogMatch.matching(), "", 7, "(a1 b1 c2 d2 e3 f3 g3)",
            "An answer without records still has a high watermark. Otherwise the last change is never applied.");
        expectLog(LogMatch.matching(), "h3", 50, "(a1 b1 c2 d2 e3 f3 g3 h3)", "You are far behind: all you have is committed.");
        expect("the snapshots that were loaded", loaded).toBe(List.of(), "Matching logs need no snapshot.");
    }

    @Test
    @DisplayName("a follower removes the records that the leader does not have, and no others")
    @Must("repair")
    void truncates() throws IOException {
        expectLog(diverging(3, 2), "", 0, "a1 b1 c2", "In the leader's log, epoch 2 ends at 3. Keep the records before that.");
        expectLog(diverging(5, 1), "", 0, "a1 b1", "The leader has no epoch 2. In your own log, epoch 1 ends earlier than 5.");
        log = new MemoryLog(LARGE, "a1 b1 c4 d4");
        expectLog(diverging(LARGE + 3, 3), "", 0, "a1 b1",
            "The leader has no epoch 4, and you have no epoch 3. This log begins at " + LARGE + ".");
        log = new MemoryLog(0, "a1 b1 c4");
        expectLog(diverging(1, 1), "", 0, "a1", "The leader has no epoch 4, and only one record of epoch 1.");
        expectLog(diverging(0, 0), "", 0, "-", "The leader has none of your records.");
        expect("the snapshots that were loaded", loaded).toBe(List.of(), "After truncating, a follower simply fetches again.");
    }

    @Test
    @DisplayName("a follower loads the snapshot that the leader names")
    @Must("repair")
    void loadsSnapshot() throws IOException {
        var id = new OffsetAndEpoch(90, 7);
        expectLog(LogMatch.snapshot(id), "", 0, "a1 b1 c2 d2",
            "Keep the log until the snapshot is there. Its download can fail.");
        expect("the snapshots that were loaded", loaded).toBe(List.of(id), "Give match.end() to loadSnapshot, once.");
    }

    @Test
    @DisplayName("a follower commits nothing while its log may differ")
    @Must("trust")
    void commitsOnlyWhatMatches() throws IOException {
        log = new MemoryLog(0, "a1 b2 c4");
        expectLog(diverging(3, 3), "", 4, "a1 b2", "The leader has a1 x3 y3 z5. One truncation was not enough: b2 must go, "
            + "too. The high watermark is true for your log only after MATCHING.");
        expectLog(LogMatch.snapshot(new OffsetAndEpoch(90, 7)), "", 95, "a1 b2",
            "The leader could not compare the logs, so your records may be others than those that it has committed.");
    }

    @Test
    @DisplayName("a follower fetches only when its log is on disk")
    @Must("disk")
    void forcesFirst() {
        var rules = new FollowerRules(log, loaded::add);
        expect("nextFetch() for the log " + log, rules.nextFetch()).toBe(Optional.of(log.end()), "All of it is on disk.");
        log.replicate(MemoryLog.bytes("e3"));
        for (int i = 0; i < 2; i++) {
            expect("nextFetch() while e3 is not on disk", rules.nextFetch()).toBe(Optional.empty(),
                "The leader would count e3 as stored, and a power loss could remove it. force() does not wait for the disk.");
        }
        log.finishForce();
        expect("nextFetch() after the disk has finished its work", rules.nextFetch()).toBe(Optional.of(log.end()),
            "Call force() in nextFetch(). Not all records come from follow(): this node may have been the leader.");
    }

    @Test
    @DisplayName("three nodes agree after random elections, fetches and snapshots")
    @Must("append")
    void randomMoves() {
        Stories.check(RandomMoves.RUNS, new RandomMoves());
    }

    private static LogMatch diverging(long offset, int epoch) {
        return LogMatch.diverging(new OffsetAndEpoch(offset, epoch));
    }

    private void expectLog(LogMatch match, String records, long highWatermark, String expected, String suspicion)
            throws IOException {
        var content = match.kind() == LogMatch.Kind.MATCHING ? "the records [" + records + "]" : match.end();
        var what = "the log \"%s\" after %s with %s and the high watermark %d (committed records are in parentheses)"
            .formatted(log, match.kind(), content, highWatermark);
        new FollowerRules(log, loaded::add).follow(match, MemoryLog.bytes(records), highWatermark);
        log.force();
        log.finishForce();
        expect(what, log.toString()).toBe(expected, suspicion);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(FollowerCalls.class, 100);
    }
}
