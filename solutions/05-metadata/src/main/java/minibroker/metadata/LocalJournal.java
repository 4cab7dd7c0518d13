package minibroker.metadata;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import minibroker.log.AppendOrigin;
import minibroker.log.AppendResult;
import minibroker.log.LogDirectory;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.record.BatchBuilder;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import minibroker.runtime.StateChange;
import minibroker.segment.Segment;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The journal of a cluster with one broker: a record is committed when it is on the broker's own disk.
 *
 * <pre>
 *   propose ──▶ one batch appended ──▶ forced on the worker ──▶ high watermark ──▶ applied ──▶ whenCommitted
 * </pre>
 *
 * <p><b>Invariant:</b> a record is applied only after it was forced to disk, so a power loss cannot undo it. If the process dies
 * between the force and the answer, the next start finds the record on disk and applies it. A proposal is written as one batch,
 * so either all of its records exist or none. Proposals that arrive while the disk is busy are forced together.
 *
 * <p>Loop thread only. Kafka uses a Raft quorum of one node instead ({@code KafkaRaftClient}).
 */
public final class LocalJournal implements MetadataJournal {
    /** The partition that holds the metadata. Its name and id are the same in every Kafka cluster. */
    public static final TopicIdPartition PARTITION = new TopicIdPartition(Uuid.METADATA_TOPIC_ID, 0, "__cluster_metadata");

    private static final Logger LOG = LoggerFactory.getLogger(LocalJournal.class);
    private static final long RETRY_MS = 1_000;
    private static final int EPOCH = 0;                 // there is never another controller

    /** Simplified: there are no snapshots yet (KIP-630, lab 18), so every record is needed for ever. */
    private static final LogSettings KEEP_FOR_EVER = LogSettings.from(Settings.of(LogSettings.ALL, Map.of())
            .with("retention.ms", "-1").with("retention.bytes", "-1")
            .with("max.message.bytes", Integer.toString(Integer.MAX_VALUE)));

    private record Proposal(long endOffset, List<MetadataRecord> records, Consumer<Errors> whenCommitted) {
        long baseOffset() {
            return endOffset - records.size();
        }
    }

    private final PartitionLog log;
    private final MetadataRecordCodec codec;
    private final Environment env;
    private final EventLoop loop;
    private final ArrayDeque<Proposal> appended = new ArrayDeque<>();          // written, but not committed yet
    private final Set<Segment> unforced = new LinkedHashSet<>();
    private final List<BiConsumer<MetadataRecord, Long>> subscribers = new ArrayList<>();
    private boolean forcing;                            // the worker is busy with a force, or a retry is scheduled
    private boolean broken;                             // a force has failed, so the content of the disk is unknown

    private LocalJournal(PartitionLog log, MetadataRecordCodec codec, Environment env, EventLoop loop) {
        this.log = log;
        this.codec = codec;
        this.env = env;
        this.loop = loop;
    }

    /**
     * Opens the journal in a broker's directory, or creates it.
     *
     * @throws IOException if committed records are damaged or missing. Without them the broker would forget topics, and their
     *     logs would be moved aside.
     */
    public static LocalJournal open(LogDirectory logs, MetadataRecordCodec codec, Environment env, EventLoop loop)
            throws IOException {
        return open(logs.createIntact(PARTITION, KEEP_FOR_EVER), codec, env, loop);
    }

    /**
     * Opens the journal whose records are in {@code log}. All of them are committed, because opening the log has forced it.
     *
     * @throws IOException if a record cannot be read
     */
    static LocalJournal open(PartitionLog log, MetadataRecordCodec codec, Environment env, EventLoop loop) throws IOException {
        env.storage().forceDirectory("");             // so that the entry of the log's own directory survives a power loss
        log.advanceHighWatermark(log.offsets().logEndOffset());
        JournalReplay.run(log, codec, (record, offset) -> {});
        return new LocalJournal(log, codec, env, loop);
    }

    @Override
    public int epoch() {
        return EPOCH;
    }

