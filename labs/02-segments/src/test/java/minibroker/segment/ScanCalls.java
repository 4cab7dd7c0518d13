package minibroker.segment;

import brokerfromscratch.testkit.random.UpTo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import minibroker.record.BatchFormat;
import minibroker.simulator.SimDisk;

/** The random calls of step 1. One object is one scan. */
public final class ScanCalls {
    private final HeaderScan scan;
    private boolean hasBatch;

    /**
     * Writes three batches, each with a header and so many more bytes.
     *
     * @param skipped  the scan begins after so many of them
     * @param endEarly the scan ends so many bytes before the end of the file
     */
    public ScanCalls(@UpTo(300) int first, @UpTo(70_000) int second, @UpTo(300) int third, @UpTo(3) int skipped,
            @UpTo(400) int endEarly) throws IOException {
        ByteBuffer[] batches = {batch(0, first), batch(1, second), batch(2, third)};
        var log = Readings.together(batches);
        var from = Arrays.stream(batches).limit(skipped).mapToInt(ByteBuffer::limit).sum();
        var end = Math.max(from, log.limit() - endEarly);
        scan = new HeaderScan(new ChunkReader(Readings.logWith(new SimDisk(1), log), end - from, 0), from, end);
    }

    private static ByteBuffer batch(long offset, int bytes) {
        var size = BatchFormat.HEADER_BYTES + bytes;
        return ByteBuffer.allocate(size).put(Readings.batch(offset, 1).limit(BatchFormat.HEADER_BYTES))
            .putInt(BatchFormat.BATCH_LENGTH, size - BatchFormat.UNCOUNTED_BYTES).clear();
    }

    public boolean next() throws IOException {
        var found = scan.next();
        hasBatch |= found;
        return found;
    }

    @Override
    public String toString() {
        return (hasBatch ? "offset " + scan.header().baseOffset() + " at position " + scan.position() + ", " : "")
            + "nextPosition " + scan.nextPosition();
    }
}
