package brokerfromscratch.incidents.cases;

import brokerfromscratch.incidents.scene.Lag;
import brokerfromscratch.incidents.scene.Scene;
import brokerfromscratch.incidents.verdict.Finding;
import brokerfromscratch.incidents.verdict.Stored;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** The clock of one container is a year ahead, so retention stops in the partition that gets its readings. */
final class FutureTimestamp implements Incident {
    private static final int RETENTION_MS = 15_000;
    private static final int READINGS_PER_SECOND = 40;       // of about 1 kB, so a healthy partition has about 150
    private static final int MOST_READINGS = 1_000;
    private static final int MOST_BYTES = 1_000_000;

    @Override
    public void stage(Scene scene) throws Exception {
        for (var broker : scene.brokers()) {
            broker.settings().set("log.retention.check.interval.ms", 2_000).set("log.segment.delete.delay.ms", 1_000)
                .set("log.cleaner.backoff.ms", 2_000)
                .set("log.message.timestamp.after.max.ms", Long.MAX_VALUE);             // the default before Kafka 4.0
        }
        scene.startBrokers();
        scene.createTopic(List.of(List.of(1, 2), List.of(2, 3), List.of(3, 1)));
        scene.startApplications();
        Repair.setOnTopic(scene, "internal.segment.bytes", 20_000);
        Repair.setOnTopic(scene, "retention.ms", RETENTION_MS);
        // Otherwise the commits alone would make all three disks grow.
        Repair.set(scene, new ConfigResource(ConfigResource.Type.TOPIC, "__consumer_offsets"), "internal.segment.bytes", 20_000);
        scene.fleet().attachToEach("compressor=ok;".repeat(70));
        scene.fleet().sail(READINGS_PER_SECOND);
        awaitReadings(scene, READINGS_PER_SECOND * RETENTION_MS / 1_000);               // from then on, the logs are level
        scene.recordCalm(READINGS_PER_SECOND);
        scene.gateway().settings().set("batch.size", 4_096).set("retries", 100);
        scene.gateway().restart();
        scene.fleet().setOneClockAhead(Duration.ofDays(365));
        awaitReadings(scene, 2 * READINGS_PER_SECOND * RETENTION_MS / 1_000);
    }

    /** A log can be short just after a deletion, so it also asks whether anything will keep it short. */
    @Override
    public List<Finding> findings(Scene scene) throws InterruptedException, ExecutionException {
        var starts = offsets(scene, OffsetSpec.earliest());
        var areShort = offsets(scene, OffsetSpec.latest()).entrySet().stream()
            .allMatch(end -> end.getValue().offset() - starts.get(end.getKey()).offset() <= MOST_READINGS);
        var stayShort = isLimited(scene, "retention.bytes", MOST_BYTES)
            || isLimited(scene, "retention.ms", 8 * RETENTION_MS) && blocked(scene).isEmpty();
        return List.of(Finding.of(areShort && stayShort, "The topic no longer grows.", "The topic grows, and will fill disks."));
    }

    @Override
    public boolean readingsExpire() {
        return true;
    }

    @Override
    public List<String> costs(Scene scene, List<Stored> readings) throws InterruptedException, ExecutionException {
        var costs = new ArrayList<String>();
        blocked(scene).forEach(partition -> costs.add("In " + partition + ", retention.ms still has no effect."));
        if (isLimited(scene, "retention.ms", RETENTION_MS - 1)) {
            costs.add("Readings are kept for a shorter time than before.");
        }
        return costs;
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("use the broker's clock, and delete what has been read", scene -> {
                Repair.setOnTopic(scene, "message.timestamp.type", "LogAppendTime");
                awaitReadings(scene, 10 * READINGS_PER_SECOND);                         // until a segment has no wrong time
                var partition = blocked(scene).get(0);
                var read = Lag.of(scene.admin(), scene.alarms()).at(partition.partition()).committed();
                scene.admin().deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(read))).all().get();
            }),
            new Repair("limit the size", "still has no effect", scene -> Repair.setOnTopic(scene, "retention.bytes", 200_000)));
    }

    private static void awaitReadings(Scene scene, int count) throws InterruptedException {
        var end = scene.fleet().acknowledged().length() + count;
        scene.await(count + " more readings are stored", () -> scene.fleet().acknowledged().length() >= end);
    }

    private static boolean isLimited(Scene scene, String setting, long most) throws InterruptedException, ExecutionException {
        var limit = Long.parseLong(scene.topicSetting(setting));
        return limit >= 0 && limit <= most;
    }

    /** Looks for the first such record. A search for the largest timestamp finds nothing while that record is not committed. */
    private static List<TopicPartition> blocked(Scene scene) throws InterruptedException, ExecutionException {
        var tomorrowMs = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        return offsets(scene, OffsetSpec.forTimestamp(tomorrowMs)).entrySet().stream()
            .filter(first -> first.getValue().offset() >= 0).map(Map.Entry::getKey).toList();
    }

    private static Map<TopicPartition, ListOffsetsResultInfo> offsets(Scene scene, OffsetSpec which)
            throws InterruptedException, ExecutionException {
        return scene.admin().listOffsets(scene.partitions().stream().collect(
            Collectors.toMap(info -> new TopicPartition(scene.gateway().topic(), info.partition()), info -> which))).all().get();
    }
}
