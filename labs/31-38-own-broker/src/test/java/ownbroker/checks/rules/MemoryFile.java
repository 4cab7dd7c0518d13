package ownbroker.checks.rules;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Arrays;

/** Takes the place of an empty journal's file, so that thousands of entries cost no time. It knows what a power loss leaves. */
final class MemoryFile extends RandomAccessFile {
    private byte[] bytes = new byte[0];
    private int length;
    private int position;
    private int forcedLength;
    private int shortestLength;

    private MemoryFile(Path file) throws IOException {
        super(file.toFile(), "rw");
    }

    /** @param journal has just been created in this folder */
    static MemoryFile putInto(Yours journal, Path folder) throws IOException {
        Scenario.close(journal);
        var file = new MemoryFile(folder.resolve("journal"));
        journal.write("file", file);
        Sandbox.current().after(Sandbox.FORCE, () -> file.forcedLength = file.length);
        return file;
    }

    /** Returns how many bytes would survive a power loss. */
    int forcedLength() {
        return forcedLength;
    }

    /** Returns the smallest length that the file has had since {@link #resetShortest}. */
    int shortestLength() {
        return shortestLength;
    }

    void resetShortest() {
        shortestLength = length;
    }

    @Override
    public long length() {
        return length;
    }

    @Override
    public void setLength(long newLength) {
        length = Math.toIntExact(newLength);
        if (length > bytes.length) {
            bytes = Arrays.copyOf(bytes, 2 * length);
        }
        forcedLength = Math.min(forcedLength, length);
        shortestLength = Math.min(shortestLength, length);
    }

    @Override
    public void seek(long newPosition) {
        position = Math.toIntExact(newPosition);
    }

    @Override
    public void write(byte[] source) {
        write(source, 0, source.length);
    }

    @Override
    public void write(byte[] source, int offset, int count) {
        setLength(Math.max(length, position + count));
        System.arraycopy(source, offset, bytes, position, count);
        position += count;
    }

    @Override
    public int read(byte[] target, int offset, int maxCount) {
        var count = Math.min(maxCount, length - position);
        if (count <= 0) {
            return maxCount == 0 ? 0 : -1;
        }
        System.arraycopy(bytes, position, target, offset, count);
        position += count;
        return count;
    }
}
