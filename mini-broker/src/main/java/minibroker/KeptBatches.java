package minibroker;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import minibroker.record.BatchHeader;
import minibroker.record.BatchRecords;
import minibroker.record.TransactionMarker;
import minibroker.runtime.DirectoryStorage;
import minibroker.segment.SegmentNames;
import minibroker.segment.SoundBatches;

/**
 * The batches in some files of {@code cut-records}, and how their transactions have ended. The files are read twice, because a
 * marker comes after its records.
 *
 * <p>A marker decides a batch only if no offset between them is missing. Otherwise it may belong to a later transaction.
 */
final class KeptBatches {
    /** A batch outside of any transaction counts as committed. */
    enum Outcome { COMMITTED, ABORTED, UNDECIDED }

    /** Receives one batch after the other. */
    @FunctionalInterface
    interface Visitor {
        void visit(BatchHeader header, ByteBuffer bytes) throws IOException;
    }

    /** The batches that share an outcome. */
    private static final class Transaction {
        private Outcome outcome = Outcome.UNDECIDED;
    }

    private record Noted(Transaction transaction, int records) {
        Outcome outcome() {
            return transaction == null ? Outcome.COMMITTED : transaction.outcome;
        }
    }

    private final List<Path> files;
    private final List<Noted> noted = new ArrayList<>();                       // each batch that is not a marker
    private final Map<Long, Transaction> open = new HashMap<>();               // by producer
    private final long damagedBytes;
    private long nextOffset;
    private int codec;

    /** @param files each name begins with the file's first offset, as that of a segment does */
    KeptBatches(List<Path> files) throws IOException {
        this.files = files;
        this.damagedBytes = read(this::note);
    }

    private void note(BatchHeader batch, ByteBuffer bytes) {
        if (batch.baseOffset() != nextOffset) {
            open.clear();
        }
        nextOffset = batch.nextOffset();
        codec = Math.max(codec, batch.codec());
        if (!batch.isControl()) {
            var transaction = batch.isTransactional() ? open.computeIfAbsent(batch.producerId(), id -> new Transaction()) : null;
            noted.add(new Noted(transaction, batch.recordCount()));
        } else if (open.containsKey(batch.producerId())) {
            var transaction = open.remove(batch.producerId());
            BatchRecords.of(bytes, 0).forEach(marker ->
                    transaction.outcome = TransactionMarker.of(marker).isCommit() ? Outcome.COMMITTED : Outcome.ABORTED);
        }
    }

    long records(Outcome outcome) {
        return noted.stream().filter(batch -> batch.outcome() == outcome).mapToLong(Noted::records).sum();
    }

    long damagedBytes() {
        return damagedBytes;
    }

    /** Returns one of the codecs of the batches; 0 if none is compressed. */
    int codec() {
        return codec;
    }

    /** Visits the batches with one of these outcomes, in order. */
    void forEach(List<Outcome> outcomes, Visitor visitor) throws IOException {
        var each = noted.iterator();
        read((batch, bytes) -> {
            if (!batch.isControl() && each.hasNext() && outcomes.contains(each.next().outcome())) {
                visitor.visit(batch, bytes);
            }
        });
    }

    /** Visits all sound batches, and returns the number of other bytes. */
    private long read(Visitor visitor) throws IOException {
        var skippedBytes = 0L;
        for (var path : files) {
            try (var file = DirectoryStorage.openReadOnly(path)) {
                var batches = new SoundBatches(file, SegmentNames.baseOffsetOf(path.getFileName().toString()).orElseThrow());
                while (batches.next()) {
                    visitor.visit(batches.header(), batches.bytes());
                }
                skippedBytes += batches.skippedBytes();
            }
        }
        return skippedBytes;
    }
}
