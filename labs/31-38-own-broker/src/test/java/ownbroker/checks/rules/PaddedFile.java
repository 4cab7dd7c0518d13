package ownbroker.checks.rules;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;

/** A short file that pretends to continue with zeros, so that a test needs no gigabytes on the disk. */
final class PaddedFile extends RandomAccessFile {
    private final long length;
    private int longestRead;

    PaddedFile(Path file, long length) throws IOException {
        super(file.toFile(), "rw");
        this.length = length;
    }

    /** Returns true if it has been read, but never all at once. Reads through its channel aren't seen. */
    boolean wasReadInParts() {
        return longestRead > 0 && longestRead < length;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public int read(byte[] target, int offset, int maxCount) throws IOException {
        longestRead = Math.max(longestRead, maxCount);
        var position = getFilePointer();
        if (position < super.length() || position >= length) {
            return super.read(target, offset, maxCount);
        }
        var count = (int) Math.min(maxCount, length - position);
        Arrays.fill(target, offset, offset + count, (byte) 0);
        seek(position + count);
        return count;
    }
}
