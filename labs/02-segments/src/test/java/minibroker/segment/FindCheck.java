package minibroker.segment;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.segment.Readings.DIRECTORY;
import static minibroker.segment.Readings.INDEX;
import static minibroker.segment.Readings.SPARSE;
import static minibroker.segment.Readings.batch;
import static minibroker.segment.Readings.header;

import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Review;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.io.IOException;
import java.util.List;
import minibroker.simulator.SimDisk;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(2)
@DisplayName("Find an offset")
class FindCheck {
    private final SimDisk disk = new SimDisk(1);

    @BeforeEach
    void directory() throws IOException {
        disk.createDirectory(DIRECTORY);
    }

    private OffsetIndex indexOf(long... offsets) throws IOException {
        var index = new OffsetIndex(disk, INDEX, offsets.length == 0 ? 0 : offsets[0], 8_000);
        index.clear();
        for (int i = 0; i < offsets.length; i++) {
            index.add(offsets[i], 1_000 * (i + 1));
        }
        return index;
    }

    @Test
    @DisplayName("floor returns the last entry whose key is not greater, or -1")
    @Must("find-floor")
    void floor() throws IOException {
        var index = indexOf(5, 9, 30, 31, 70);
        var wanted = List.of(4, 5, 6, 29, 30, 31, 69, 70, 1_000);
        var entries = List.of(-1, 0, 0, 1, 2, 3, 3, 4, 4);
        for (int i = 0; i < wanted.size(); i++) {
            expect("floor(" + wanted.get(i) + ") of the keys 5, 9, 30, 31, 70", index.floor(wanted.get(i))).toBe(entries.get(i),
                "floor(6) is entry 0, for example, because its key 5 is the last one that is not greater than 6. If all keys are"
                    + " greater, the answer is -1.");
        }
        expect("floor(2147483650) of the keys 2147483600, 2147483640, 2147483660",
            indexOf(2_147_483_600L, 2_147_483_640L, 2_147_483_660L).floor(2_147_483_650L)).toBe(1,
            "A key does not fit into an int. In the index of timestamps, none does.");
        expect("floor(7) of an empty index", indexOf().floor(7)).toBe(-1, "There is no entry, so the answer is -1.");
    }

    @Test
    @DisplayName("floor halves the range")
    @Must("find-halving")
    void halving() throws IOException {
        var counted = new CountedIndex(disk);
        for (int key = 0; key < 1_000; key++) {
            counted.add(key);
        }
        expect("floor(700) of 1,000 entries 0, 1, 2 …", counted.floor(700)).toBe(700, "The entry that has exactly this key.");
        expect("calls of key(entry)", counted.calls).toSatisfy(counted.calls <= 30, "at most 30",
            "The keys are sorted. One look at the entry in the middle excludes half of them, so ten looks are enough.");
    }

    /** Counts how often an entry is read. */
    private static final class CountedIndex extends SparseIndex {
        private int calls;

        CountedIndex(SimDisk disk) throws IOException {
            super(disk, INDEX, 0, 4, 40_000);
            clear();
        }

        void add(int key) {
            var start = addSlot();
            memory().putInt(start, key);
        }

        @Override
        long key(int entry) {
            calls++;
            return offset(entry);
        }

        @Override
        long offset(int entry) {
            return memory().getInt(slot(entry));
        }

        @Override
        boolean isInRange(int entry) {
            return true;
        }

        @Override
        boolean ascends(int entry) {
            return true;
        }
    }

    @Test
    @DisplayName("each offset is found in the batch that contains it")
    @Must("find-batch")
    void findsEach() throws IOException {
        var segment = Segment.create(disk, DIRECTORY, 0, SPARSE);
        for (int i = 0; i < 20; i++) {
            append(segment, 2L * i, 2);
        }
        segment = openedAgain(segment);
        for (long offset : new long[] {0, 1, 2, 13, 21, 38, 39}) {
            expect("positionOf(" + offset + ")", segment.positionOf(offset)).toBe(offset / 2 * batch(0, 2).limit(),
                "Each batch has two offsets: 12 and 13, for example. A batch is the right one if its last offset is >= the wanted one.");
        }
    }

