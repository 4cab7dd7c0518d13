package minibroker.idempotence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import minibroker.log.AppendOrigin;
import minibroker.log.AppendResult;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.record.BatchBuilder;
import minibroker.record.BatchHeader;
import minibroker.record.TransactionMarker;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** The logs of a simulated broker that remembers few producers. Each batch takes a millisecond. */
final class SeveralLogs {
    static final long DAY_MS = 86_400_000;
    static final int ONE_SEGMENT = 1 << 20;

    final List<String> warnings = new ArrayList<>();
    private final Simulation simulation;
    private final SimNode node;
    private final int maxProducers;
    private final LogSettings settings;
    private final Map<String, PartitionLog> logs = new LinkedHashMap<>();
    private KnownProducers producers;

    @FunctionalInterface
    private interface DiskWork<T> {
        T run() throws IOException;
    }

    SeveralLogs(Simulation simulation, String name, int maxProducers, int segmentBytes) {
        this.simulation = simulation;
        this.node = simulation.addNode(name);
        this.maxProducers = maxProducers;
        this.settings = LogSettings.from(Settings.of(LogSettings.ALL, Map.of("internal.segment.bytes", "" + segmentBytes,
                "message.timestamp.after.max.ms", "" + Long.MAX_VALUE)));
    }

    /** Kills the broker if it runs, and opens the logs in this order. */
    SeveralLogs start(String... topics) {
        if (node.isUp()) {
            node.kill();
        }
        node.boot(here -> {
            producers = new KnownProducers(here.env().clock(), () -> DAY_MS, maxProducers, warnings::add);
            var directory = onDisk(() ->
                    LogDirectory.open(here.env(), here.loop(), LogDirectorySettings.defaults(1), producers));
            List.of(topics).forEach(topic -> logs.put(topic, onDisk(() -> directory.create(partition(topic), settings))));
        });
        return this;
    }

    long nowMs() {
        return node.env().clock().wallMs();
    }

    AppendResult send(String topic, long producerId, int sequence) {
        return send(topic, producerId, sequence, nowMs());
    }

    AppendResult send(String topic, long producerId, int sequence, long timestampMs) {
        return append(topic, Batches.batch(producerId, 0, 0, sequence, 1, timestampMs), AppendOrigin.CLIENT);
    }

    AppendResult sendInTransaction(String topic, long producerId, int sequence) {
        return append(topic, BatchBuilder.startingAt(0).producer(producerId, (short) 0, sequence).transactional()
                .append(nowMs(), null, new byte[1]).build(), AppendOrigin.CLIENT);
    }

    void postponed(String topic, long producerId, int sequence) {
        producers.postponed(partition(topic), BatchHeader.read(Batches.batch(producerId, 0, 0, sequence, 1, nowMs()), 0));
    }

    AppendResult commit(String topic, long producerId) {
        return append(topic, new TransactionMarker(true, 0).toBatch(producerId, (short) 0, nowMs()), AppendOrigin.COORDINATOR);
    }

    private AppendResult append(String topic, ByteBuffer batches, AppendOrigin origin) {
        var result = onDisk(() -> logs.get(topic).append(batches, origin, 0, nowMs()));
        simulation.runFor(1);
        return result;
    }

    /** Copies what the leader has more, one log after the other. */
    void catchUpWith(SeveralLogs leader, String... topics) {
        for (var topic : topics) {
            while (endOffset(topic) < leader.endOffset(topic)) {
                append(topic, onDisk(() -> leader.batchAt(topic, endOffset(topic))), AppendOrigin.REPLICATION);
            }
        }
    }

    private ByteBuffer batchAt(String topic, long offset) throws IOException {
        var slice = logs.get(topic).read(offset, 1, true, offset + 1).orElseThrow();
        var bytes = ByteBuffer.allocate(slice.size());
        slice.file().read(bytes, slice.position());
        slice.file().release();
        return bytes.flip().limit(BatchHeader.read(bytes, 0).sizeInBytes());
    }

    long endOffset(String topic) {
        return logs.get(topic).offsets().logEndOffset();
    }

    void removeLastBatch(String topic) {
        onDisk(() -> {
            logs.get(topic).truncateTo(endOffset(topic) - 1);
            return null;
        });
    }

    void delete(String topic) {
        producers.gone(partition(topic));
    }

    List<Long> remembered(String topic) {
        return producers.of(partition(topic)).stream().map(KnownProducers.Producer::id).sorted().toList();
    }

    List<Long> neededBatches(String topic) {
        return logs.get(topic).neededBatches().boxed().toList();
    }

    List<String> files(String topic, String suffix) {
        return onDisk(() -> node.env().storage().list(topic + "-0")).stream().filter(name -> name.endsWith(suffix)).toList();
    }

    private static TopicIdPartition partition(String topic) {
        return new TopicIdPartition(new Uuid(7, topic.hashCode()), 0, topic);
    }

    private static <T> T onDisk(DiskWork<T> work) {
        try {
            return work.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
