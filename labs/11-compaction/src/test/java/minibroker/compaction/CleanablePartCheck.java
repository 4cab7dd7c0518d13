package minibroker.compaction;

import static brokerfromscratch.testkit.check.Expect.expect;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.util.List;
import minibroker.compaction.CleanablePart.Part;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Choose the segments")
class CleanablePartCheck {
    private static final long ALL = 5_000_000_000L;                    // larger than an int

    private static Part old(long endOffset) {
        return new Part(endOffset, false);
    }

    private static Part young(long endOffset) {
        return new Part(endOffset, true);
    }

    private static void expectCount(List<Part> segments, long safeEndOffset, int expected, String suspicion) {
        expect("count(%s, %d)".formatted(segments, safeEndOffset), CleanablePart.count(segments, safeEndOffset))
            .toBe(expected, suspicion);
    }

    @Test
    @DisplayName("the active segment is never compacted")
    @Must("active")
    void active() {
        expectCount(List.of(old(10), old(20), old(30)), ALL, 2, "The last segment is active. The broker still appends to it.");
        expectCount(List.of(old(10)), ALL, 0, "The only segment is active.");
    }

    @Test
    @DisplayName("records that can still be lost are not compacted")
    @Must("safe")
    void safe() {
        expectCount(List.of(old(10), old(20), old(30), old(40)), 20, 2,
            "The records 0 to 19 are safe, and the second segment ends before 20. So it may be compacted.");
        expectCount(List.of(old(10), old(20), old(30), old(40)), 25, 2,
            "Records from 25 on can still be lost. If one of them had displaced an older value, both would be gone.");
    }

    @Test
    @DisplayName("the part ends before the first segment that is too young")
    @Must("gap")
    void young() {
        expectCount(List.of(old(10), young(20), old(30), old(40)), ALL, 1,
            "The second segment is too young. What comes after it must wait, because a compaction cannot skip a segment.");
        expectCount(List.of(young(10), old(20), old(30)), ALL, 0, "The first segment is too young, so nothing can be compacted.");
    }

    @Test
    @DisplayName("a log is compacted when the share of dirty bytes is larger than the setting")
    @Must("worth")
    void worth() {
        expectWorth(600, 1_000, true, "600 of 1000 bytes are dirty. That is 0.6, and more than 0.5.");
        expectWorth(500, 1_000, false, "500 of 1000 bytes are dirty. That is 0.5, and not more than 0.5.");
        expectWorth(400, 1_000, false, "400 of 1000 bytes are dirty. That is 0.4, and less than 0.5.");
        expectWorth(0, 0, false, "There is nothing to compact.");
    }

    private static void expectWorth(long dirtyBytes, long bytes, boolean expected, String suspicion) {
        expect("isWorthIt(%d, %d, 0.5)".formatted(dirtyBytes, bytes), CleanablePart.isWorthIt(dirtyBytes, bytes, 0.5))
            .toBe(expected, suspicion);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(CleanablePartCalls.class);
    }
}
