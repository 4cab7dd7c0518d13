package minibroker.quorum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.election.OffsetAndEpoch;
import minibroker.log.LogReader;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.record.BatchHeader;
import minibroker.record.Record;
import minibroker.runtime.Environment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The image that results from all committed records, and its snapshots, so that the log does not grow for ever.
 *
 * <pre>
 *   log        ├── older ──┤── newer ──┤── a b c ──▶ committed ──▶ image
 *   snapshots              1           2
 * </pre>
 *
 * <p><b>Invariant:</b> the two newest snapshots exist, and the log begins at the older one at the latest. So a start reads the
 * newest one and the records after it, and a follower that is a little behind needs no snapshot. Kafka also takes snapshots by
 * time, and keeps more of them (KIP-630).
 */
final class CommittedMetadata {
    private static final Logger LOG = LoggerFactory.getLogger(CommittedMetadata.class);
    private static final int CHUNK_BYTES = 1 << 20;

    private final QuorumLog log;
    private final SnapshotFiles snapshots;
    private final SnapshotCodec codec;
    private final Environment env;
    private final int bytesBetweenSnapshots;
    private Consumer<BatchHeader> whenApplied;
    private Consumer<MetadataImage> replace;
    private BiConsumer<MetadataRecord, Long> apply;
    private MetadataImage image = MetadataImage.EMPTY;
    private OffsetAndEpoch applied = OffsetAndEpoch.NONE;
    private long bytesSinceSnapshot;
    private boolean busy;                               // records are being applied

    CommittedMetadata(QuorumLog log, SnapshotFiles snapshots, SnapshotCodec codec, Environment env, int bytesBetweenSnapshots)
            throws IOException {
        this.log = log;
        this.snapshots = snapshots;
        this.codec = codec;
        this.env = env;
        this.bytesBetweenSnapshots = bytesBetweenSnapshots;
        if (snapshots.latest().offset() > 0) {
            applied = snapshots.latest();
            image = codec.decode(snapshots.read(applied));
            if (!log.contains(applied)) {               // the node died after it had received this snapshot
                log.startAfter(applied);
            }
            log.startAt(snapshots.oldest().offset());
        }
    }

    /**
     * Sets the receivers of snapshots and records. The first one gets the current image immediately.
     *
     * @param whenApplied is called after all records of a batch were applied, also for batches without metadata
     */
    void subscribe(Consumer<MetadataImage> replace, BiConsumer<MetadataRecord, Long> apply, Consumer<BatchHeader> whenApplied) {
        this.whenApplied = whenApplied;
        this.replace = replace;
        this.apply = apply;
        replace.accept(image);
    }

    /** Returns the offset after the last record that was applied. */
    long appliedOffset() {
        return applied.offset();
    }

    /** Applies the next committed records. Returns false if there are more: a long log must not block the event loop. */
    boolean applySome() {
        if (busy || applied.offset() >= log.highWatermark()) {
            return true;
        }
        busy = true;
        try {
            new LogReader(log.partitionLog(), applied.offset(), log.highWatermark()).read(CHUNK_BYTES, this::applyBatch);
        } catch (IOException e) {
            throw new UncheckedIOException("the metadata log can no longer be read", e);
        } finally {
            busy = false;
        }
        takeSnapshotIfDue();
        return applied.offset() >= log.highWatermark();
    }

    private void applyBatch(BatchHeader header, Iterable<Record> records) throws IOException {
        if (!header.isControl()) {
            for (var each : records) {
                var record = codec.records().decode(each.value(), each.offset());
                image = image.with(record);
                apply.accept(record, each.offset());
            }
        }
        applied = new OffsetAndEpoch(header.nextOffset(), header.partitionLeaderEpoch());
        bytesSinceSnapshot += header.sizeInBytes();
        whenApplied.accept(header);
    }

    // ---- snapshots ----

    private void takeSnapshotIfDue() {
        if (bytesSinceSnapshot < bytesBetweenSnapshots) {
            return;
        }
        bytesSinceSnapshot = 0;
        var id = applied;
        var content = image;
        env.worker().runLong(() -> {
            snapshots.write(id, codec.encode(content));
            return null;
        }, (nothing, failure) -> {
            if (failure == null) {
                removeOldRecords();
            } else {
                LOG.warn("cannot write a snapshot of the metadata; the log keeps growing until the next one: {}",
                        failure.toString());
            }
        });
    }

    private void removeOldRecords() {
        try {
            snapshots.keepTwo();
            log.startAt(snapshots.oldest().offset());
        } catch (IOException e) {
            LOG.warn("cannot remove old metadata records; the next snapshot will: {}", e.toString());
        }
    }

    /** Continues after a snapshot of the leader. The event loop waits for the disk, which is rare. */
    void install(OffsetAndEpoch id, ByteBuffer content) throws IOException {
        if (id.offset() <= applied.offset()) {
            return;
        }
        var newImage = codec.decode(content);
        snapshots.write(id, List.of(content));
        log.startAfter(id);
        applied = id;
        image = newImage;
        bytesSinceSnapshot = 0;
        replace.accept(image);
    }
}
