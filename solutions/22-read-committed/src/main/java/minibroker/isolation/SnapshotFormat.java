package minibroker.isolation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.zip.CRC32C;
import minibroker.runtime.StorageFile;

/**
 * The bytes of an {@link IndexSnapshot} in an {@link AbortFile}.
 *
 * <pre>
 *   a snapshot      int32 CRC-32C of the rest │ int32 count │ count transactions
 *   a transaction   int64 producerId │ int64 firstOffset │ int64 markerOffset, or -1 if it is open
 * </pre>
 */
final class SnapshotFormat {
    static final int HEADER_BYTES = 2 * Integer.BYTES;

    private static final int BYTES_PER_TRANSACTION = 3 * Long.BYTES;

    private SnapshotFormat() {}

    static int sizeOf(IndexSnapshot snapshot) {
        return HEADER_BYTES + snapshot.transactions().size() * BYTES_PER_TRANSACTION;
    }

    static ByteBuffer bytesOf(IndexSnapshot snapshot) {
        var out = ByteBuffer.allocate(sizeOf(snapshot)).putInt(0).putInt(snapshot.transactions().size());
        for (var range : snapshot.transactions()) {
            out.putLong(range.producerId()).putLong(range.firstOffset()).putLong(range.markerOffset());
        }
        out.flip();
        return out.putInt(0, crc(out));
    }

    /** Reads the snapshot at this position, and throws if it is incomplete or damaged. */
    static IndexSnapshot read(StorageFile file, long position) throws IOException {
        var in = checkedBytes(file, position).position(HEADER_BYTES);
        var ranges = new ArrayList<TransactionRange>();
        while (in.hasRemaining()) {
            ranges.add(new TransactionRange(in.getLong(), in.getLong(), in.getLong()));
        }
        return new IndexSnapshot(ranges);
    }

    private static ByteBuffer checkedBytes(StorageFile file, long position) throws IOException {
        var header = ByteBuffer.allocate(HEADER_BYTES);
        file.read(header, position);
        var size = HEADER_BYTES + (long) header.getInt(Integer.BYTES) * BYTES_PER_TRANSACTION;
        if (size >= HEADER_BYTES && size <= file.size() - position) {
            var bytes = ByteBuffer.allocate((int) size);
            file.read(bytes, position);
            if (crc(bytes.rewind()) == bytes.getInt(0)) {
                return bytes;
            }
        }
        throw new IOException("%s is damaged at position %d".formatted(file.name(), position));
    }

    private static int crc(ByteBuffer snapshot) {
        var crc = new CRC32C();
        crc.update(snapshot.duplicate().position(Integer.BYTES));
        return (int) crc.getValue();
    }
}
