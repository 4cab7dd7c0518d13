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
@DisplayName("Begin a new file in time")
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
        given(settings("internal.segment.bytes", both), FIRST);
        expect("isDue if the segment has exactly segment.bytes after the append", isDue(NEXT, 0)).toBe(false,
            "It may be as large as that.");
        given(settings("internal.segment.bytes", both - 1), FIRST);
        expect("isDue if the segment has one byte more than segment.bytes after the append", isDue(NEXT, 0))
            .toBe(true, "Compare segment.bytes with the size after the append, not before it.");
    }

    @Test
    @DisplayName("a segment is replaced when its index has no room for the batch")
    @Must("room")
    void room() throws IOException {
        given(settings(), FIRST);
        expect("isDue for a batch that is three billion offsets after the first one", isDue(batch(START + 3_000_000_000L, DAY),
            0))
            .toBe(true, "The index stores offsets as ints, relative to the base offset. This one does not fit, so nobody could "
                + "find the batch. hasRoomFor knows.");
        given(settings("segment.index.bytes", 12, "index.interval.bytes", 0), FIRST, NEXT, batch(START + 4, DAY));
        expect("isDue if the index is full", isDue(batch(START + 5, DAY), 0)).toBe(true, "hasRoomFor knows that, too.");
    }

    @Test
    @DisplayName("the age of a segment comes from the timestamps of its records")
    @Must("age")
    void age() throws IOException {
        given(settings("segment.ms", 7 * DAY), FIRST, batch(START + 2, 3 * DAY));
        expect("isDue for a reading that is one day younger, and arrives a year later", isDue(batch(START + 3, 4 * DAY),
            365 * DAY)).toBe(false,
            "A ship sends the readings of last year. By the broker's clock, each of them is too old, so each batch would get a "
                + "file of its own. Compare the timestamps of the records.");
        expect("isDue for a reading that is 7 days younger than the first batch", isDue(batch(START + 3, 8 * DAY + 5),
            0)).toBe(false,
            "The segment is exactly as old as maxAgeMs(). Older than that means `>`.");
        expect("isDue for a reading that is one ms younger", isDue(batch(START + 3, 8 * DAY + 6), 0)).toBe(true,
            "Subtract firstBatchTimestamp() of the segment from maxTimestamp() of the new batches.");
        expect("isDue for a reading that is older than all others", isDue(batch(START + 3, 0), 0)).toBe(false,
            "A late reading makes no segment older.");
    }

    @Test
    @DisplayName("without timestamps, the broker's clock decides")
    @Must("age")
    void withoutTimestamps() throws IOException {
        given(settings("segment.ms", 7 * DAY), batch(START, -1));
        expect("isDue after 7 days, if no record has a timestamp", isDue(batch(START + 1, -1), 7 * DAY)).toBe(false,
            "isOld(active, nowMs) decides.");
        expect("isDue one ms later", isDue(batch(START + 1, -1), 7 * DAY + 1)).toBe(true,
            "firstBatchTimestamp() is -1, so the records do not know how old they are. Ask isOld(active, nowMs).");
    }

    @Test
    @DisplayName("an empty segment is never replaced")
    @Must("empty")
    void empty() throws IOException {
        given(settings("internal.segment.bytes", 50, "segment.ms", 1_000));
        var suspicion = "The new segment would begin at the same offset, so it would have the same files. If the append then "
            + "fails, these files are deleted, and the log is broken. Ask isEmpty() first.";
        expect("isDue for an empty segment, and a batch that is larger than segment.bytes", isDue(FIRST, 0)).toBe(false,
            suspicion);
        expect("isDue for an empty segment that became active a year ago", isDue(FIRST, 365 * DAY)).toBe(false, suspicion);
        expect("isDue for an empty segment, and a batch that is three billion offsets later", isDue(batch(START + 3_000_000_000L,
            DAY), 0))
            .toBe(false, suspicion);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RollRuleCalls.class);
    }
}
