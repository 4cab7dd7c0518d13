package brokerfromscratch.lab.demo;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import wordcount.WordCountApplication;

/** Asks the brokers how much work the word count has left. Counts that are too low prove a loss only if there is none. */
final class WordCountProgress implements AutoCloseable {
    private final Admin admin;
    private final String applicationId;

    WordCountProgress(String bootstrapServers, String applicationId) {
        this.admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers));
        this.applicationId = applicationId;
    }

    /**
     * Returns how many records are not yet committed by the word count, or not yet read from its output. The result is empty if
     * the brokers do not answer. The offsets are requested in the order in which a record passes them, so none is overlooked.
     *
     * @param read the position of the consumer that reads the output
     */
    Optional<Long> recordsLeft(long read) throws InterruptedException {
        try {
            var committed = admin.listConsumerGroupOffsets(applicationId).partitionsToOffsetAndMetadata().get();
            var left = 0L;
            for (var end : ends(this::isSource).entrySet()) {
                var offset = committed.get(end.getKey());
                left += Math.max(0, end.getValue() - (offset == null ? 0 : offset.offset()));
            }
            for (var end : ends(WordCountApplication.OUTPUT::equals).values()) {
                left += Math.max(0, end - read);
            }
            return Optional.of(left);
        } catch (ExecutionException noAnswer) {
            return Optional.empty();
        }
    }

    private boolean isSource(String topic) {
        return topic.equals(WordCountApplication.INPUT) || topic.startsWith(applicationId) && topic.endsWith("-repartition");
    }

    private Map<TopicPartition, Long> ends(Predicate<String> isWanted) throws InterruptedException, ExecutionException {
        var topics = admin.listTopics().names().get().stream().filter(isWanted).toList();
        var latest = admin.describeTopics(topics).allTopicNames().get().values().stream()
            .flatMap(topic -> topic.partitions().stream().map(each -> new TopicPartition(topic.name(), each.partition())))
            .collect(Collectors.toMap(partition -> partition, partition -> OffsetSpec.latest()));
        return admin.listOffsets(latest).all().get().entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, end -> end.getValue().offset()));
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
