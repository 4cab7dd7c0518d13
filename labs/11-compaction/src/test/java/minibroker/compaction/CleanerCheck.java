package minibroker.compaction;

import static brokerfromscratch.testkit.check.Expect.expect;
import static minibroker.compaction.SmallLog.record;

import brokerfromscratch.testkit.LabCommand;
import brokerfromscratch.testkit.check.Must;
import brokerfromscratch.testkit.check.RandomCheck;
import brokerfromscratch.testkit.check.Step;
import brokerfromscratch.testkit.random.RandomCalls;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import minibroker.record.Record;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@Step(1)
@DisplayName("Step 1: Choose the records that stay")
class CleanerCheck {
    private static final long FAR = 3_000_000_000L;                    // larger than an int

    /** The log on the page. */
    private static final List<Record> LOG = List.of(record(0, "a", "1"), record(1, "b", "1"), record(2, "a", "2"),
        record(3, "c", "1"), record(4, "b", null), record(5, "a", "3"), record(6, "c", "2"), record(7, "d", "1"));
    private static final String LOG_IS = "From offset 0, the log is a=1, b=1, a=2, c=1, b=null, a=3, c=2, d=1. ";

    private static Cleaner afterFirstPass(List<Record> records, long firstDirtyOffset) {
        return afterFirstPass(new Cleaner(SmallLog.mapFor(100), firstDirtyOffset), records);
    }

    private static Cleaner afterFirstPass(Cleaner cleaner, List<Record> records) {
        for (var record : records) {
            expect("remember(record %d)".formatted(record.offset()), cleaner.remember(record))
                .toBe(true, record.key() == null ? "This record has no key, so it needs no room in the map."
                    : "The map has room for 100 keys.");
        }
        return cleaner;
    }

    private static List<Long> kept(Cleaner cleaner, List<Record> records, boolean tombstonesExpired) {
        return records.stream().filter(record -> cleaner.keeps(record, tombstonesExpired)).map(Record::offset).toList();
    }

    @Test
    @DisplayName("the last record of each key stays")
    @Must("last")
    void last() {
        var map = SmallLog.mapFor(100);
        var cleaner = afterFirstPass(new Cleaner(map, 0), LOG);
        expect("the offsets of the records that stay", kept(cleaner, LOG, false))
            .ifSo(map.get(record(0, "a", "1").key()) == 0 && map.get(record(0, "b", "1").key()) == 1,
                "the map keeps the first offset of each key, and not the last one.")
            .ifGot(List.of(5L, 6L, 7L), "the tombstone of b is removed although it has not expired.")
            .toBe(List.of(4L, 5L, 6L, 7L), LOG_IS + "The last records are b at 4, a at 5, c at 6 and d at 7. The first pass has "
                + "read all eight, and the tombstone has not expired.");
        expect("endOffset()", cleaner.endOffset()).toBe(8L, "The first pass has read the records 0 to 7.");
    }

    @Test
    @DisplayName("a record without a newer one stays, however old it is")
    @Must("last")
    void compactedBefore() {
        var old = record(17, "container-7", "-18");
        expect("endOffset() before the first pass", new Cleaner(SmallLog.mapFor(1), FAR).endOffset()).toBe(FAR,
            "The first pass begins at firstDirtyOffset, and has not read anything yet.");
        var cleaner = afterFirstPass(List.of(record(FAR, "container-1", "-20")), FAR);
        expect("endOffset()", cleaner.endOffset()).toBe(FAR + 1, "The first pass has read record %d.".formatted(FAR));
        expect("keeps(record 17)", cleaner.keeps(old, false))
            .ifSo(cleaner.keeps(record(FAR, "container-1", "-20"), false)
                && afterFirstPass(List.of(old), 17).keeps(old, false), "a record is removed if its key is not in the map.")
            .toBe(true, "Record 17 is from an earlier compaction, and has the key container-7. The first pass reads only the "
                + "new records, and none of them has this key. So this is still its last record.");
        expect("keeps(record 18)", cleaner.keeps(record(18, "container-1", "-19"), false)).toBe(false,
            "Record 18 is from an earlier compaction. The first pass has read a newer one with its key, at %d.".formatted(FAR));
    }

    @Test
    @DisplayName("two keys are the same if all their bytes are")
    @Must("last")
    void keysAreBytes() {
        expectTwoKeys("the bytes 01 and 02", new byte[] {1}, new byte[] {2});
        expectTwoKeys("the bytes c8 and c9, which are not valid UTF-8", new byte[] {(byte) 0xc8}, new byte[] {(byte) 0xc9});
        expectTwoKeys("\"Aa\" and \"BB\"", new byte[] {'A', 'a'}, new byte[] {'B', 'B'});
        expectTwoKeys("\"a\" and \"A\"", new byte[] {'a'}, new byte[] {'A'});
        var longKey = new byte[300];
        longKey[299] = 1;
        expectTwoKeys("300 bytes each, of which only the last one differs", new byte[300], longKey);
    }

    private static void expectTwoKeys(String keys, byte[] first, byte[] second) {
        var cleaner = afterFirstPass(inOneBatch(first, second, first), 0);
        expect("the offsets of the records that stay, if the two keys are " + keys,
            kept(cleaner, inOneBatch(first, second, first), false))
            .toBe(List.of(1L, 2L), "Records 0 and 2 have the first key, and record 1 has the second. As in a batch, each key "
                + "is a slice of one larger array, and each pass reads new objects.");
    }