    @Test
    @DisplayName("offsets do not fit into an int")
    @Must("find-batch")
    void largeOffsets() throws IOException {
        var base = 3_000_000_000L;
        var segment = Segment.create(disk, DIRECTORY, base, SPARSE);
        for (int i = 0; i < 20; i++) {
            append(segment, base + 2L * i, 2);
        }
        segment.close();
        expect("positionOf(3000000013) of a segment that starts at offset 3000000000",
            Segment.open(disk, DIRECTORY, base, SPARSE).positionOf(base + 13)).toBe(6L * batch(0, 2).limit(),
            "Keep offsets and keys as long.");
    }

    @Test
    @DisplayName("an offset that was compacted away is found in the next batch")
    @Must("find-batch")
    void gap() throws IOException {
        var segment = Segment.create(disk, DIRECTORY, 0, SPARSE);
        append(segment, 0, 3);
        var position = segment.sizeBytes();
        append(segment, 50, 1);
        segment = openedAgain(segment);
        expect("positionOf(10), if the offsets 3 to 49 no longer exist", positionOrError(segment, 10)).toBe("" + position,
            "Compaction (lab 11) removes records. The first batch whose last offset is at least 10 is the right one, even if 10 is"
                + " not in it.");
    }

    private static String positionOrError(Segment segment, long offset) {
        try {
            return String.valueOf(segment.positionOf(offset));
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    @Test
    @DisplayName("the walk starts where the index says")
    @Review
    void readsLittle() throws IOException {
        var segment = Segment.create(disk, DIRECTORY, 0, SPARSE);
        for (int i = 0; i < 2_000; i++) {
            append(segment, 2L * i, 2);
        }
        segment.close();
        var reads = new WatchedReads();
        segment = Segment.open(reads.of(disk), DIRECTORY, 0, SPARSE);
        segment.positionOf(2_001);
        reads.bytesSinceLastAsked();
        segment.positionOf(3_001);
        var read = reads.bytesSinceLastAsked();
        expect("bytes read from the log to find offset 3001 of 4000", read).toSatisfy(read <= 20_000,
            "at most 20,000 of " + segment.sizeBytes(), "`scan` already starts at the right place. Do not start a new one at 0.");
    }

    @Test
    @DisplayName("a damaged file is reported, not answered with a wrong position")
    @Must("find-batch")
    void damaged() throws IOException {
        var file = Readings.logWith(disk, Readings.together(Readings.batches(4)));
        var batches = new BatchFile(file, 0);
        batches.takeIn(header(batch(0, 2)), 0);
        batches.takeIn(header(batch(8, 2)), batch(0, 2).limit());
        var indexes = new SegmentIndexes(disk, DIRECTORY, 0, SPARSE);
        indexes.clear();
        String message = null;
        try {
            new BatchLookup(batches, indexes, why -> {}).positionOf(7);
        } catch (IOException e) {
            message = e.getMessage();
        }
        expect("the message of the IOException", message).toSatisfy(message != null && message.contains("damaged"),
            "one that says what is damaged", "The scan has ended without finding the offset: throw noBatchFor(offset, scan).");
    }

    private static void append(Segment segment, long baseOffset, int readings) throws IOException {
        var batch = batch(baseOffset, readings);
        segment.append(batch.duplicate(), List.of(header(batch)));
    }

    /** A segment remembers where it last read and wrote. After it is opened again, it has to search. */
    private Segment openedAgain(Segment segment) throws IOException {
        segment.close();
        return Segment.open(disk, DIRECTORY, 0, SPARSE);
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(FindCalls.class, 100);
    }
}
