package minibroker.log;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.log.Readings.DAY;
import static minibroker.log.Readings.START;
import static minibroker.log.Readings.batch;
import static minibroker.log.Readings.settings;

import brokerfromscratch.testkit.check.Expect;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import minibroker.segment.Segment;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Step 2: Decide what may be deleted")
class RetentionCheck {
    private static final LogSettings A_WEEK = settings("retention.ms", 7 * DAY);

    /** Returns a log with two batches in each segment, of one reading each. The days are the timestamps of the readings. */
    private static SegmentList log(double... days) throws IOException {
        var readings = new Readings();
        var segments = new ArrayList<Segment>();
        for (int i = 0; i < days.length; i += 2) {
            segments.add(readings.segment(A_WEEK, START + i,
                batch(START + i, (long) (days[i] * DAY)), batch(START + i + 1, (long) (days[i + 1] * DAY))));
        }
        return new SegmentList(segments);
    }

    /** Returns how many segments expire on this day if all records are committed. */
    private static int expired(SegmentList segments, LogSettings settings, long day) {
        return expired(segments, settings, day, segments.active().nextOffset());
    }

    private static int expired(SegmentList segments, LogSettings settings, long day, long highWatermark) {
        return Retention.expired(segments, settings,
            new LogOffsets(START, highWatermark, highWatermark, segments.active().nextOffset()), day * DAY);
    }

    @Test
    @DisplayName("a segment is too old when its newest record is older than retention.ms")
    @Must("time")
    void time() throws IOException {
        var segments = log(1, 2, 3, 4.5, 6, 5, 8, 9);
        var onDay = "how many segments expire on day %d. Their newest records are from days 2, 4.5, 6 and 9; "
            + "retention.ms is 7 days, retention.bytes is -1, and all records are committed";
        var onDay10 = expired(segments, A_WEEK, 10);
        var largeLog = settings("retention.ms", 7 * DAY, "retention.bytes", 1_000_000);
        var takesMinusOneForASize = onDay10 > 1 && expired(segments, largeLog, 10) == 1;
        expect(onDay.formatted(10), onDay10).mustIf(takesMinusOneForASize, "size")
            .ifSo(takesMinusOneForASize, "retention.bytes=-1 is compared with the size, but it means that there is no limit.")
            .toBe(1, "The newest record of the first segment is 8 days old.");
        expect(onDay.formatted(11), expired(segments, A_WEEK, 11)).toBe(1, "The second segment has a record from day 4.5, "
            + "which is not 7 days old yet. So all of this segment stays, including its older record.");
        var onDay13 = expired(segments, A_WEEK, 13);
        expect(onDay.formatted(13), onDay13)
            .ifSo(onDay13 == 3 && expired(segments, settings("retention.ms", 7 * DAY + 1), 13) == 2, "`>=` stands where `>` belongs.")
            .toBe(2, "The newest record of the third segment is exactly 7 days old, and not older.");
        var onDay17 = expired(segments, A_WEEK, 17);
        var keepsWhatEndsAtWatermark = onDay17 == 3 && expired(segments, A_WEEK, 17, segments.get(1).nextOffset()) == 1;
        expect(onDay.formatted(17), onDay17).mustIf(keepsWhatEndsAtWatermark, "committed")
            .ifSo(keepsWhatEndsAtWatermark, "a segment stays if its nextOffset() equals the high watermark. "
                + "Both are exclusive, so all its records are committed.")
            .toBe(4, "All are too old, even the active one, which ends at the high watermark. "
                + "Our code begins a new segment before it deletes this one.");
    }

    @Test
    @DisplayName("without a limit, and without timestamps, nothing is too old")
    @Must("time")
    void noLimit() throws IOException {
        expect("how many segments expire after 1,000 days with retention.ms=-1", expired(log(1, 2, 3, 4), settings("retention.ms", -1), 1_000))
            .ifGot(2, "-1 is compared with the age. As a number, it is smaller than any age.")
            .toBe(0, "-1 means that there is no limit. The log has two segments.");
        expect("how many segments expire after 1,000 days if retention.ms is the largest long",
            expired(log(1, 2, 3, 4), settings("retention.ms", Long.MAX_VALUE), 1_000))
            .ifGot(2, "retention.ms is added to a time. The sum is too large for a long, and becomes negative. Subtract instead.")
            .toBe(0, "No record is that old.");
        var readings = new Readings();
        var withoutTimes = new SegmentList(List.of(readings.segment(A_WEEK, START, batch(START, -1))));
        expect("how many segments expire on day 1,000 if retention.ms is 7 days, and the only record has no timestamp",
            expired(withoutTimes, A_WEEK, 1_000))
            .toBe(0, "maxTimestamp() is -1 then. That is not a time in 1969.");
    }

