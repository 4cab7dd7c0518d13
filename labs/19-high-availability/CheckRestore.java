import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.zip.CRC32;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.utils.Utils;

/**
 * Compares a topic in two clusters, such as a mirror's copy and a topic restored from it. It only reads, and joins no group.
 *
 * <p><b>PASSED doesn't mean that a restore is complete or safe.</b> It means that both clusters have the same records now. It
 * doesn't cover:
 *
 * <ul>
 *   <li>the groups' offsets. A mirror doesn't follow a group that was set back, so that group can skip records;
 *   <li>records that the backup's retention has deleted, by time or because uncompressed records fill {@code retention.bytes};
 *   <li>records that never reached the backup, for example because one large record stopped the copying.
 * </ul>
 *
 * So never delete a copy because of this check. The book has no steps for restoring from a mirror; book/runbooks.adoc says why.
 *
 * <pre>kafka-run-class.sh CheckRestore.java TOPIC PARTITIONS BACKUP LIVE</pre>
 *
 * PARTITIONS is the number that the topic had before it was deleted.
 * BACKUP and LIVE are each a broker's address, or a {@code .properties} file with {@code bootstrap.servers} and a login.
 * Every distinct key is kept in memory, so for millions of keys, set {@code KAFKA_HEAP_OPTS=-Xmx4g}.
 */
public final class CheckRestore {
    private static final Duration MAX_SILENCE = Duration.ofMinutes(1);

    private CheckRestore() {
    }

    public static void main(String[] args) {
        if (args.length != 4 || !args[1].matches("[0-9]{1,9}")) {
            System.err.println("Usage: kafka-run-class.sh CheckRestore.java TOPIC PARTITIONS BACKUP LIVE");
            System.exit(2);
        }
        var problems = new ArrayList<String>();
        try {
            problems.addAll(compare(Integer.parseInt(args[1]), Copy.read(args[0], args[2]), Copy.read(args[0], args[3])));
        } catch (IOException | KafkaException e) {
            problems.add("cannot read both copies: " + e);
        }
        problems.forEach(problem -> System.out.println("FAILED: " + problem));
        if (!problems.isEmpty()) {
            System.exit(1);
        }
        System.out.println("Not checked: the groups' offsets, and records that the backup has lost or never received.");
        System.out.println("PASSED");
    }

    private static List<String> compare(int partitions, Copy backup, Copy live) {
        var problems = new ArrayList<String>();
        if (backup.topicId.equals(live.topicId)) {
            problems.add("both addresses lead to the same cluster");
        }
        if (backup.partitions.stream().allMatch(partition -> partition.count == 0)) {
            problems.add("the backup has no records");
        }
        // Equal numbers aren't enough: a mirror adds partitions to its target, and new records would go to those.
        if (backup.partitions.size() != partitions || live.partitions.size() != partitions) {
            problems.add("expected %d partitions, but the backup has %d and the restored topic has %d"
                .formatted(partitions, backup.partitions.size(), live.partitions.size()));
        }
        for (int p = 0; p < Math.min(backup.partitions.size(), live.partitions.size()); p++) {
            var saved = backup.partitions.get(p);
            var restored = live.partitions.get(p);
            System.out.printf("partition %d: backup %s; restored %s%n", p, saved, restored);
            if (!saved.matches(restored)) {
                problems.add("partition " + p + " differs from the backup");
            }
        }
        if (!backup.splitKeys.isEmpty()) {
            problems.add("the backup itself has keys in more than one partition: " + backup.splitKeys.size() + " of "
                + backup.partitionOfKey.size());
        }
        return problems;
    }

    /** What a consumer of committed records finds in one cluster. */
    private static final class Copy {
        final List<Summary> partitions = new ArrayList<>();
        final Map<ByteBuffer, Integer> partitionOfKey = new HashMap<>();
        final Set<ByteBuffer> splitKeys = new HashSet<>();
        Uuid topicId;

        static Copy read(String topic, String cluster) throws IOException {
            var copy = new Copy();
            var settings = settings(cluster);
            try (var admin = Admin.create(settings);
                 var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
                var description = admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic);
                copy.topicId = description.topicId();
                for (int p = 0; p < description.partitions().size(); p++) {
                    copy.readPartition(consumer, new TopicPartition(topic, p));
                }
            } catch (ExecutionException | InterruptedException e) {
                throw new IOException(topic + " at " + cluster + ": " + e.getMessage(), e);
            }
            return copy;
        }

        private void readPartition(KafkaConsumer<byte[], byte[]> consumer, TopicPartition partition) throws IOException {
            var summary = new Summary();
            partitions.add(summary);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            var lastProgress = Instant.now();
            // Markers and compaction leave gaps, so only the position tells when we have reached the end.
            for (long position = consumer.position(partition); position < end; position = consumer.position(partition)) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    summary.add(record);
                    noteKey(record);
                }
                if (consumer.position(partition) > position) {
                    lastProgress = Instant.now();
                } else if (Instant.now().isAfter(lastProgress.plus(MAX_SILENCE))) {
                    throw new IOException(partition + " returns nothing after offset " + position);
                }
            }
        }

        private void noteKey(ConsumerRecord<byte[], byte[]> record) {
            if (record.key() != null) {
                var key = ByteBuffer.wrap(record.key());
                if (partitionOfKey.computeIfAbsent(key, first -> record.partition()) != record.partition()) {
                    splitKeys.add(key);
                }
            }
        }

        private static Properties settings(String cluster) throws IOException {
            var settings = new Properties();
            if (cluster.endsWith(".properties")) {
                settings.putAll(Utils.loadProps(cluster));
            } else {
                settings.put("bootstrap.servers", cluster);
            }
            settings.remove("group.id");
            settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "none",
                "allow.auto.create.topics", "false", "enable.auto.commit", "false", "fetch.max.wait.ms", "50"));
            return settings;
        }
    }

    /** The count and checksum of a partition's records, in order. Offsets are left out, because a mirror changes them. */
    private static final class Summary {
        final CRC32 checksum = new CRC32();
        long count;

        void add(ConsumerRecord<byte[], byte[]> record) {
            count++;
            addNumber(record.timestamp());
            addBytes(record.key());
            addBytes(record.value());
            addNumber(record.headers().toArray().length);
            for (var header : record.headers()) {
                addBytes(Utils.utf8(header.key()));
                addBytes(header.value());
            }
        }

        /** Adds the length first, so that a tombstone differs from an empty value. */
        private void addBytes(byte[] bytes) {
            addNumber(bytes == null ? -1 : bytes.length);
            if (bytes != null) {
                checksum.update(bytes);
            }
        }

        private void addNumber(long number) {
            checksum.update(ByteBuffer.allocate(Long.BYTES).putLong(0, number));
        }

        boolean matches(Summary other) {
            return count == other.count && checksum.getValue() == other.checksum.getValue();
        }

        @Override
        public String toString() {
            return "%d records, checksum %08x".formatted(count, checksum.getValue());
        }
    }
}
