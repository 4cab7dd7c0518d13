package minibroker.log;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.log.Readings.DAY;
import static minibroker.log.Readings.START;
import static minibroker.log.Readings.batch;
import static minibroker.log.Readings.settings;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.io.IOException;
import java.nio.ByteBuffer;
import minibroker.runtime.Environment;
import minibroker.segment.Segment;
import minibroker.simulator.Simulation;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Step 3: Begin a new file in time")
class RollRuleCheck {
    private static final ByteBuffer FIRST = batch(START, DAY, DAY + 5);
    private static final ByteBuffer NEXT = batch(START + 2, DAY + 6, DAY + 7);

    private final Environment env = environment();
    private LogSettings topic;
    private Segment active;
    private RollRule rule;

    static Environment environment() {
        var node = new Simulation(1).addNode("n1");
        node.boot(self -> {});
        return node.env();
    }

    /** Makes a segment with these batches the active one. */
    private void given(LogSettings settings, ByteBuffer... batches) throws IOException {
        topic = settings;
        active = new Readings().segment(settings, START, batches);
        rule = new RollRule(env, settings);
    }

    /** Asks about a batch that arrives some time after the segment has become active. */
    private boolean isDue(ByteBuffer batch, long laterMs) {
        var batches = new AppendBatches();
        var nowMs = env.clock().wallMs() + laterMs;
        batches.examine(batch, AppendOrigin.REPLICATION, topic, nowMs);
        batches.place(AppendOrigin.REPLICATION, active.nextOffset(), 0);
        return rule.isDue(active, batches, nowMs);
    }

    @Test
    @DisplayName("no segment becomes larger than segment.bytes")
    @Must("larger")
    void size() throws IOException {
        var both = FIRST.limit() + NEXT.limit();
        given(settings(), FIRST);
        var isDue = isDue(NEXT, 0);
        var today = env.clock().wallMs();
        var asksTheClock = isDue && !isDueAfter(today, today + 2);
        expect("isDue for a small, new segment", isDue).mustIf(asksTheClock, "age")
            .ifSo(asksTheClock, "the broker's clock decides the segment's age. Compare the timestamps of the records.")
            .toBe(false, "No limit is near. The segment has one batch, and the next batch is 2 ms newer. Both have timestamps "
                + "from 1970, long before nowMs. segment.ms is 7 days.");
        given(settings("internal.segment.bytes", both), FIRST);
        expect("isDue if the segment has exactly segment.bytes after the append", isDue(NEXT, 0)).toBe(false,
            "It may be as large as that.");
        given(settings("internal.segment.bytes", both - 1), FIRST);
        expect("isDue if the segment has one byte more than segment.bytes after the append", isDue(NEXT, 0))
            .toBe(true, "The size after the append counts, and not the size before it.");
    }

    @Test
    @DisplayName("a segment is replaced when its index has no room for the batch")
    @Must("room")
    void room() throws IOException {
        given(settings(), FIRST);
        expect("isDue for a batch that is three billion offsets after the first one", isDue(batch(START + 3_000_000_000L, DAY),
            0))
            .toBe(true, "The index stores offsets as ints, relative to the base offset. This one does not fit, so nobody could "
                + "find the batch.");
        expect("isDue for a batch of two records, if only the first offset fits into the index",
            isDue(batch(START + Integer.MAX_VALUE, DAY, DAY), 0)).toBe(true, "The index stores the last offset of a batch.");
        given(settings("segment.index.bytes", 12, "index.interval.bytes", 0), FIRST, NEXT, batch(START + 4, DAY));
        expect("isDue if the index is full", isDue(batch(START + 5, DAY), 0)).toBe(true, "hasRoomFor returns false then.");
    }

