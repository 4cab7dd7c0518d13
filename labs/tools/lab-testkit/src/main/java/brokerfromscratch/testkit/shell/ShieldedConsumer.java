package brokerfromscratch.testkit.shell;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.clients.consumer.OffsetCommitCallback;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metrics.KafkaMetric;

/** Kafka's consumer, shielded from Ctrl-C: whoever calls one of its methods, the {@link ConsumerThread} runs it. Thread-safe. */
final class ShieldedConsumer extends KafkaConsumer<String, String> {
    private final ConsumerThread thread;

    ShieldedConsumer(Map<String, Object> settings, ConsumerThread thread) {
        super(settings);
        this.thread = thread;
    }

    /** Does not wait for its turn, because its purpose is to end another thread's call. */
    @Override
    public void wakeup() {
        Command.run(super::wakeup);
    }

    // ---- all other methods only pass the call on ----

    @Override
    public Set<TopicPartition> assignment() {
        return thread.call(() -> super.assignment());
    }

    @Override
    public Set<String> subscription() {
        return thread.call(() -> super.subscription());
    }

    @Override
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
        thread.run(() -> super.subscribe(topics, listener));
    }

    @Override
    public void subscribe(Collection<String> topics) {
        thread.run(() -> super.subscribe(topics));
    }

    @Override
    public void subscribe(Pattern pattern, ConsumerRebalanceListener listener) {
        thread.run(() -> super.subscribe(pattern, listener));
    }

    @Override
    public void subscribe(Pattern pattern) {
        thread.run(() -> super.subscribe(pattern));
    }

    @Override
    public void subscribe(SubscriptionPattern pattern, ConsumerRebalanceListener listener) {
        thread.run(() -> super.subscribe(pattern, listener));
    }

    @Override
    public void subscribe(SubscriptionPattern pattern) {
        thread.run(() -> super.subscribe(pattern));
    }

    @Override
    public void unsubscribe() {
        thread.run(() -> super.unsubscribe());
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        thread.run(() -> super.assign(partitions));
    }

    @Override
    public ConsumerRecords<String, String> poll(Duration timeout) {
        return thread.call(() -> super.poll(timeout));
    }

    @Override
    public void commitSync() {
        thread.run(() -> super.commitSync());
    }

    @Override
    public void commitSync(Duration timeout) {
        thread.run(() -> super.commitSync(timeout));
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        thread.run(() -> super.commitSync(offsets));
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        thread.run(() -> super.commitSync(offsets, timeout));
    }

    @Override
    public void commitAsync() {
        thread.run(() -> super.commitAsync());
    }

    @Override
    public void commitAsync(OffsetCommitCallback callback) {
        thread.run(() -> super.commitAsync(callback));
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        thread.run(() -> super.commitAsync(offsets, callback));
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        thread.run(() -> super.seek(partition, offset));
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offset) {
        thread.run(() -> super.seek(partition, offset));
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        thread.run(() -> super.seekToBeginning(partitions));
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> partitions) {
        thread.run(() -> super.seekToEnd(partitions));
    }

    @Override
    public long position(TopicPartition partition) {
        return thread.call(() -> super.position(partition));
    }

    @Override
    public long position(TopicPartition partition, Duration timeout) {
        return thread.call(() -> super.position(partition, timeout));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        return thread.call(() -> super.committed(partitions));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
        return thread.call(() -> super.committed(partitions, timeout));
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        return thread.call(() -> super.clientInstanceId(timeout));
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return thread.call(() -> super.metrics());
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        return thread.call(() -> super.partitionsFor(topic));
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        return thread.call(() -> super.partitionsFor(topic, timeout));
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics() {
        return thread.call(() -> super.listTopics());
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        return thread.call(() -> super.listTopics(timeout));
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        thread.run(() -> super.pause(partitions));
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        thread.run(() -> super.resume(partitions));
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {
        thread.run(() -> super.registerMetricForSubscription(metric));
    }

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {
        thread.run(() -> super.unregisterMetricFromSubscription(metric));
    }

    @Override
    public Set<TopicPartition> paused() {
        return thread.call(() -> super.paused());
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps) {
        return thread.call(() -> super.offsetsForTimes(timestamps));
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps, Duration timeout) {
        return thread.call(() -> super.offsetsForTimes(timestamps, timeout));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return thread.call(() -> super.beginningOffsets(partitions));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return thread.call(() -> super.beginningOffsets(partitions, timeout));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return thread.call(() -> super.endOffsets(partitions));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return thread.call(() -> super.endOffsets(partitions, timeout));
    }

    @Override
    public OptionalLong currentLag(TopicPartition partition) {
        return thread.call(() -> super.currentLag(partition));
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        return thread.call(() -> super.groupMetadata());
    }

    @Override
    public void enforceRebalance(String reason) {
        thread.run(() -> super.enforceRebalance(reason));
    }

    @Override
    public void enforceRebalance() {
        thread.run(() -> super.enforceRebalance());
    }

    @Override
    public void close() {
        thread.run(() -> super.close());
    }

    @Override
    @Deprecated
    public void close(Duration timeout) {
        thread.run(() -> super.close(timeout));
    }

    @Override
    public void close(CloseOptions options) {
        thread.run(() -> super.close(options));
    }
}
