package brokerfromscratch.testkit.shell;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** A copy of one broker's log files of a partition, as Kafka's own code reads them. The last segment is the active one. */
record DiskLog(List<Segment> segments) {
    private static final int ATTEMPTS = 500;
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** A record, and the batch that it is in. */
    record Entry(RecordBatch batch, Record record) {
        boolean isTombstone() {
            return record.hasKey() && !record.hasValue();
        }
    }

    /** One log file. {@code batches} ends where the file has no complete batch. */
    record Segment(long baseOffset, int sizeBytes, List<RecordBatch> batches) {
        static Segment read(Path file) throws IOException {
            var bytes = Files.readAllBytes(file);
            var batches = new ArrayList<RecordBatch>();
            try {
                MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches().forEach(batches::add);
            } catch (CorruptRecordException noBatch) {
                // unreadableBytes() counts the rest
            }
            return new Segment(Long.parseLong(file.getFileName().toString().replace(".log", "")), bytes.length, batches);
        }

        int unreadableBytes() {
            return sizeBytes - batches.stream().mapToInt(RecordBatch::sizeInBytes).sum();
        }

        List<Entry> entries() {
            var entries = new ArrayList<Entry>();
            batches.stream().filter(RecordBatch::isValid)
                .forEach(batch -> batch.forEach(each -> entries.add(new Entry(batch, each))));
            return entries;
        }
    }

    /** Reads again if the broker has renamed or deleted a file in the meantime. */
    static DiskLog read(int brokerId, TopicPartition partition) {
        var swap = folder(brokerId, partition).resolve("swap");             // while it exists, some segments may be missing
        BooleanSupplier isSwapping = () -> ClusterView.faultOf(brokerId).isEmpty() && Files.exists(swap);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                var files = files(brokerId, partition);
                var segments = new ArrayList<Segment>();
                for (var file : files.stream().filter(DiskLog::isLog).toList()) {
                    segments.add(Segment.read(file));
                }
                if (!isSwapping.getAsBoolean() && files.equals(files(brokerId, partition))) {
                    return new DiskLog(segments);
                }
            } catch (NoSuchFileException renamed) {
                // the next listing no longer has it
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
        throw new IllegalStateException("broker " + brokerId + " keeps changing the files of " + partition);
    }

    static boolean isLog(Path file) {
        return file.getFileName().toString().matches("\\d{20}\\.log");
    }

    /** Returns the files of a replica, without those that only wait for their deletion. */
    static List<Path> files(int brokerId, TopicPartition partition) {
        var folder = folder(brokerId, partition);
        return names(folder).filter(name -> !name.endsWith(".deleted")).sorted().map(folder::resolve)
            .filter(file -> !Files.isDirectory(file)).toList();
    }

    /** Returns true if a replica's folder is left from a deleted topic, because its broker has not learned of that yet. */
    static boolean isOfDeletedTopic(int brokerId, TopicPartition partition) {
        if (ClusterView.healthy().isEmpty() || ClusterView.isMetadataLog(partition.topic())) {
            return false;
        }
        try {
            var stored = Files.readString(folder(brokerId, partition).resolve("partition.metadata"));
            return ClusterView.topicId(partition.topic()).filter(id -> stored.contains(id.toString())).isEmpty();
        } catch (IOException noId) {
            return false;
        }
    }

    private static Path folder(int brokerId, TopicPartition partition) {
        return ShellCommands.cluster().dataOf(brokerId).resolve(partition.toString());
    }

    /** Returns the partitions of a topic with the brokers whose disks have them. This needs no running broker. */
    static Map<TopicPartition, List<Integer>> replicas(String topic) {
        var folder = Pattern.compile(Pattern.quote(topic) + "-(\\d+)");
        var replicas = new TreeMap<TopicPartition, List<Integer>>(ClusterView.BY_NAME);
        for (var id : ShellCommands.cluster().brokerIds()) {
            names(ShellCommands.cluster().dataOf(id)).map(folder::matcher).filter(Matcher::matches)
                .map(name -> new TopicPartition(topic, Integer.parseInt(name.group(1))))
                .forEach(partition -> replicas.computeIfAbsent(partition, any -> new ArrayList<>()).add(id));
        }
        return replicas;
    }

    private static Stream<String> names(Path folder) {
        return Stream.ofNullable(folder.toFile().list()).flatMap(Stream::of);
    }

    List<Entry> entries() {
        return segments.stream().flatMap(segment -> segment.entries().stream()).toList();
    }

    Optional<RecordBatch> lastBatch() {
        return segments.stream().flatMap(segment -> segment.batches().stream()).reduce((older, newer) -> newer);
    }

    long activeOffset() {
        return segments.isEmpty() ? 0 : segments.get(segments.size() - 1).baseOffset();
    }

    long endOffset() {
        return Math.max(activeOffset(), lastBatch().map(RecordBatch::nextOffset).orElse(0L));
    }

    boolean isDamaged() {
        return segments.stream()
            .anyMatch(segment -> segment.unreadableBytes() > 0 || !segment.batches().stream().allMatch(RecordBatch::isValid));
    }
}
