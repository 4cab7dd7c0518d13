package workbook.twosites;

import brokerfromscratch.testkit.Clients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;

/** What MirrorMaker does with one topic: a consumer at one site, a producer at the other, and a sync for each 100th record. */
final class SmallMirror {
    private static final Duration POLL = Duration.ofMillis(5);

    private final String source;
    private final Consumer<String, String> consumer;
    private final Producer<String, String> producer;
    private final List<OffsetSync> syncs;

    /** @param syncs receives the syncs */
    SmallMirror(String source, Clients atSource, Clients atTarget, List<OffsetSync> syncs) throws Exception {
        this.source = source;
        this.consumer = atSource.consumer(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 20));
        this.producer = atTarget.producer();
        this.syncs = syncs;
        var partitions = consumer.partitionsFor(Reading.TOPIC);
        atTarget.createTopic(Reading.copyFrom(source), partitions.size());
        consumer.assign(partitions.stream().map(each -> new TopicPartition(each.topic(), each.partition())).toList());
    }

    /** Copies the records of one poll. */
    void copy() throws ExecutionException, InterruptedException {
        var originals = new ArrayList<ConsumerRecord<String, String>>();
        var copies = new ArrayList<Future<RecordMetadata>>();
        // tag::copy[]
        for (var record : consumer.poll(POLL)) {
            originals.add(record);
            copies.add(producer.send(new ProducerRecord<>(source + "." + record.topic(), record.partition(),
                record.timestamp(), record.key(), record.value())));
        }
        // end::copy[]
        for (int i = 0; i < copies.size(); i++) {
            var copy = copies.get(i).get();
            if (copy.offset() % 100 == 0) {
                syncs.add(new OffsetSync(source, copy.partition(), originals.get(i).offset(), copy.offset()));
            }
        }
    }
}
