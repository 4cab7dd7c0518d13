package brokerfromscratch.checks.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import minibroker.runtime.Storage;
import minibroker.segment.SegmentNames;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * One file that was removed, emptied, filled with zeros or cut.
 *
 * @param soundBytes how much of its beginning is left
 */
record FileDamage(String path, Kind kind, byte[] original, int soundBytes) {
    enum Kind { REMOVED, EMPTIED, ZEROED, CUT, CUT_AFTER_A_BATCH }

    /** Damages the file in a random way. */
    static FileDamage inflict(Storage disk, String path, SplittableRandom random) throws IOException {
        var original = read(disk, path);
        var kind = Kind.values()[random.nextInt(Kind.values().length)];
        var anyPosition = random.nextInt(Math.max(1, original.length));
        var soundBytes = switch (kind) {
            case REMOVED, EMPTIED, ZEROED -> 0;
            case CUT -> anyPosition;
            case CUT_AFTER_A_BATCH -> path.endsWith(SegmentNames.LOG) ? batches(original, anyPosition).validBytes() : anyPosition;
        };
        write(disk, path, kind == Kind.ZEROED ? new byte[original.length] : Arrays.copyOf(original, soundBytes));
        if (kind == Kind.REMOVED) {
            disk.delete(path);
        }
        disk.forceDirectory(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
        return new FileDamage(path, kind, original, soundBytes);
    }

    void undo(Storage disk) throws IOException {
        write(disk, path, original);
    }

    /** Returns the offsets of the batches that a damaged segment has lost, in ascending order. */
    List<Long> lostOffsets() {
        var offsets = new ArrayList<Long>();
        batches(original, original.length).batches().forEach(batch -> offsets.add(batch.baseOffset()));
        batches(original, soundBytes).batches().forEach(batch -> offsets.remove(0));
        return offsets;
    }

    private static MemoryRecords batches(byte[] segment, int length) {
        return MemoryRecords.readableRecords(ByteBuffer.wrap(segment, 0, length));
    }

    private static byte[] read(Storage disk, String path) throws IOException {
        var file = disk.open(path);
        var bytes = ByteBuffer.allocate((int) file.size());
        file.read(bytes, 0);
        file.release();
        return bytes.array();
    }

    private static void write(Storage disk, String path, byte[] bytes) throws IOException {
        var file = disk.open(path);
        file.truncate(0);
        file.append(ByteBuffer.wrap(bytes));
        file.force();
        file.release();
    }
}