    /** Returns a record for each key. The keys have the same length. */
    private static List<Record> inOneBatch(byte[]... keys) {
        var length = keys[0].length;
        var batch = ByteBuffer.allocate(keys.length * length);
        Arrays.stream(keys).forEach(batch::put);
        return IntStream.range(0, keys.length)
            .mapToObj(i -> new Record(i, 0, batch.slice(i * length, length), ByteBuffer.allocate(1), List.of())).toList();
    }

    @Test
    @DisplayName("a record without a key goes")
    @Must("keyless")
    void withoutKey() {
        var records = List.of(record(0, "a", "1"), record(1, null, "1"), record(2, "b", "1"));
        expect("the offsets of the records that stay", kept(afterFirstPass(records, 0), records, false)).toBe(List.of(0L, 2L),
            "The first pass has read the records 0 to 2, whose keys are a, null and b. Record 1 has no key, so nothing can ever "
                + "replace it. It was written before the topic was compacted.");
    }

    @Test
    @DisplayName("everything that the first pass has not read stays")
    @Must("unread")
    void unread() {
        var cleaner = new Cleaner(SmallLog.mapFor(4), 0);              // three keys, because a quarter stays free
        var read = 0;
        while (read < LOG.size() && cleaner.remember(LOG.get(read))) {
            read++;
        }
        expect("the records for which remember returned true", read).toBe(7,
            LOG_IS + "The map has room for three keys: a, b and c. The record at 7 has the key d.");
        expect("endOffset()", cleaner.endOffset())
            .ifGot(8L, "endOffset moves even if there was no room for the key.")
            .toBe(7L, "There was no room for the key of record 7, so the first pass has not read it. The next compaction "
                + "begins there.");
        expect("keeps(record 9, true)", cleaner.keeps(record(9, "a", null), true))
            .ifSo(cleaner.keeps(record(9, "a", "4"), true), "tombstones are removed even if the first pass has not read them.")
            .toBe(true, "Record 9 is an expired tombstone of a, but the first pass has ended at 7. So older values of a stay, "
                + "and without the tombstone, a deleted key would come back.");
        expect("keeps(record 10, false)", cleaner.keeps(record(10, null, "1"), false)).toBe(true,
            "Record 10 has no key, but the first pass has ended at 7 and has not read it. The next compaction decides.");
    }

    @Test
    @DisplayName("a tombstone stays until it has expired")
    @Must("tombstone")
    void tombstone() {
        var cleaner = afterFirstPass(LOG, 0);
        expect("keeps(record 4, false)", cleaner.keeps(LOG.get(4), false))
            .ifSo(afterFirstPass(List.of(record(4, "b", "2")), 0).keeps(record(4, "b", "2"), false),
                "a tombstone is removed although it has not expired.")
            .toBe(true,
                "Record 4 is a tombstone, and the last record of b. A reader that has seen b=1 must learn that b was deleted.");
        expect("keeps(record 4, true)", cleaner.keeps(LOG.get(4), true))
            .ifSo(!cleaner.keeps(LOG.get(1), true),
                "a tombstone that is the last record of its key stays, even if it has expired.")
            .toBe(false, "Record 4 is an expired tombstone, and the first pass has read it. If it stayed, the log would grow "
                + "with each key that was ever deleted.");
        expect("keeps(record 5, true)", cleaner.keeps(LOG.get(5), true)).toBe(true,
            "Record 5 is the last record of its key, and has a value. Only tombstones expire.");
    }

    @Test
    @DisplayName("an expired tombstone from an earlier compaction goes")
    @Must("tombstone")
    void oldTombstone() {
        var cleaner = afterFirstPass(List.of(record(100, "container-1", "-20")), 100);
        expect("keeps(record 17, true)", cleaner.keeps(record(17, "container-7", null), true))
            .ifSo(!afterFirstPass(LOG, 0).keeps(LOG.get(4), true), "only tombstones whose key is in the map can expire.")
            .toBe(false, "Record 17 is an expired tombstone. The first pass began at 100 and has not seen its key, but an "
                + "earlier compaction has removed the older values. So nobody needs it.");
        expect("keeps(record 17, false)", cleaner.keeps(record(17, "container-7", null), false)).toBe(true,
            "Record 17 is a tombstone from an earlier compaction. It is the last record of its key, and has not expired yet.");
    }

    @Test
    @DisplayName("a reader finds the same last values after each of many compactions")
    @Must("last")
    void manyCompactions() {
        for (int seed = 1; seed <= 100; seed++) {
            var random = new Random(seed);
            var log = new SmallLog();
            var expected = new TreeMap<String, String>();
            for (int round = 1; round <= 6; round++) {
                for (int i = 0; i < 6; i++) {
                    var key = String.valueOf((char) ('a' + random.nextInt(6)));
                    var value = random.nextInt(3) == 0 ? null : round + "." + i;
                    log.append(key, value);
                    if (value == null) {
                        expected.remove(key);
                    } else {
                        expected.put(key, value);
                    }
                }
                log.compact(2 + random.nextInt(6), round, random.nextInt(2));
                expect("the last values with seed %d".formatted(seed), log.table()).toBe(expected,
                    "A reader must find the same values as before the last compaction. For %s, these are its calls:%n%s"
                        .formatted(LabCommand.typed("jshell 11"), log.calls()));
            }
        }
    }

    @RandomCheck
    void randomCalls() {
        RandomCalls.compare(CleanerCalls.class, 100);
    }
}
