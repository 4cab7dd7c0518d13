package minibroker.compaction;

import minibroker.record.Record;

/** Written from the page: remembers the last offset that was read, and decides in one expression. */
public final class Cleaner {
    private final OffsetMap map;
    private long lastRead;

    public Cleaner(OffsetMap lastOffsets, long firstDirtyOffset) {
        map = lastOffsets;
        lastRead = firstDirtyOffset - 1;
    }

    public boolean remember(Record record) {
        boolean hasRoom = record.key() == null || map.put(record.key(), record.offset());
        if (hasRoom) {
            lastRead = record.offset();
        }
        return hasRoom;
    }

    public long endOffset() {
        return lastRead + 1;
    }

    public boolean keeps(Record record, boolean tombstonesExpired) {
        boolean isGone = record.value() == null && tombstonesExpired;
        return record.offset() > lastRead
            || record.key() != null && map.get(record.key()) <= record.offset() && !isGone;
    }
}
