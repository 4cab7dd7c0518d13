package minibroker.log;

import java.io.IOException;
import minibroker.record.BatchFormat;
import minibroker.record.BatchHeader;
import minibroker.segment.Segment;

/** Segments of any size that use no disk space: they know the header of a batch, but its bytes were never written. */
final class Headers {
    private Headers() {}

    /** Lets a segment count a batch. */
    static void add(Segment segment, int sizeInBytes, int records, long maxTimestamp) {
        var header = new BatchHeader(segment.nextOffset(), sizeInBytes - BatchFormat.UNCOUNTED_BYTES, 0, (byte) 2, 0, (short) 0,
            records - 1, maxTimestamp, maxTimestamp, -1, (short) -1, -1, records);
        try {
            var takeIn = Segment.class.getDeclaredMethod("takeIn", BatchHeader.class, int.class);
            takeIn.setAccessible(true);
            takeIn.invoke(segment, header, (int) segment.sizeBytes());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("broken invariant: a segment can count any batch", e);
        }
    }

    /** Returns a segment with one batch, or with none if there are no records. */
    static Segment segment(long baseOffset, int sizeInBytes, int records, long maxTimestamp) throws IOException {
        var segment = new Readings().segment(LogSettings.DEFAULT, baseOffset);
        if (records > 0) {
            add(segment, sizeInBytes, records, maxTimestamp);
        }
        return segment;
    }
}
