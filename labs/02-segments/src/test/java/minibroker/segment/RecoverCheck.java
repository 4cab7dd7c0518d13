package minibroker.segment;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.segment.Readings.DIRECTORY;
import static minibroker.segment.Readings.LOG;
import static minibroker.segment.Readings.SPARSE;
import static minibroker.segment.Readings.batch;
import static minibroker.segment.Readings.batches;
import static minibroker.segment.Readings.bytes;
import static minibroker.segment.Readings.content;
import static minibroker.segment.Readings.header;
import static minibroker.segment.Readings.logWith;
import static minibroker.segment.Readings.together;

import brokerfromscratch.testkit.check.Bytes;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import brokerfromscratch.testkit.story.Stories;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import minibroker.record.BatchFormat;
import minibroker.simulator.SimDisk;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(3)
@DisplayName("Cut off the torn tail")
class RecoverCheck {
    private final SimDisk disk = new SimDisk(1);
    private final ByteBuffer[] five = batches(5);
    private final int batchBytes = five[0].limit();
    private final List<Long> visited = new ArrayList<>();
    private final List<Long> visitedTooEarly = new ArrayList<>();
    private Segment segment;

    /** Recovers a segment whose log file has these bytes, and whose index files are empty, as after a crash. */
    private long recover(ByteBuffer log) throws IOException {
        logWith(disk, log).release();
        new SegmentIndexes(disk, DIRECTORY, 0, SPARSE).clear();
        segment = Segment.open(disk, DIRECTORY, 0, SPARSE);
        return segment.recover((header, position) -> {
            visited.add(header.baseOffset());
            if (segment.nextOffset() < header.nextOffset()) {
                visitedTooEarly.add(header.baseOffset());
            }
        });
    }

    /** Checks {@code forEachSound} alone, because {@code recover} may still be open. */
    private void isSound(ByteBuffer log, int batches, String suspicion) throws IOException {
        logWith(disk, log).release();
        new SegmentIndexes(disk, DIRECTORY, 0, SPARSE).clear();
        expect("the batches that forEachSound visits", (int) Segment.open(disk, DIRECTORY, 0, SPARSE).soundEnd() / 2)
            .toBe(batches, suspicion);
    }

    /** Checks that only the first {@code count} of the five batches are left in the file. */
    private void keeps(int count, String suspicion) throws IOException {
        var expected = bytes(together(Arrays.copyOf(five, count)));
        Bytes.expect("the log file", content(disk, LOG), expected, Bytes.Layout.BATCHES, suspicion);
    }

    @Test
    @DisplayName("the file ends after the last complete batch")
    @Must("cut-torn")
    void torn() throws IOException {
        recover(together(five));
        keeps(5, "All five batches are complete, so nothing may be removed. But cutTail() removes everything after the last batch"
            + " that you have added: do you call takeIn for each of them?");
        for (int present : new int[] {20, 61, batchBytes - 1}) {
            var removed = recover(together(five[0], five[1], five[2].duplicate().limit(present)));
            keeps(2, "Of the third batch, only " + present + " bytes were written. Remove these bytes and nothing else.");
            expect("the result of recover", removed).toBe((long) present, "It returns how many bytes were removed.");
        }
    }

    @Test
    @DisplayName("a batch whose bytes have changed does not count")
    @Must("cut-crc")
    void changedBit() throws IOException {
        var log = together(five);
        var at = 4 * batchBytes + BatchFormat.HEADER_BYTES + 3;
        log.put(at, (byte) (log.get(at) ^ 1));
        var suspicion = "The last batch is complete, but one bit of it has changed. Only its CRC shows that: ask isSound.";
        isSound(log, 4, suspicion);
        recover(log);
        keeps(4, suspicion);
    }

    @Test
    @DisplayName("nothing after the first bad batch is kept")
    @Must("cut-rest")
    void nothingAfterAGap() throws IOException {
        var log = together(five).put(batchBytes + BatchFormat.HEADER_BYTES + 3, (byte) 99);
        var suspicion = "The second batch is damaged. A consumer that continues after it would not notice that readings are"
            + " missing, so stop there, even if the other three are sound.";
        isSound(log, 1, suspicion);
        recover(log);
        keeps(1, suspicion);
    }

    @Test
    @DisplayName("after that, the segment can be used again")
    @Must("cut-grow")
    void canBeUsed() throws IOException {
        recover(together(five[0], five[1], five[2].duplicate().limit(33)));
        expect("nextOffset()", segment.nextOffset()).toBe(4L,
            "The segment does not know the batches that it has kept. Call takeIn(header, position) for each of them.");
        expect("maxTimestamp()", segment.maxTimestamp()).toBe(1_003L,
            "The segment knows its batches, but its index is empty. Call the segment's own takeIn: it adds a batch to both.");
        expect("needsRecovery()", segment.needsRecovery()).toBe(false, "Set the field when everything is done.");
        var again = batch(4, 1);
        var position = segment.append(again.duplicate(), List.of(header(again)));
        expect("the position of the next batch", position).toBe(2 * batchBytes, "It starts directly after the last complete one.");
        expect("positionOf(4)", segment.positionOf(4)).toBe(2L * batchBytes, "The new batch has this offset now.");
    }

    @Test
    @DisplayName("the visitor sees each batch that stays, after the segment knows it")
    @Must("cut-grow")
    void visitor() throws IOException {
        recover(together(five[0], five[1], five[2], five[3].duplicate().limit(70)));
        expect("base offsets that the visitor has seen", visited).toBe(List.of(0L, 2L, 4L),
            "Later layers build their own state from these calls, for example what is known about producers (lab 20).");
        expect("batches that were visited too early", visitedTooEarly).toBe(List.of(),
            "Call takeIn first, then the visitor: it may ask the segment about this batch.");
    }

    @Test
    @DisplayName("a disk error removes nothing")
    @Must("cut-torn")
    void diskError() throws IOException {
        recover(together(five));
        var reads = new WatchedReads();
        segment = Segment.open(reads.of(disk), DIRECTORY, 0, SPARSE);
        reads.failFrom(2L * batchBytes);
        var thrown = false;
        try {
            segment.recover((header, position) -> {});
        } catch (IOException e) {
            thrown = true;
        }
        expect("recover threw the IOException", thrown).toBe(true, "It was caught somewhere. Do not catch it: the caller must know.");
        expect("bytes in the log file", content(disk, LOG).length).toBe(5 * batchBytes,
            "The batches are complete. The disk could not read them now, but perhaps it can later.");
    }

    @Test
    @DisplayName("after any power loss, the log is a beginning of what was written, with everything that was forced")
    @Must("cut-torn")
    void anyCrash() {
        Stories.check(100, new CrashStory());
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(RecoverCalls.class, 60);
    }
}
