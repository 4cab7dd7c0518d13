package ownbroker.checks.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import ownbroker.checks.rules.Batches.Producer;

/** Fills a partition with batches of all kinds, and reads it in between. */
final class PartitionSituations extends Situations {
    private static final int BILLION = 1_000_000_000;

    private final List<Range> ranges = new ArrayList<>();
    private Yours partition;
    private long endOffset;
    private int sequence;

    private record Range(long first, long last) {
        static Range of(Object records) {
            var batch = Batches.viewOf((MemoryRecords) records);
            return new Range(batch.baseOffset(), batch.lastOffset());
        }

        @Override
        public String toString() {
            return first + " to " + last;
        }
    }

    PartitionSituations(Scenario test, String task) {
        super(test);
        Yours.need("Partition", task);
    }

    void storeBatch() throws IOException {
        generate(150, () -> {
            begin();
            for (int left = dice.size(1, 8); left > 0; left--) {
                storeAndCompare();
            }
        });
    }

    private void storeAndCompare() {
        var count = dice.laterOneIn(8) ? dice.oneOf(130, 300) : dice.size(1, 6);
        var baseOffset = dice.oneIn(2) ? 0 : dice.oneOf(List.of(1L, endOffset, endOffset + 1, endOffset + 40, 5L * BILLION));
        var isCompressed = dice.laterOneIn(5);
        var hasId = dice.oneIn(2);
        tell("A %sbatch arrives with the base offset %d and the record count %d%s.", isCompressed ? "compressed " : "",
            baseOffset, count, hasId ? ", from a producer with an id" : "");
        var sent = Batches.of(baseOffset, hasId ? new Producer(7, (short) 0) : Producer.WITHOUT_ID, hasId ? sequence : -1, count,
            dice.oneOf(0, 5, 100), isCompressed ? Compression.gzip().build() : Compression.NONE);
        sequence += hasId ? count : 0;
        var records = Batches.inRequest(sent);
        var batch = Batches.viewOf(records);
        expect("the result", endOffset, partition.call("storeBatch", batch, records),
            "The producer needs the offset of its first record, which is the partition's next free offset.");
        var range = note(count);
        expect("the keys of byLastOffset", ranges.stream().map(Range::last).toList(), List.copyOf(stored().keySet()),
            "endOffset() takes the highest key for the last offset, and reading needs one key for each batch.");
        expect("the offsets in the stored batches", ranges, stored().values().stream().map(Range::of).toList(),
            "A consumer gets only the bytes, and reads the offsets from them.");
        if (!Batches.contentOf(sent).equals(Batches.contentOf((MemoryRecords) stored().get(range.last())))) {
            fail("The stored bytes differ from the producer's in more than the offset.", "A consumer must get what was sent.");
        }
        expect("batch.baseOffset()", range.first(), batch.baseOffset(),
            "Change the batch itself, and not a copy. In lab 33, append keeps this view to tell a retry its offset.");
    }

    void batchesFrom() throws IOException {
        generate(200, () -> {
            begin();
            var lowest = endOffset;
            for (int left = dice.size(1, 3); left > 0; left--) {
                fill();
                for (int reads = dice.size(1, 6); reads > 0; reads--) {
                    read(anyOffset(lowest));
                }
            }
        });
    }

    private void fill() {
        var isLarge = dice.laterOneIn(60);
        for (int left = dice.laterOneIn(60) ? 1_100 : dice.size(0, 4); left > 0; left--) {
            var count = isLarge ? 1 : dice.size(1, 5);
            var records = Batches.plain(0, count, isLarge && ranges.size() < 12 ? 900_000 : 5);
            // A project without storeBatch has its code in append.
            if (Yours.has("Partition", "storeBatch")) {
                partition.call("storeBatch", Batches.viewOf(records), records);
            } else {
                partition.call("append", records);
            }
            note(count);
        }
        expect("endOffset()", endOffset, partition.call("endOffset"), "Look at storeBatch first.");
        tell("The partition's %sbatches have the offsets %s.", isLarge ? "large " : "", shortened(ranges));
    }

    private long anyOffset(long lowest) {
        if (dice.laterOneIn(8)) {
            return dice.oneOf(List.of(Long.MIN_VALUE, -2L, endOffset + 1_000, (1L << 32) + endOffset, Long.MAX_VALUE));
        }
        return dice.oneIn(8) ? dice.oneOf(-1, 0) : lowest + dice.edgeOr(0, (int) (endOffset - lowest) + 1);
    }

    private void read(long offset) {
        tell("A consumer asks for offset %d.", offset);
        var found = new ArrayList<Range>();
        var error = Scenario.errorOf(() -> {
            var batches = (Iterable<?>) partition.call("batchesFrom", offset);
            test.require(batches != null, "batchesFrom returned null", "read loops over the result, even if it's empty.");
            batches.forEach(records -> found.add(Range.of(records)));
        });
        var isValid = offset >= 0 && offset <= endOffset;
        var needed = ranges.stream().filter(range -> range.last() >= offset).toList();
        if (isValid ? error != Errors.NONE || !found.equals(needed) : error != Errors.OFFSET_OUT_OF_RANGE) {
            fail("batchesFrom(%d): expected %s, got %s".formatted(offset,
                isValid ? shortened(needed) : Errors.OFFSET_OUT_OF_RANGE, error == Errors.NONE ? shortened(found) : error),
                isValid ? "A consumer needs all records from its offset on, in order, but no batch that it has finished."
                    : "No consumer of this partition can be at that offset.");
        }
        expect("the number of stored batches", ranges.size(), stored().size(), "Other consumers need these batches, too.");
    }

    private void begin() {
        partition = Yours.create("Partition");
        ranges.clear();
        endOffset = 0;
        sequence = 0;
        // An answer with a field of its own wouldn't know about batches that it hasn't stored.
        if (dice.laterOneIn(5) && Yours.hasOnlyFields("Partition", Set.of("byLastOffset", "sequences", "heapBytes"))) {
            for (int left = dice.oneOf(3, 5); left > 0; left--) {
                var records = Batches.plain(endOffset, BILLION, 5);
                stored().put(note(BILLION).last(), records);
            }
            tell("The partition already has %d records.", endOffset);
        }
    }

    private Range note(int count) {
        ranges.add(new Range(endOffset, endOffset + count - 1));
        endOffset += count;
        return ranges.get(ranges.size() - 1);
    }

    @SuppressWarnings("unchecked")
    private Map<Long, Object> stored() {
        return partition.read("byLastOffset", Map.class);
    }

    private static String shortened(List<Range> all) {
        return all.size() <= 8 ? all.toString()
            : "[%s, %s, %d more, %s]".formatted(all.get(0), all.get(1), all.size() - 3, all.get(all.size() - 1));
    }
}
