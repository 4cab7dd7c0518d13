package minibroker.quorum;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.quorum.MemoryLog;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.story.Stories;
import minibroker.election.OffsetAndEpoch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Answer a fetch")
class LogMatchCheck {
    private static final long LARGE = (1L << 31) - 2;

    private MemoryLog log = new MemoryLog(0, "a1 b1 c1 d3 e3 f5 g5");

    @Test
    @DisplayName("a follower whose last record is in the log gets the next ones")
    @Must("matching")
    void matching() {
        expectAnswer(7, 5, LogMatch.matching(), "The logs are equal. This fetch tells the leader what the follower has.");
        expectAnswer(6, 5, LogMatch.matching(), "The follower is only behind.");
        expectAnswer(2, 1, LogMatch.matching(), "An older epoch is no problem if you have the follower's last record.");
        expectAnswer(3, 1, LogMatch.matching(), "The follower's last record is c1, at offset 2. An end is exclusive.");
        expectAnswer(0, 0, LogMatch.matching(), "The follower's log is empty, and you still have all records.");
    }

    @Test
    @DisplayName("a follower with more records of an epoch is told where it ends")
    @Must("diverging")
    void longerEpoch() {
        expectAnswer(4, 1, diverging(3, 1), "At offset 3, the follower has a record of epoch 1, and you have d3.");
        expectAnswer(9, 3, diverging(5, 3), "Send the end of the epoch in your log, not the end of either log.");
        log = new MemoryLog(LARGE, "a1 b3");
        expectAnswer(LARGE + 2, 1, diverging(LARGE + 1, 1), "This log begins at " + LARGE + ". Offsets need a long.");
    }

    @Test
    @DisplayName("a follower with an epoch that the leader lacks is told the epoch before it")
    @Must("diverging")
    void unknownEpoch() {
        var why = "You have no record of the follower's last epoch, so the logs differ whatever the offsets are.";
        expectAnswer(3, 2, diverging(3, 1), why);
        expectAnswer(2, 2, diverging(3, 1), why);
        expectAnswer(7, 4, diverging(5, 3), why);
    }

    @Test
    @DisplayName("a follower gets the newest snapshot if the leader has deleted what it needs")
    @Must("snapshot")
    void tooFarBehind() {
        log.takeSnapshot(6, 5);
        var newest = LogMatch.snapshot(new OffsetAndEpoch(6, 5));
        expectAnswer(0, 0, newest, "This node is new, and your log begins at 5. Name the newest snapshot.");
        expectAnswer(4, 3, newest, "The follower needs the record at offset 4, which you have deleted.");
        expectAnswer(4, 4, newest, "The follower ends before your log begins. Truncating would not help it.");
        expectAnswer(6, 2, newest, "endOf(2) is empty: you no longer know where this log begins to differ from yours.");
    }

    @Test
    @DisplayName("a follower gets no snapshot if the log is enough")
    @Must("snapshot")
    void afterSnapshot() {
        log.takeSnapshot(5, 5);
        expectAnswer(5, 3, LogMatch.matching(), "The follower has just loaded your snapshot. It would load it for ever.");
        expectAnswer(6, 3, diverging(5, 3), "You still know where epoch 3 ends.");
        log.takeSnapshot(7, 5);
        expectAnswer(6, 5, LogMatch.matching(), "The newest snapshot ends at 7, but the log still begins at startOffset(), 5.");
    }

    @Test
    @DisplayName("three nodes agree after random elections, fetches and snapshots")
    @Must("snapshot")
    void randomMoves() {
        Stories.check(RandomMoves.RUNS, new RandomMoves());
    }

    private static LogMatch diverging(long offset, int epoch) {
        return LogMatch.diverging(new OffsetAndEpoch(offset, epoch));
    }

    private void expectAnswer(long offset, int epoch, LogMatch expected, String suspicion) {
        var before = log.toString();
        var answer = LogMatch.compare(log, new OffsetAndEpoch(offset, epoch));
        expect("the answer of a leader with the log \"%s\" to a follower that ends at offset %d in epoch %d"
            .formatted(before, offset, epoch), inWords(answer)).toBe(inWords(expected), suspicion);
        expect("the leader's log after compare()", log.toString()).toBe(before, "Only the follower changes its log.");
    }

    private static String inWords(LogMatch match) {
        return match.kind() == LogMatch.Kind.MATCHING ? "MATCHING"
            : "%s, offset %d, epoch %d".formatted(match.kind(), match.end().offset(), match.end().epoch());
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(LogMatchCalls.class, 150);
    }
}