    @Override
    public void onCommitted(BiConsumer<MetadataRecord, Long> apply) {
        try {
            JournalReplay.run(log, codec, apply);
        } catch (IOException e) {
            throw new UncheckedIOException("the metadata log can no longer be read", e);
        }
        subscribers.add(apply);
    }

    @Override
    public void propose(int controllerEpoch, List<MetadataRecord> atomically, Consumer<Errors> whenCommitted) {
        if (controllerEpoch != EPOCH) {
            loop.submit(() -> whenCommitted.accept(Errors.NOT_CONTROLLER));
        } else {
            var batch = batchOf(atomically);
            StateChange.run("writing to the metadata log", () -> write(batch, atomically, whenCommitted));
        }
    }

    private ByteBuffer batchOf(List<MetadataRecord> records) {
        var nowMs = env.clock().wallMs();
        var batch = BatchBuilder.startingAt(log.offsets().logEndOffset()).leaderEpoch(EPOCH);
        records.forEach(record -> batch.append(nowMs, null, codec.encode(record)));
        return batch.build();
    }

    private void write(ByteBuffer batch, List<MetadataRecord> records, Consumer<Errors> whenCommitted) {
        if (broken || !append(batch, records, whenCommitted)) {
            loop.submit(() -> whenCommitted.accept(Errors.KAFKA_STORAGE_ERROR));
        } else {
            forceNext();
        }
    }

    private boolean append(ByteBuffer batch, List<MetadataRecord> records, Consumer<Errors> whenCommitted) {
        try {
            var result = log.append(batch, AppendOrigin.QUORUM, EPOCH, env.clock().wallMs());
            if (result instanceof AppendResult.Appended here) {
                appended.add(new Proposal(here.endOffset(), records, whenCommitted));
                unforced.add(log.segments().get(log.segments().size() - 1));
                return true;
            }
            LOG.error("the metadata log has rejected {} records: {}", records.size(), result);
        } catch (IOException e) {
            LOG.error("{} metadata records could not be written: {}", records.size(), e.toString());
        }
        return false;
    }

    /** Forces one segment at a time, the oldest first. There is hardly ever more than one. */
    private void forceNext() {
        if (forcing || appended.isEmpty() || broken) {
            return;
        }
        var segment = unforced.iterator().next();
        var endOffset = segment.nextOffset();
        forcing = true;
        try {
            var job = segment.forceJob();
            unforced.remove(segment);
            env.worker().run(job, (nothing, failure) -> forced(endOffset, failure));
        } catch (IOException e) {
            LOG.warn("the metadata log cannot be forced to disk now; retrying in {} ms: {}", RETRY_MS, e.toString());
            loop.schedule(RETRY_MS, this::forceAgain);            // the force has not begun, so no data is in doubt
        }
    }

    private void forceAgain() {
        forcing = false;
        forceNext();
    }

    private void forced(long endOffset, Exception failure) {
        forcing = false;
        if (failure != null) {
            failed(failure);
            return;
        }
        while (!appended.isEmpty() && appended.peek().endOffset() <= endOffset) {
            commit(appended.remove());
        }
        forceNext();
    }

    private void commit(Proposal proposal) {
        log.advanceHighWatermark(proposal.endOffset());
        var listening = List.copyOf(subscribers);       // a subscriber added during this loop has read the batch from the log
        var offset = proposal.baseOffset();
        for (var record : proposal.records()) {
            for (var subscriber : listening) {
                subscriber.accept(record, offset);
            }
            offset++;
        }
        proposal.whenCommitted().accept(Errors.NONE);
    }

    /** Rejects everything that is not committed, and removes it from the log so that the next start does not apply it. */
    private void failed(Exception failure) {
        LOG.error("the metadata log could not be forced to disk; changes of metadata are rejected until a restart: {}",
                failure.toString());
        broken = true;
        try {
            log.truncateTo(log.offsets().highWatermark());
        } catch (IOException e) {
            LOG.error("the next start may apply metadata records that were rejected: {}", e.toString());
        }
        var rejected = List.copyOf(appended);
        appended.clear();
        loop.submit(() -> rejected.forEach(proposal -> proposal.whenCommitted().accept(Errors.KAFKA_STORAGE_ERROR)));
    }
}
