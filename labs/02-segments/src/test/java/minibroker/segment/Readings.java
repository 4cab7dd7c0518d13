package minibroker.segment;

import brokerfromscratch.testkit.check.CheckFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.record.BatchStamp;
import minibroker.runtime.Storage;
import minibroker.runtime.StorageFile;

/** Creates batches with readings of refrigerated containers, and log files that contain them. */
final class Readings {
    static final String DIRECTORY = "readings-0";
    static final String LOG = DIRECTORY + "/" + SegmentNames.of(0, SegmentNames.LOG);
    static final String INDEX = DIRECTORY + "/" + SegmentNames.of(0, SegmentNames.INDEX);
    static final String TIME_INDEX = DIRECTORY + "/" + SegmentNames.of(0, SegmentNames.TIME_INDEX);
    /** One index entry for each 200 bytes: with batches of about 100 bytes, every third batch gets one. */
    static final Segment.Limits SPARSE = new Segment.Limits(200, 10_000);

    private Readings() {}

    /** Returns a batch of readings that are one millisecond apart. The first one has this offset and this timestamp. */
    static ByteBuffer batch(long baseOffset, int readings, long timestampMs) {
        var builder = BatchBuilder.startingAt(baseOffset).leaderEpoch(0);
        for (int i = 0; i < readings; i++) {
            builder.append(timestampMs + i, bytes("container-" + (baseOffset + i) % 5), bytes("-18.%d C".formatted(i % 10)));
        }
        return builder.build();
    }

    static ByteBuffer batch(long baseOffset, int readings) {
        return batch(baseOffset, readings, 1_000 + baseOffset);
    }

    /** Returns a batch with so many offsets. Compaction leaves fewer records than offsets, or none; the header keeps them all. */
    static ByteBuffer batch(String kind, long baseOffset, int offsets) {
        var batch = batch(baseOffset, kind.equals("ordinary") ? offsets : 1).putInt(BatchFormat.LAST_OFFSET_DELTA, offsets - 1);
        if (kind.equals("without records")) {
            batch.limit(BatchFormat.HEADER_BYTES).putInt(BatchFormat.RECORD_COUNT, 0)
                .putInt(BatchFormat.BATCH_LENGTH, BatchFormat.HEADER_BYTES - BatchFormat.UNCOUNTED_BYTES);
        } else if (kind.equals("control")) {
            batch.putShort(BatchFormat.ATTRIBUTES, (short) (BatchFormat.CONTROL_BIT | BatchFormat.TRANSACTIONAL_BIT));
        }
        BatchStamp.crc(batch, 0, batch.limit());
        return batch;
    }

    static BatchHeader header(ByteBuffer batch) {
        return BatchHeader.read(batch, 0);
    }

    /** Returns the bytes of all batches, one after the other. */
    static ByteBuffer together(ByteBuffer... batches) {
        var all = ByteBuffer.allocate(Arrays.stream(batches).mapToInt(ByteBuffer::remaining).sum());
        for (var batch : batches) {
            all.put(batch.duplicate());
        }
        return all.flip();
    }

    /** Returns batches of two readings each, starting at offset 0. */
    static ByteBuffer[] batches(int count) {
        var batches = new ByteBuffer[count];
        for (int i = 0; i < count; i++) {
            batches[i] = batch(2L * i, 2);
        }
        return batches;
    }

    /** Creates the log file of segment 0 with these bytes. Replaces an older one. */
    static StorageFile logWith(Storage disk, ByteBuffer bytes) throws IOException {
        disk.createDirectory(DIRECTORY);
        disk.delete(LOG);
        var file = disk.open(LOG);
        file.append(bytes.duplicate());
        return file;
    }

    static byte[] content(Storage disk, String name) throws IOException {
        var file = disk.open(name);
        try {
            var bytes = ByteBuffer.allocate((int) file.size());
            file.read(bytes, 0);
            return bytes.array();
        } finally {
            file.release();
        }
    }

    static byte[] bytes(ByteBuffer buffer) {
        var bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        return bytes;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Returns {@code offset@position} of each batch that a scan visits. */
    static List<String> scan(HeaderScan scan) {
        var visited = new ArrayList<String>();
        while (next(scan)) {
            if (visited.size() == 1_000) {
                throw new CheckFailure("the scan of a few batches", "it ends", "1,000 batches so far: " + visited.subList(0, 5) + " …",
                    "Each call of next() moves on by one batch, and the file has only a few.");
            }
            visited.add(scan.header().baseOffset() + "@" + scan.position());
        }
        return visited;
    }

    private static boolean next(HeaderScan scan) {
        try {
            return scan.next();
        } catch (IOException e) {
            throw new CheckFailure("next()", "true or false", e.toString(), "The disk can read all bytes of this file.\n"
                + CheckFailure.FITS + "a header is read where fewer than 61 bytes are left. Compare before you read. Do not "
                + "catch the exception: it can also mean that the disk is broken.");
        }
    }
}