    @Test
    @DisplayName("the age of a segment comes from the timestamps of its records")
    @Must("age")
    void age() throws IOException {
        var today = env.clock().wallMs();
        given(settings("segment.ms", 7 * DAY), batch(START, today));
        expect("isDue for a reading from today, in today's segment", isDue(batch(START + 1, today), 0))
            .toBe(false, "segment.ms is 7 days.");
        expect("isDue for a reading that arrives a year late, with the same timestamp as the segment's first batch",
            isDue(batch(START + 1, today), 365 * DAY))
            .ifGot(true, "the broker's clock decides. Compare the timestamps of the records.")
            .toBe(false, "segment.ms is 7 days, but a ship that sends last year's readings must not get one file per batch.");
        given(settings("segment.ms", 7 * DAY), FIRST, batch(START + 2, 3 * DAY));
        expect("isDue for a reading that is 7 days newer than the first batch", isDue(batch(START + 3, 8 * DAY + 5), 0))
            .toBe(false, "segment.ms is 7 days, so the segment is exactly as old as maxAgeMs(), and not older.");
        expect("isDue for a reading that is 7 days and 1 ms newer than the first batch", isDue(batch(START + 3, 8 * DAY + 6), 0))
            .toBe(true, "segment.ms is 7 days, so that is more than maxAgeMs() after firstBatchTimestamp(). The segment's "
                + "second batch is two days newer than its first.");
        expect("isDue for a reading that is 8 days older than the first batch", isDueAfter(9 * DAY, DAY, "segment.ms", 7 * DAY))
            .toBe(false, "segment.ms is 7 days, but a late reading does not age a segment.");
        expect("isDue for a newer reading, if segment.ms is the largest long",
            isDueAfter(DAY, 2 * DAY, "segment.ms", Long.MAX_VALUE))
            .ifGot(true,
                "maxAgeMs() is added to a time. The sum is too large for a long, and becomes negative. Subtract instead.")
            .toBe(false, "No segment is that old.");
        expect("isDue for a reading that is 7 days newer, if segment.ms and segment.jitter.ms are 7 days",
            isDueAfter(DAY, 8 * DAY, "segment.ms", 7 * DAY, "segment.jitter.ms", 7 * DAY))
            .ifGot(false, "the age is compared with segmentMs(), and not with maxAgeMs().")
            .toBe(true, "With this setting, maxAgeMs() is less than segment.ms.");
    }

    /** Asks about a reading, where the segment has one other reading. */
    private boolean isDueAfter(long firstMs, long timestampMs, Object... namesAndValues) throws IOException {
        given(settings(namesAndValues), batch(START, firstMs));
        return isDue(batch(START + 1, timestampMs), 0);
    }

    @Test
    @DisplayName("without timestamps, the broker's clock decides")
    @Must("age")
    void withoutTimestamps() throws IOException {
        given(settings("segment.ms", 7 * DAY), batch(START, -1));
        expect("isDue after 7 days, if no record has a timestamp", isDue(batch(START + 1, -1), 7 * DAY)).toBe(false,
            "By the broker's clock, the segment is exactly as old as segment.ms, and not older.");
        expect("isDue after 7 days and 1 ms, if no record has a timestamp", isDue(batch(START + 1, -1), 7 * DAY + 1)).toBe(true,
            "segment.ms is 7 days. firstBatchTimestamp() is -1, so isOld(active, nowMs) decides.");
    }

    @Test
    @DisplayName("an empty segment is never replaced")
    @Must("empty")
    void empty() throws IOException {
        given(settings("internal.segment.bytes", 50, "segment.ms", 1_000));
        var facts = "The new segment would begin at the same offset, so it would have the same files. If the append then fails, "
            + "these files are deleted, and the log is broken.";
        expect("isDue for an empty segment, and a batch that is larger than segment.bytes", isDue(FIRST, 0))
            .ifGot(true, "the rules for other segments are also applied to an empty one.").toBe(false, facts);
        expect("isDue for an empty segment that became active a year ago", isDue(FIRST, 365 * DAY)).toBe(false, facts);
        expect("isDue for an empty segment, and a batch that is three billion offsets later", isDue(batch(START + 3_000_000_000L,
            DAY), 0))
            .toBe(false, facts);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RollRuleCalls.class);
    }
}
