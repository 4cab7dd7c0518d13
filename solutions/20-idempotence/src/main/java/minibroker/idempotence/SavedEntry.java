package minibroker.idempotence;

import java.nio.ByteBuffer;

/**
 * The fields of a {@link ProducerEntry} that only its snapshot shows.
 *
 * <pre>
 *   0    8       10           18          26                  27      28
 *   | id | epoch | end offset | timestamp | forgotten batches | count | batches, the oldest one first
 * </pre>
 *
 * @param endOffset    the first offset after the producer's last batch or marker
 * @param lastSequence -1 if it has written nothing in this epoch
 */
record SavedEntry(short epoch, long endOffset, int lastSequence) {
    static SavedEntry of(ProducerEntry entry) {
        var saved = ByteBuffer.allocate(ProducerEntry.MAX_BYTES);
        entry.write(saved);
        var hasBatch = saved.get(27) > 0;
        var sequence = hasBatch ? BatchMetadata.read(saved.position(saved.position() - BatchMetadata.BYTES)).lastSequence() : -1;
        return new SavedEntry(saved.getShort(8), saved.getLong(10), sequence);
    }
}
