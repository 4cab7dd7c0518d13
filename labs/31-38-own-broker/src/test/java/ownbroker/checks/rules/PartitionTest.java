package ownbroker.checks.rules;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("32")
@DisplayName("Lab 32, steps 1 and 2: Partition.storeBatch and batchesFrom")
class PartitionTest extends Scenario {
    private Yours partition;

    @BeforeEach
    void start() {
        partition = Yours.create("Partition");
    }

    @Test
    @Order(1)
    @Tag("32-store-batch")
    @DisplayName("each record gets the next offset, and the producer learns the first")
    void offsets() {
        Yours.need("Partition", "storeBatch");
        var why = "The producer needs the offset of its first record, which is the partition's next free offset.";
        expect("the result", 0, store(0, 2), why);
        expect("the keys of byLastOffset", "[1]", stored().keySet(), "endOffset() takes the highest key for the last offset.");
        expect("the result", 2, store(0, 3), why);
        expect("the result", 5, store(0, 1), why);
        expect("endOffset()", 6, partition.call("endOffset"), "Six records have used the offsets 0 to 5.");
    }

    @Test
    @Order(2)
    @Tag("32-store-batch")
    @DisplayName("the stored bytes carry the offsets")
    void bytes() {
        Yours.need("Partition", "storeBatch");
        store(0, 2);
        store(0, 3);
        expect("the offsets in the stored batches", "[0 to 1, 2 to 4]", inWords(stored().values()),
            "A consumer gets only the bytes, and reads the offsets from them.");
        require(stored().values().stream().allMatch(each -> each.batches().iterator().next().isValid()),
            "a stored batch has a wrong CRC", "A consumer would take it for damaged.");
    }

    @Test
    @Order(3)
    @Tag("32-store-batch")
    @DisplayName("the offset that a batch arrives with means nothing")
    void foreignOffset() {
        Yours.need("Partition", "storeBatch");
        store(0, 2);
        store(40, 3);
        expect("the offsets in the stored batches", "[0 to 1, 2 to 4]", inWords(stored().values()),
            "Only the broker knows where its partition ends.");
    }

    @Test
    @Order(4)
    @Tag("32-batches-from")
    @DisplayName("a consumer gets the batch with its offset, and all later ones")
    void inside() {
        fill();
        var why = "A consumer needs the batch that contains its offset and all later ones, but none that it has finished.";
        expectBatches(0, "[0 to 1, 2 to 4, 5 to 5]", why);
        Stream.of(2, 3, 4).forEach(offset -> expectBatches(offset, "[2 to 4, 5 to 5]", why));
        expectBatches(5, "[5 to 5]", why);
        expectBatches(1, "[0 to 1, 2 to 4, 5 to 5]", "Reading removes nothing, because other consumers need these batches, too.");
    }

    @Test
    @Order(5)
    @Tag("32-batches-from")
    @DisplayName("a consumer that has caught up gets nothing, and no error")
    void atTheEnd() {
        var why = "This consumer has read everything and waits for more. An error would make it give up its position.";
        tell("The partition is empty.");
        expectBatches(0, "[]", why);
        fill();
        expectBatches(6, "[]", why);
    }

    @Test
    @Order(6)
    @Tag("32-batches-from")
    @DisplayName("an offset at which no consumer can be is refused")
    void outside() {
        fill();
        expectBatches(7, Errors.OFFSET_OUT_OF_RANGE, "If this consumer waited, it would silently skip record 6.");
        expectBatches(-1, Errors.OFFSET_OUT_OF_RANGE, "Offsets begin at 0.");
    }

    @Test
    @Order(7)
    @Tag("32-store-batch")
    @DisplayName("every record gets its offset, in generated situations")
    void generatedBatches() throws IOException {
        new PartitionSituations(this, "storeBatch").storeBatch();
    }

    @Test
    @Order(8)
    @Tag("32-batches-from")
    @DisplayName("a consumer gets exactly what it needs, in generated situations")
    void generatedReads() throws IOException {
        new PartitionSituations(this, "batchesFrom").batchesFrom();
    }

    private void fill() {
        Yours.need("Partition", "batchesFrom");
        Stream.of(2, 3, 1).forEach(count -> store(0, count));
        startOver();
        tell("The partition has three batches, with the offsets %s.", inWords(stored().values()));
    }

    /** A project without {@code storeBatch} has its code in {@code append}. */
    private Object store(long baseOffset, int count) {
        tell("A batch arrives with the base offset %d and the record count %d.", baseOffset, count);
        var readings = Stream.generate(() -> new SimpleRecord(new byte[4])).limit(count).toArray(SimpleRecord[]::new);
        var records = MemoryRecords.withRecords(baseOffset, Compression.NONE, readings);
        return Yours.has("Partition", "storeBatch") ? partition.call("storeBatch", records.batches().iterator().next(), records)
            : partition.call("append", records);
    }

    private Map<?, MemoryRecords> stored() {
        var stored = new LinkedHashMap<Object, MemoryRecords>();
        Map<?, ?> byLastOffset = partition.read("byLastOffset", Map.class);
        byLastOffset.forEach((key, records) -> stored.put(key, (MemoryRecords) records));
        return stored;
    }

    private void expectBatches(long offset, Object expected, String why) {
        var batches = new ArrayList<String>();
        var error = errorOf(() -> batches.addAll(inWords((Iterable<?>) partition.call("batchesFrom", offset))));
        expect("batchesFrom(" + offset + ")", expected, error == Errors.NONE ? batches : error, why);
    }

    private List<String> inWords(Iterable<?> batches) {
        require(batches != null, "batchesFrom returned null", "read loops over the result, even if it's empty.");
        var words = new ArrayList<String>();
        for (var records : batches) {
            ((MemoryRecords) records).batches().forEach(batch -> words.add(batch.baseOffset() + " to " + batch.lastOffset()));
        }
        return words;
    }
}
