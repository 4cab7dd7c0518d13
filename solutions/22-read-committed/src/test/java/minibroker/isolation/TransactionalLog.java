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
import minibroker.log.LogReader;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.record.BatchBuilder;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** A compacted log with small segments on a simulated machine. */
final class TransactionalLog {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(4, 2), 0, "readings");
    private static final Map<String, String> SETTINGS = Map.of("cleanup.policy", "compact", "internal.segment.bytes", "600",
            "min.cleanable.dirty.ratio", "0.001", "delete.retention.ms", "100");

    private final Simulation simulation;
    private final SimNode node;
    private PartitionLog log;

    private interface Action {
        void run() throws IOException;
    }

    TransactionalLog(Simulation simulation) {
        this.simulation = simulation;
        this.node = simulation.addNode("broker");
        start();
    }

    private void start() {
        node.boot(machine -> {});
        onLoop(() -> {
            var isolation = new ReadCommitted();
            var logs = LogDirectory.open(node.env(), node.loop(), new LogDirectorySettings(1, null, 400, 500, 500), isolation);
            isolation.begin(logs);
            new LogCleaner(node.env(), node.loop(), logs, new CleanerSettings(true, 1 << 16, 4096, Double.MAX_VALUE, 20), 1 << 20)
                    .start();
            log = logs.create(PARTITION, LogSettings.from(Settings.of(LogSettings.ALL, SETTINGS)));
            log.advanceHighWatermark(log.offsets().logEndOffset());
        });
    }

    void killAndStart() {
        node.kill();
        start();
    }

    List<String> snapshots() {
        var names = new ArrayList<String>();
        onLoop(() -> names.addAll(node.disk().list("readings-0")));
        return names.stream().filter(name -> name.endsWith(".aborted")).toList();
    }

    void deleteSnapshots() {
        snapshots().forEach(name -> onLoop(() -> node.disk().delete("readings-0/" + name)));
    }

    LogOffsets offsets() {
        return log.offsets();
    }

    List<AbortedTransaction> aborted() {
        return log.abortedBetween(0, Long.MAX_VALUE);
    }

    /** Appends a record, and returns its offset. */
    long write(long producerId, int key) {
        append(BatchBuilder.startingAt(0).producer(producerId, (short) 0, 0).transactional()
                .append(node.env().clock().wallMs(), new byte[] {(byte) key}, new byte[1]).build());
        return offsets().logEndOffset() - 1;
    }

    void end(long producerId, boolean commit) {
        append(new TransactionMarker(commit, 0).toBatch(producerId, (short) 0, node.env().clock().wallMs()));
    }

    private void append(ByteBuffer batch) {
        onLoop(() -> log.append(batch, AppendOrigin.COORDINATOR, 0, node.env().clock().wallMs()));
    }

    void replicate() {
        onLoop(() -> log.advanceHighWatermark(offsets().logEndOffset()));
    }

    void truncateToHighWatermark() {
        onLoop(() -> log.truncateTo(offsets().highWatermark()));
    }

    /** Returns the offset of the last record of each key that a read-committed consumer gets. */
    Map<Integer, Long> readCommitted() {
        var lastOffsets = new TreeMap<Integer, Long>();
        onLoop(() -> {
            var aborted = new ArrayList<>(aborted());
            var reader = new LogReader(log, 0, offsets().lastStableOffset());
            while (reader.read(1_000, (batch, records) -> records.forEach(record -> {
                var begun = aborted.stream()
                        .filter(each -> each.producerId() == batch.producerId() && each.firstOffset() <= record.offset());
                if (batch.isControl() && !TransactionMarker.of(record).isCommit()) {
                    aborted.removeAll(begun.toList());
                } else if (!batch.isControl() && begun.findAny().isEmpty()) {
                    lastOffsets.put((int) record.key().get(), record.offset());
                }
            }))) {}
        });
        return lastOffsets;
    }

    private void onLoop(Action action) {
        var isDone = new AtomicBoolean();
        node.loop().submit(() -> {
            try {
                action.run();
                isDone.set(true);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        assertThat(simulation.runUntil(isDone::get, 10_000)).isTrue();
    }
}
