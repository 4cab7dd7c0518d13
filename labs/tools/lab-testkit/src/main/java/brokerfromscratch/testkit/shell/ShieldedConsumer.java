package brokerfromscratch.testkit.shell;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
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

/**
 * Kafka's consumer, shielded from Ctrl-C. Each of its methods runs as a {@link Command}, so JShell's error never arrives while
 * Kafka holds one of its locks. The consumer gets an interrupt instead, which it is designed to survive. Thread-safe.
 */
final class ShieldedConsumer extends KafkaConsumer<String, String> {
    private final Object turn;

    /** @param turn the monitor that guards the consumer. JShell's own thread must not hold it */
    ShieldedConsumer(Map<String, Object> settings, Object turn) {
        super(settings);
        this.turn = turn;
    }

    private <T> T call(Supplier<T> method) {
        if (Thread.holdsLock(turn)) {
            return method.get();
        }
        return Command.call(() -> {
            synchronized (turn) {
                return method.get();
            }
        });
    }

    private void run(Runnable method) {
        call(() -> {
            method.run();
            return null;
        });
    }

    /** Does not wait for its turn, because its purpose is to end another thread's call. */
    @Override
    public void wakeup() {
        Command.run(super::wakeup);
    }

    // ---- all other methods only pass the call on ----

    @Override
    public Set<TopicPartition> assignment() {
        return call(() -> super.assignment());
    }

    @Override
    public Set<String> subscription() {
        return call(() -> super.subscription());
    }

    @Override
    public void subscribe(Collection<String> topics, ConsumerRebalanceListener listener) {
        run(() -> super.subscribe(topics, listener));
    }

    @Override
    public void subscribe(Collection<String> topics) {
        run(() -> super.subscribe(topics));
    }

    @Override
    public void subscribe(Pattern pattern, ConsumerRebalanceListener listener) {
        run(() -> super.subscribe(pattern, listener));
    }

    @Override
    public void subscribe(Pattern pattern) {
        run(() -> super.subscribe(pattern));
    }

    @Override
    public void subscribe(SubscriptionPattern pattern, ConsumerRebalanceListener listener) {
        run(() -> super.subscribe(pattern, listener));
    }

    @Override
    public void subscribe(SubscriptionPattern pattern) {
        run(() -> super.subscribe(pattern));
    }

    @Override
    public void unsubscribe() {
        run(() -> super.unsubscribe());
    }

    @Override
    public void assign(Collection<TopicPartition> partitions) {
        run(() -> super.assign(partitions));
    }

    @Override
    public ConsumerRecords<String, String> poll(Duration timeout) {
        return call(() -> super.poll(timeout));
    }

    @Override
    public void commitSync() {
        run(() -> super.commitSync());
    }

    @Override
    public void commitSync(Duration timeout) {
        run(() -> super.commitSync(timeout));
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
        run(() -> super.commitSync(offsets));
    }

    @Override
    public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets, Duration timeout) {
        run(() -> super.commitSync(offsets, timeout));
    }

    @Override
    public void commitAsync() {
        run(() -> super.commitAsync());
    }

    @Override
    public void commitAsync(OffsetCommitCallback callback) {
        run(() -> super.commitAsync(callback));
    }

    @Override
    public void commitAsync(Map<TopicPartition, OffsetAndMetadata> offsets, OffsetCommitCallback callback) {
        run(() -> super.commitAsync(offsets, callback));
    }

    @Override
    public void seek(TopicPartition partition, long offset) {
        run(() -> super.seek(partition, offset));
    }

    @Override
    public void seek(TopicPartition partition, OffsetAndMetadata offset) {
        run(() -> super.seek(partition, offset));
    }

    @Override
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        run(() -> super.seekToBeginning(partitions));
    }

    @Override
    public void seekToEnd(Collection<TopicPartition> partitions) {
        run(() -> super.seekToEnd(partitions));
    }

    @Override
    public long position(TopicPartition partition) {
        return call(() -> super.position(partition));
    }

    @Override
    public long position(TopicPartition partition, Duration timeout) {
        return call(() -> super.position(partition, timeout));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        return call(() -> super.committed(partitions));
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions, Duration timeout) {
        return call(() -> super.committed(partitions, timeout));
    }

    @Override
    public Uuid clientInstanceId(Duration timeout) {
        return call(() -> super.clientInstanceId(timeout));
    }

    @Override
    public Map<MetricName, ? extends Metric> metrics() {
        return call(() -> super.metrics());
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic) {
        return call(() -> super.partitionsFor(topic));
    }

    @Override
    public List<PartitionInfo> partitionsFor(String topic, Duration timeout) {
        return call(() -> super.partitionsFor(topic, timeout));
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics() {
        return call(() -> super.listTopics());
    }

    @Override
    public Map<String, List<PartitionInfo>> listTopics(Duration timeout) {
        return call(() -> super.listTopics(timeout));
    }

    @Override
    public void pause(Collection<TopicPartition> partitions) {
        run(() -> super.pause(partitions));
    }

    @Override
    public void resume(Collection<TopicPartition> partitions) {
        run(() -> super.resume(partitions));
    }

    @Override
    public void registerMetricForSubscription(KafkaMetric metric) {
        run(() -> super.registerMetricForSubscription(metric));
    }

    @Override
    public void unregisterMetricFromSubscription(KafkaMetric metric) {
        run(() -> super.unregisterMetricFromSubscription(metric));
    }

    @Override
    public Set<TopicPartition> paused() {
        return call(() -> super.paused());
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps) {
        return call(() -> super.offsetsForTimes(timestamps));
    }

    @Override
    public Map<TopicPartition, OffsetAndTimestamp> offsetsForTimes(Map<TopicPartition, Long> timestamps, Duration timeout) {
        return call(() -> super.offsetsForTimes(timestamps, timeout));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions) {
        return call(() -> super.beginningOffsets(partitions));
    }

    @Override
    public Map<TopicPartition, Long> beginningOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return call(() -> super.beginningOffsets(partitions, timeout));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions) {
        return call(() -> super.endOffsets(partitions));
    }

    @Override
    public Map<TopicPartition, Long> endOffsets(Collection<TopicPartition> partitions, Duration timeout) {
        return call(() -> super.endOffsets(partitions, timeout));
    }

    @Override
    public OptionalLong currentLag(TopicPartition partition) {
        return call(() -> super.currentLag(partition));
    }

    @Override
    public ConsumerGroupMetadata groupMetadata() {
        return call(() -> super.groupMetadata());
    }

    @Override
    public void enforceRebalance(String reason) {
        run(() -> super.enforceRebalance(reason));
    }

    @Override
    public void enforceRebalance() {
        run(() -> super.enforceRebalance());
    }

    @Override
    public void close() {
        run(() -> super.close());
    }

    @Override
    @Deprecated
    public void close(Duration timeout) {
        run(() -> super.close(timeout));
    }

    @Override
    public void close(CloseOptions options) {
        run(() -> super.close(options));
    }
}