    @Test
    @DisplayName("a segment may go if the segments after it have at least retention.bytes")
    @Must("size")
    void size() throws IOException {
        var segments = log(1, 2, 2, 3, 3, 4, 4, 5, 5, 6);
        var lastTwo = segments.get(3).sizeBytes() + segments.get(4).sizeBytes();
        expectBySize(segments, lastTwo)
            .toBe(3, "Without the first three, there are exactly retention.bytes left. That is enough.");
        expectBySize(segments, lastTwo + 1)
            .ifGot(3, "segments are deleted until the log is small enough. The setting says how much stays, not how large the log "
                + "may become.")
            .toBe(2, "If the third segment went, too, only %d bytes would be left. That is less than retention.bytes."
                .formatted(lastTwo));
        expectBySize(segments, segments.sizeBytes() + 1).toBe(0, "The log is smaller than that, so all of it is needed.");
        expectBySize(segments, -1)
            .ifGot(5, "-1 is compared with the size. As a number, it is smaller than any size.").toBe(0, "-1 means that there is no limit.");
    }

    private static Expect<Integer> expectBySize(SegmentList segments, long retentionBytes) {
        return expect("how many of %d segments of %d bytes each expire if retention.bytes is %d, and retention.ms is -1"
            .formatted(segments.size(), segments.get(0).sizeBytes(), retentionBytes),
            expired(segments, bytes(retentionBytes), 6));
    }

    @Test
    @DisplayName("a segment expires if either its age or the size of the log requires it")
    @Must("size")
    void eitherReason() throws IOException {
        var segments = log(1, 2, 8, 9, 8, 9);
        var old = settings("retention.ms", 7 * DAY, "retention.bytes", segments.sizeBytes());
        expect("how many of three segments expire if only the first one is too old, and retention.bytes is the size of the log",
            expired(segments, old, 10))
            .toBe(1, "Too old, or not needed for retention.bytes: one reason is enough.");
    }

    @Test
    @DisplayName("nothing is deleted after a segment that stays")
    @Must("front")
    void onlyFromTheFront() throws IOException {
        expect("how many segments expire. Their newest records are 8, 1, 8 and 8 days old, and retention.ms is 7 days",
            expired(log(1, 2, 8, 9, 1, 2, 2, 2), A_WEEK, 10))
            .ifGot(3, "all old segments are counted. The caller deletes the oldest files, as many as you return: "
                + "the second one, too.")
            .toBe(1, "The second segment stays, so the ones after it stay, too.");
    }

    @Test
    @DisplayName("records that are not committed are never deleted")
    @Must("committed")
    void uncommitted() throws IOException {
        var segments = log(1, 2, 1, 2, 1, 2, 1, 2);
        var facts = "The third segment has a record that is not committed: a follower has not copied it yet.";
        var ofFour = "how many of four segments expire if %s. Each has two records, the log begins at " + START
            + ", and the high watermark is %d";
        expect(ofFour.formatted("all are too old", START + 5), expired(segments, A_WEEK, 100, START + 5))
            .ifGot(4, "the high watermark is not compared with nextOffset() of the segments.").toBe(2, facts);
        expect(ofFour.formatted("all are too old", START + 4), expired(segments, A_WEEK, 100, START + 4))
            .toBe(2, "The high watermark is the first offset that is not committed. The second segment ends there, so all of it is committed.");
        expect(ofFour.formatted("retention.bytes is 0", START + 5), expired(segments, bytes(0), 100, START + 5))
            .toBe(2, facts);
    }

    private static LogSettings bytes(long retentionBytes) {
        return settings("retention.ms", -1, "retention.bytes", retentionBytes);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RetentionCalls.class);
    }
}
