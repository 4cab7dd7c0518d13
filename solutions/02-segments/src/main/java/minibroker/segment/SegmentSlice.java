package minibroker.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import minibroker.runtime.StorageFile;

/**
 * A range of bytes of a segment that was not read yet. It starts with a complete batch, and the last batch may be cut off.
 * The slice holds a reference to its file, so the bytes stay readable after the segment is deleted. The receiver must
 * release the file.
 *
 * @param file     the segment's log file
 * @param position first byte
 * @param size     bytes; 0 if there is nothing to read
 */
public record SegmentSlice(StorageFile file, long position, int size) {
    /** Copies the slice into the heap, or only its first {@code maxBytes}, and releases the file. */
    public ByteBuffer readAndRelease(long maxBytes) throws IOException {
        try (file) {
            var bytes = ByteBuffer.allocate((int) Math.min(size, maxBytes));
            file.read(bytes, position);
            return bytes.flip();
        }
    }

    /** Returns this slice without a batch that is cut off. It reads all headers, and the result takes over the reference. */
    public SegmentSlice completeBatches() throws IOException {
        var start = (int) position;
        var scan = new HeaderScan(new ChunkReader(file, size, ChunkReader.FAR_BYTES), start, start + size);
        try {
            while (scan.next()) {}
        } catch (IOException e) {
            file.release();
            throw e;
        }
        return new SegmentSlice(file, position, scan.nextPosition() - start);
    }
}
