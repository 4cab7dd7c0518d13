package brokerfromscratch.lab.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static wordcount.WordCountApplication.INPUT;
import static wordcount.WordCountApplication.OUTPUT;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.InJvmCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class WordCountProgressTest {
    private static final String WORDS = "count-words-repartition";

    @Test
    @DisplayName("the word count has work left until it has committed its lines and its words, and its counts are read")
    void workLeft() throws Exception {
        try (var cluster = InJvmCluster.start(Map.of("offsets.topic.num.partitions", "1")); var clients = Clients.of(cluster);
                var progress = new WordCountProgress(cluster.bootstrapServers(), "count")) {
            for (var topic : List.of(INPUT, WORDS, OUTPUT)) {
                clients.createTopic(topic, 1);
                clients.producer().send(new ProducerRecord<>(topic, "one record")).get();
            }
            assertThat(progress.recordsLeft(0)).contains(3L);
            commit(clients, INPUT);
            assertThat(progress.recordsLeft(0)).contains(2L);
            commit(clients, WORDS);
            assertThat(progress.recordsLeft(0)).contains(1L);
            assertThat(progress.recordsLeft(1)).contains(0L);
        }
    }

    private static void commit(Clients clients, String topic) {
        clients.consumer(Map.of("group.id", "count")).commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(1)));
    }
}
