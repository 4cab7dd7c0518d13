package brokerfromscratch.testkit.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/** The commands of JShell that read the brokers' disks. They also show what no consumer gets, and work while brokers are down. */
public final class LogCommands {
    private record Line(long offset, int epoch, String words) {}

    private LogCommands() {}

    /** Prints each record and marker of a topic, with its leader epoch and the brokers that have it. */
    public static void log(String topic) {
        Command.run(Needs.LOG, () -> printLog(topic));
    }

    private static void printLog(String topic) {
        ClusterView.awaitElections(topic);
        ClusterView.awaitMarkers();
        var replicas = replicasOrExplain(topic);
        var isSparse = Topic.isInternal(topic) && replicas.size() > 1;
        if (isSparse) {
            Screen.say("%s has %d partitions; the empty ones are left out", topic, replicas.size());
            replicas.entrySet().removeIf(each ->
                each.getValue().stream().allMatch(id -> DiskLog.read(id, each.getKey()).endOffset() == 0));
        }
        replicas.forEach((partition, brokers) -> {
            awaitFollowers(partition, brokers);
            print(partition, brokers);
        });
    }

    /** Waits until retention and compaction have done what is due soon. Prints the log, and why the rest stays. */
    public static void awaitCleanup(String topic) {
        Command.run(Needs.LOG, () -> {
            ClusterView.rejectMetadataLog(topic);
            ClusterView.awaitElections(topic);
            ClusterView.awaitMarkers();
            replicasOrExplain(topic).forEach((partition, brokers) -> {
                var reasons = ClusterView.leader(partition)
                    .map(leader -> new Cleanup(leader, partition, TopicCommands.valuesOf(topic)).await())
                    .orElse(List.of("the partition has no leader"));
                print(partition, ClusterView.leader(partition).map(List::of).orElse(brokers));
                reasons.forEach(reason -> Screen.say("%s", reason));
            });
        });
    }

    private static Map<TopicPartition, List<Integer>> replicasOrExplain(String topic) {
        var replicas = DiskLog.replicas(topic);
        if (replicas.isEmpty()) {
            Screen.say("%s", ClusterView.noSuchTopic(topic));
        }
        return replicas;
    }

    /** Waits for the followers that can reach the leader, so that a difference is not just a matter of milliseconds. */
    private static void awaitFollowers(TopicPartition partition, List<Integer> brokers) {
        Wait.upTo(Wait.LIMIT, () -> ClusterView.leader(partition).flatMap(leader -> brokers.stream()
            .filter(id -> !id.equals(leader) && ClusterView.faultOf(id).isEmpty() && !ClusterView.isCut(id, leader))
            .filter(id -> !end(leader, partition).equals(end(id, partition)))
            .findFirst().map(id -> "broker " + id + " to copy " + partition + " from broker " + leader)));
    }

    private static List<Object> end(int brokerId, TopicPartition partition) {
        var log = DiskLog.read(brokerId, partition);
        return List.of(log.endOffset(), log.lastBatch().map(RecordBatch::partitionLeaderEpoch));
    }

    private static void print(TopicPartition partition, List<Integer> brokers) {
        var lines = new TreeMap<Line, List<Integer>>(
            Comparator.comparingLong(Line::offset).thenComparingInt(Line::epoch).thenComparing(Line::words));
        var isMetadata = ClusterView.isMetadataLog(partition.topic());
        var controller = (isMetadata ? Quorum.leader() : Optional.<Quorum.View>empty())
            .filter(view -> view.committed().isPresent());
        var logs = brokers.stream().collect(Collectors.toMap(id -> id, id -> DiskLog.read(id, partition)));
        brokers.forEach(id -> (isMetadata ? metadataLines(logs.get(id), logs.values()) : lines(partition.topic(), logs.get(id)))
            .forEach(line -> lines.computeIfAbsent(line, any -> new ArrayList<>()).add(id)));
        Screen.say("%s%s", heading(partition, brokers), lines.isEmpty() ? ": no records" : "");
        if (!lines.isEmpty()) {
            var format = brokers.size() > 1 ? "%-6s  %-5s  %-7s  %s" : "%1$-6s  %4$s";
            Screen.say(format, "offset", "epoch", "brokers", "record");
            lines.forEach((line, ids) -> Screen.say(format, line.offset(), line.epoch(), Screen.list(ids), line.words()
                + (controller.filter(view -> !view.hasCommitted(line.offset(), ids)).isPresent() ? "  (not committed)" : "")));
        }
        explain(partition, logs);
        if (isMetadata && !lines.isEmpty() && lines.firstKey().offset() > 0) {
            Screen.say("a snapshot has replaced the records before offset %d", lines.firstKey().offset());
        }
        if (isMetadata) {
            Screen.say("%s", controller
                .map(view -> "broker %d is the controller, and reports its records before offset %d as committed"
                    .formatted(view.node(), view.committed().getAsLong()))
                .orElse("no running controller reports which records are committed"));
        }
    }

