package minibroker.simulator;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/**
 * The bytes of one simulated file: as they were written, and as they would be after a power loss now.
 *
 * <pre>
 *   written   |======== same ========|---- not forced yet ----|
 *   forced    |======== same ========|-- truncatedTail --|        removed by a truncation that is not forced yet
 *             0                  equalUpTo
 * </pre>
 *
 * A file that only grows has no truncated tail, so an append only copies its bytes.
 */
final class FileContent implements Inode {
    static final int SECTOR_BYTES = 512;

    private static final byte[] NOTHING = {};

    private byte[] written = NOTHING;
    private int size;
    private int equalUpTo;
    private byte[] truncatedTail = NOTHING;
    long lastModifiedMs;
    int names;                         // number of directory entries for this file
    int handles;                       // number of times it is open

    int size() {
        return size;
    }

    void append(ByteBuffer bytes, int count) {
        if (size + count > written.length) {
            written = Arrays.copyOf(written, Math.max(size + count, Math.max(64, 2 * written.length)));
        }
        bytes.get(written, size, count);
        size += count;
    }

    ByteBuffer view(int position, int count) {
        return ByteBuffer.wrap(written, position, count);
    }

    void truncate(int newSize) {
        if (newSize < equalUpTo) {
            truncatedTail = forcedBytes(newSize);
            equalUpTo = newSize;
        }
        size = newSize;
    }

    void force() {
        equalUpTo = size;
        truncatedTail = NOTHING;
    }

    boolean isForced() {
        return equalUpTo == size && truncatedTail.length == 0;
    }

    @Override
    public void losePower(SplittableRandom random, Supplier<PowerLoss> chance) {
        if (!isForced()) {
            var survival = chance.get();
            var image = forcedBytes(0);
            var left = Arrays.copyOf(image, survival.length(image.length, size, random));      // missing sectors read as zeros
            for (int sector = equalUpTo / SECTOR_BYTES * SECTOR_BYTES; sector < left.length; sector += SECTOR_BYTES) {
                if (survival.next(random)) {
                    copyWritten(left, sector);
                }
            }
            written = left;
            size = left.length;
            force();
        }
    }

    private void copyWritten(byte[] target, int sector) {
        var end = Math.min(sector + SECTOR_BYTES, Math.min(size, target.length));
        if (sector < end) {
            System.arraycopy(written, sector, target, sector, end - sector);
        }
    }

    /** Returns the forced bytes from {@code position} on, which must be in the part that is equal. */
    private byte[] forcedBytes(int position) {
        var bytes = Arrays.copyOfRange(written, position, equalUpTo + truncatedTail.length);
        System.arraycopy(truncatedTail, 0, bytes, equalUpTo - position, truncatedTail.length);
        return bytes;
    }
}
