package minibroker.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import minibroker.compaction.CleanerSettings;
import minibroker.compaction.LogCleaner;
import minibroker.log.AbortedTransaction;
import minibroker.log.AppendOrigin;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogOffsets;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.record.BatchBuilder;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Settings;
import minibroker.segment.Segment;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** A log on a simulated machine. If the machine dies during a call, the call returns, and later ones do nothing. */
final class TransactionalLog {
    static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(4, 2), 0, "readings");

    private final Simulation simulation;
    private final SimNode node;
    private final Map<String, String> settings;
    private WatchedStorage isolationFiles;
    private ReadCommitted isolation;
    private PartitionLog log;

    private interface Action {
        void run() throws IOException;
    }

    private TransactionalLog(Simulation simulation, Map<String, String> settings) {
        this.simulation = simulation;
        this.node = simulation.addNode("broker");
        this.settings = settings;
        start();
    }

    /** Returns a log with a few batches in each segment, which is compacted all the time. */
    static TransactionalLog compacted(Simulation simulation) {
        return new TransactionalLog(simulation, Map.of("cleanup.policy", "compact", "internal.segment.bytes", "600",
                "min.cleanable.dirty.ratio", "0.001", "delete.retention.ms", "100", "file.delete.delay.ms", "10"));
    }

    static TransactionalLog withSegmentsOf(int bytes, Simulation simulation) {
        return new TransactionalLog(simulation, Map.of("internal.segment.bytes", "" + bytes, "file.delete.delay.ms", "10"));
    }

    // --- the machine

    SimNode node() {
        return node;
    }

    void start() {
        node.boot(machine -> {});
        isolation = new ReadCommitted();
        isolationFiles = new WatchedStorage(node.disk());
        onLoop(() -> {
            var logs = LogDirectory.open(node.env(), node.loop(), new LogDirectorySettings(1, null, 400, 500, 500),
                    (partition, storage, directory) -> isolation.create(partition, isolationFiles, directory));
            new LogCleaner(node.env(), node.loop(), logs, new CleanerSettings(true, 1 << 16, 4096, Double.MAX_VALUE, 20), 1 << 20)
                    .start();
            log = logs.create(PARTITION, LogSettings.from(Settings.of(LogSettings.ALL, settings)));
            log.advanceHighWatermark(log.offsets().logEndOffset());
        });
    }

    void killAndStart() {
        node.kill();
        start();
    }

    /** Returns the files of the log, as layer 22 uses them. */
    WatchedStorage files() {
        return isolationFiles;
    }

    // --- writing

    /** Appends a record, and returns its offset. */
    long write(long producerId, int key) {
        onLoop(() -> append(record(producerId, key)));
        return offsets().logEndOffset() - 1;
    }

    void end(long producerId, boolean commit) {
        onLoop(() -> append(marker(producerId, commit)));
    }

    /** Appends aborted transactions with one record each. */
    void abortMany(long producerId, int count) {
        onLoop(() -> {
            for (int i = 0; i < count; i++) {
                append(record(producerId, 0));
                append(marker(producerId, false));
            }
        });
    }

    private ByteBuffer record(long producerId, int key) {
        return BatchBuilder.startingAt(0).producer(producerId, (short) 0, 0).transactional()
                .append(node.env().clock().wallMs(), new byte[] {(byte) key}, new byte[1]).build();
    }

    private ByteBuffer marker(long producerId, boolean commit) {
        return new TransactionMarker(commit, 0).toBatch(producerId, (short) 0, node.env().clock().wallMs());
    }

    private void append(ByteBuffer batch) throws IOException {
        log.append(batch, AppendOrigin.COORDINATOR, 0, node.env().clock().wallMs());
    }

    void replicate() {
        replicateUpTo(offsets().logEndOffset());
    }

    void replicateUpTo(long offset) {
        onLoop(() -> log.advanceHighWatermark(offset));
    }

    void truncateTo(long offset) {
        onLoop(() -> log.truncateTo(offset));
    }

    void truncateToHighWatermark() {
        truncateTo(offsets().highWatermark());
    }

    void deleteRecordsBefore(long offset) {
        onLoop(() -> log.raiseLogStart(offset));
    }

    // --- reading

    LogOffsets offsets() {
        return log.offsets();
    }

    List<Long> baseOffsets() {
        return log.segments().stream().map(Segment::baseOffset).toList();
    }

    List<AbortedTransaction> aborted() {
        return log.abortedBetween(0, Long.MAX_VALUE);
    }

    FetchingConsumer consumer() {
        return new FetchingConsumer(log, isolation);
    }

    /** Returns the offset of the last record of each key that a read-committed consumer gets. */
    Map<Integer, Long> readCommitted() {
        var lastOffsets = new TreeMap<Integer, Long>();
        consumer().readFrom(offsets().logStartOffset(), 250).forEach(each -> lastOffsets.put(each.key(), each.offset()));
        return lastOffsets;
    }

    /** Returns the offsets that a read-committed consumer gets. */
    List<Long> delivered(int bytesPerFetch) {
        var offsets = new ArrayList<Long>();
        consumer().readFrom(offsets().logStartOffset(), bytesPerFetch).forEach(each -> offsets.add(each.offset()));
        return offsets;
    }

    private void onLoop(Action action) {
        if (!node.isUp()) {
            return;
        }
        var isDone = new AtomicBoolean();
        node.loop().submit(() -> {
            try {
                action.run();
                isDone.set(true);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(simulation.runUntil(() -> isDone.get() || !node.isUp(), 10_000)).isTrue();
    }
}