    private static void explain(TopicPartition partition, Map<Integer, DiskLog> logs) {
        var brokers = new TreeSet<>(logs.keySet());
        brokers.stream().filter(id -> logs.get(id).isDamaged())
            .forEach(id -> Screen.say("broker %d also has bytes that are no valid batch: see segments(topic, %d)", id, id));
        brokers.stream().filter(id -> ClusterView.faultOf(id).isPresent() && DiskLog.isOfDeletedTopic(id, partition))
            .forEach(id -> Screen.say("what broker %d has is left from a deleted topic of this name", id));
        ClusterView.offsets(partition).filter(offsets -> offsets.start() > 0)
            .ifPresent(offsets -> Screen.say("the log starts at offset %d; earlier records count as deleted", offsets.start()));
    }

    private static String heading(TopicPartition partition, List<Integer> brokers) {
        var leader = ClusterView.leader(partition).filter(any -> ShellCommands.cluster().brokerIds().size() > 1);
        return partition + (brokers.size() > 1 ? " on the disks of brokers " : " on the disk of broker ")
            + Screen.list(brokers.stream().map(id -> id + ClusterView.faultOf(id)
                .or(() -> leader.filter(id::equals).map(same -> "leader")).map(role -> " (" + role + ")").orElse("")).toList());
    }

    private static List<Line> metadataLines(DiskLog log, Collection<DiskLog> allCopies) {
        var words = new MetadataWords(allCopies);
        return log.entries().stream()
            .map(entry -> new Line(entry.record().offset(), entry.batch().partitionLeaderEpoch(), words.of(entry))).toList();
    }

    /** Reads from the end, because the next marker of its producer decides the fate of a transaction's record. */
    private static List<Line> lines(String topic, DiskLog log) {
        var entries = new ArrayList<>(log.entries());
        Collections.reverse(entries);
        var fates = new HashMap<Long, String>();
        var lines = new ArrayList<Line>();
        for (var entry : entries) {
            var batch = entry.batch();
            String words;
            if (batch.isControlBatch()) {
                var type = ControlRecordType.parse(entry.record().key());
                fates.put(batch.producerId(), type == ControlRecordType.COMMIT ? "committed" : "aborted");
                words = type + " marker of producer " + batch.producerId();
            } else {
                words = words(topic, entry) + (!batch.isTransactional() ? ""
                    : "  (producer %d, %s)".formatted(batch.producerId(), fates.getOrDefault(batch.producerId(), "open")));
            }
            lines.add(new Line(entry.record().offset(), batch.partitionLeaderEpoch(), words));
        }
        return lines;
    }

    private static String words(String topic, DiskLog.Entry entry) {
        var record = entry.record();
        var words = RecordWords.of(topic, Utils.toNullableArray(record.key()), Utils.toNullableArray(record.value()));
        var headers = Stream.of(record.headers()).filter(any -> !Topic.isInternal(topic))       // an offset's is its topic's id
            .map(each -> each.key() + ": " + RecordWords.field(each.value())).toList();
        return Screen.shortened(words) + (headers.isEmpty() ? "" : "  " + headers) + (entry.isTombstone() ? "  (tombstone)" : "");
    }

    // ---- segments(...) ----

    /** Prints the files of each partition on one broker: the chosen one, or else the leader, or else any that has them. */
    static void printFiles(String topic, Optional<Integer> chosen) throws IOException {
        ClusterView.awaitElections(topic);
        ClusterView.awaitMarkers();
        for (var replicas : replicasOrExplain(topic).entrySet()) {
            var partition = replicas.getKey();
            int id = chosen.or(() -> ClusterView.leader(partition)).orElse(replicas.getValue().get(0));
            if (ShellCommands.cluster().brokerIds().size() > 1) {
                Screen.say("%s%s", heading(partition, List.of(id)), replicas.getValue().contains(id) ? "" : ": no replica");
            }
            for (var file : DiskLog.files(id, partition)) {
                try {
                    Screen.say("%-44s %d bytes", partition + "/" + file.getFileName(), Files.size(file));
                    if (DiskLog.isLog(file)) {
                        printBatches(DiskLog.Segment.read(file));
                    }
                } catch (NoSuchFileException e) {
                    Screen.say("%s/%s has just been removed", partition, file.getFileName());
                }
            }
        }
    }

    private static void printBatches(DiskLog.Segment segment) {
        var position = 0;
        for (var batch : segment.batches()) {
            Screen.say("    at %-6d offsets %d to %d, %d bytes%s", position, batch.baseOffset(), batch.lastOffset(),
                batch.sizeInBytes(), remark(batch));
            position += batch.sizeInBytes();
        }
        if (segment.unreadableBytes() > 0) {
            Screen.say("    at %-6d %d bytes that are not a complete batch", position, segment.unreadableBytes());
        }
    }

    private static String remark(RecordBatch batch) {
        if (!batch.isValid()) {
            return ", and its CRC is wrong";
        } else if (!batch.iterator().hasNext()) {
            return ", emptied by compaction";
        } else if (batch.isControlBatch()) {
            return ", " + ControlRecordType.parse(batch.iterator().next().key()) + " marker";
        }
        return batch.isCompressed() ? ", " + batch.compressionType() : "";
    }
}
