package minibroker.compaction;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import minibroker.log.AbortedTransaction;
import minibroker.log.AppendOrigin;
import minibroker.log.AppendResult;
import minibroker.log.DerivedState;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogReader;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.record.BatchHeader;
import minibroker.record.Record;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/** A simulated machine with one compacted log and its {@link LogCleaner}. */
final class CompactionWorld {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(4, 2), 0, "readings");

    final Simulation simulation;
    final SimNode node;
    final Map<String, String> texts = new LinkedHashMap<>(Map.of("cleanup.policy", "compact"));
    CleanerSettings cleanerSettings = new CleanerSettings(true, 1 << 20, 4096, Double.MAX_VALUE, 20);
    Producers producers;
    LogDirectory directory;
    PartitionLog log;
    LogCleaner cleaner;

    CompactionWorld(Simulation simulation) {
        this.simulation = simulation;
        this.node = simulation.addNode("n1");
    }

    CompactionWorld with(String... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            texts.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return this;
    }

    CompactionWorld start() {
        node.boot(machine -> {});
        call(() -> {
            directory = LogDirectory.open(node.env(), node.loop(), new LogDirectorySettings(1, null, 400, 500, 500),
                    (partition, storage, name) -> List.of(producers = new Producers()));
            cleaner = new LogCleaner(node.env(), node.loop(), directory, cleanerSettings, 1 << 20);
            cleaner.start();
            log = directory.create(PARTITION, settings());
            log.advanceHighWatermark(log.offsets().logEndOffset());
            directory.startPeriodicTasks();
            return null;
        });
        return this;
    }

    LogSettings settings() {
        return LogSettings.from(Settings.of(LogSettings.ALL, texts));
    }

    /** A clean stop. */
    void stop() {
        call(() -> {
            cleaner.stop();
            directory.close();
            return null;
        });
        node.kill();
    }

    void pass(long virtualMs) {
        simulation.runFor(virtualMs);
    }

    long nowMs() {
        return node.env().clock().wallMs();
    }

    /** Runs on the machine's loop. Returns null if the machine dies of it. */
    <T> T call(Callable<T> call) {
        var outcome = new ArrayList<T>();
        var failure = new ArrayList<Exception>();
        var done = new boolean[1];
        node.loop().submit(() -> {
            try {
                outcome.add(call.call());
            } catch (Exception e) {
                failure.add(e);
            }
            done[0] = true;
        });
        simulation.runUntil(() -> done[0] || !node.isUp(), 10_000);
        if (!failure.isEmpty()) {
            throw failure.get(0) instanceof IOException e ? new UncheckedIOException(e) : new IllegalStateException(failure.get(0));
        }
        return outcome.isEmpty() ? null : outcome.get(0);
    }

    AppendResult append(ByteBuffer batch) {
        return call(() -> log.append(batch, AppendOrigin.CLIENT, 3, nowMs()));
    }

    /** All below the end counts as committed. */
    void commit() {
        call(() -> {
            log.advanceHighWatermark(log.offsets().logEndOffset());
            return null;
        });
    }

    /** What a consumer reads from the beginning. */
    List<Record> records() {
        return call(() -> {
            var records = new ArrayList<Record>();
            var reader = new LogReader(log, 0, log.offsets().logEndOffset());
            while (reader.read(1000, (header, batch) -> batch.forEach(records::add))) {}
            return records;
        });
    }

    /** The headers of all batches, also of those without records. */
    List<BatchHeader> batches() {
        return call(() -> {
            var batches = new ArrayList<BatchHeader>();
            log.forEachHeader(0, (header, position) -> batches.add(header));
            return batches;
        });
    }

    /** Remembers the last sequence number of each producer, and finds it again in the log after a start. */
    static final class Producers implements DerivedState {
        private final Map<Long, BatchHeader> lastBatches = new LinkedHashMap<>();
        List<AbortedTransaction> aborted = List.of();

        @Override
        public void appended(BatchHeader batch, long segmentBaseOffset, int position) {
            if (batch.isIdempotent()) {
                lastBatches.put(batch.producerId(), batch);
            }
        }

        @Override
        public void truncatedTo(long endOffset) {
            lastBatches.clear();
        }

        @Override
        public LongStream neededBatches() {
            return lastBatches.values().stream().mapToLong(BatchHeader::lastOffset);
        }

        @Override
        public List<AbortedTransaction> abortedBetween(long from, long to) {
            return aborted;
        }

        void expire(long producerId) {
            lastBatches.remove(producerId);
        }

        Map<Long, Integer> lastSequences() {
            var sequences = new LinkedHashMap<Long, Integer>();
            lastBatches.forEach((producer, batch) -> sequences.put(producer, batch.lastSequence()));
            return sequences;
        }
    }
}
