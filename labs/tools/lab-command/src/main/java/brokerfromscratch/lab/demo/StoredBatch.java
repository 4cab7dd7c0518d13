package brokerfromscratch.lab.demo;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.lab.NotJudged;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import wordcount.WordCountApplication;

/**
 * A batch of the demo's lines, as a broker's file has it. The recorded calls name no records, so the story finds them by the
 * numbers of their batch.
 *
 * @param key             of its first record
 * @param committedOffset of the word count in this partition
 */
record StoredBatch(int partition, long baseOffset, long endOffset, int crc, String key, long committedOffset) {
    /** The brokers must still run, and be in sync. */
    static List<StoredBatch> allIn(BrokerCluster cluster) throws IOException, InterruptedException {
        var batches = new ArrayList<StoredBatch>();
        try (var admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers()))) {
            var committed = admin.listConsumerGroupOffsets("word-count").partitionsToOffsetAndMetadata().get();
            for (int number = 0; number < Demo.PARTITIONS; number++) {
                var partition = new TopicPartition(WordCountApplication.INPUT, number);
                var file = cluster.broker(1).data().resolve(partition + "/00000000000000000000.log");
                batches.addAll(in(file, number, committed.containsKey(partition) ? committed.get(partition).offset() : 0));
            }
        } catch (ExecutionException e) {
            throw new NotJudged("no broker returned the word count's offsets", e);
        }
        return batches;
    }

    private static List<StoredBatch> in(Path file, int partition, long committedOffset) throws IOException {
        var batches = new ArrayList<StoredBatch>();
        for (var batch : MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(file))).batches()) {
            batches.add(new StoredBatch(partition, batch.baseOffset(), batch.nextOffset(), (int) batch.checksum(),
                StandardCharsets.UTF_8.decode(batch.iterator().next().key()).toString(), committedOffset));
        }
        return batches;
    }
}
