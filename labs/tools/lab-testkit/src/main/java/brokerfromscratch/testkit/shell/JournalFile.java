package brokerfromscratch.testkit.shell;

import brokerfromscratch.testkit.story.RequestWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.Utils;

/**
 * A copy of one small node's journal, in the format of chapter 33.
 *
 * <pre>
 *   | CRC (4) | length (4) | term (4) | request (length bytes) | CRC (4) | ...
 * </pre>
 *
 * @param tornBytes what follows the last complete entry
 */
record JournalFile(List<Entry> entries, int tornBytes) {
    private static final int LENGTH_AT = 4;
    private static final int TERM_AT = 8;
    private static final int HEADER_BYTES = 12;
    private static final int RECORDS_SHOWN = 3;

    /** Two entries are equal only if their bytes are, so a broken broker that gives two requests one place shows both. */
    record Entry(int index, int term, ByteBuffer request) {
        /** Returns the request as a trace shows it, and the records of a Produce; nothing if the bytes are no request. */
        Optional<String> inWords() {
            if (!request.hasRemaining()) {
                return Optional.of("(empty)");
            }
            return parsed().map(body -> body.apiKey().name + contents(body));
        }

        private Optional<AbstractRequest> parsed() {
            try {
                var bytes = request.duplicate();
                var header = RequestHeader.parse(bytes);
                var body = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), new ByteBufferAccessor(bytes));
                return Optional.of(body.request);
            } catch (RuntimeException noRequest) {
                return Optional.empty();
            }
        }

        private List<BatchId> idempotentBatches() {
            try {
                return parsed().filter(ProduceRequest.class::isInstance).map(body -> BatchId.allIn((ProduceRequest) body))
                    .orElse(List.of());
            } catch (RuntimeException damaged) {
                return List.of();
            }
        }
    }

    /** What a producer's retry has in common with its first attempt. */
    private record BatchId(String topic, int partition, long producerId, short epoch, int baseSequence, int lastSequence) {
        static List<BatchId> allIn(ProduceRequest produce) {
            return produce.data().topicData().stream().flatMap(topic -> topic.partitionData().stream()
                .flatMap(partition -> RequestWords.batches(partition.records()).stream().filter(RecordBatch::hasProducerId)
                    .map(batch -> new BatchId(topic.name(), partition.index(), batch.producerId(), batch.producerEpoch(),
                        batch.baseSequence(), batch.lastSequence())))).toList();
        }
    }

    /** Returns nothing if this data folder has no journal. */
    static Optional<JournalFile> in(Path folder) {
        var file = folder.resolve("journal");
        try {
            return Files.isRegularFile(file) ? Optional.of(of(ByteBuffer.wrap(Files.readAllBytes(file)))) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JournalFile of(ByteBuffer file) {
        var entries = new ArrayList<Entry>();
        var rest = file.slice();
        while (beginsWithEntry(rest)) {
            var length = rest.getInt(LENGTH_AT);
            entries.add(new Entry(entries.size(), rest.getInt(TERM_AT), rest.slice(HEADER_BYTES, length)));
            rest = rest.position(HEADER_BYTES + length).slice();
        }
        return new JournalFile(entries, rest.remaining());
    }

    private static boolean beginsWithEntry(ByteBuffer bytes) {
        var length = bytes.remaining() < HEADER_BYTES ? -1 : bytes.getInt(LENGTH_AT);
        if (length < 0 || length > bytes.remaining() - HEADER_BYTES) {
            return false;
        }
        var crc = new CRC32C();
        crc.update(bytes.slice(LENGTH_AT, HEADER_BYTES - LENGTH_AT + length));
        return bytes.getInt(0) == (int) crc.getValue();
    }

    /** Returns each entry that repeats a producer's batch, with the index at which that batch first appears. */
    Map<Entry, Integer> retries() {
        var firstIndexes = new HashMap<BatchId, Integer>();
        var retries = new HashMap<Entry, Integer>();
        for (var entry : entries) {
            for (var batch : entry.idempotentBatches()) {
                var first = firstIndexes.putIfAbsent(batch, entry.index());
                if (first != null) {
                    retries.putIfAbsent(entry, first);
                }
            }
        }
        return retries;
    }

    /** Returns true if the file has bytes, but no request in this format. Empty entries prove nothing about the others. */
    boolean isForeign() {
        var filled = entries.stream().filter(entry -> entry.request().hasRemaining()).toList();
        return entries.isEmpty() ? tornBytes > 0
            : !filled.isEmpty() && filled.stream().allMatch(entry -> entry.inWords().isEmpty());
    }

    /** A request is written to the journal before its batches are checked. */
    private static String contents(AbstractRequest request) {
        try {
            var words = RequestWords.ofRequest(request.data());
            return (words.isEmpty() ? "" : ": " + words)
                + (request instanceof ProduceRequest produce ? "  " + records(produce) : "");
        } catch (RuntimeException damaged) {
            return ", with a batch that can't be read";
        }
    }

    private static List<String> records(ProduceRequest produce) {
        var all = new ArrayList<String>();
        produce.data().topicData().forEach(topic -> topic.partitionData().stream()
            .flatMap(partition -> RequestWords.batches(partition.records()).stream()).forEach(batch -> batch.forEach(record ->
                all.add(RecordWords.of("", Utils.toNullableArray(record.key()), Utils.toNullableArray(record.value()))))));
        if (all.size() > RECORDS_SHOWN) {
            all.subList(RECORDS_SHOWN, all.size()).clear();
            all.add("...");
        }
        return all;
    }
}
