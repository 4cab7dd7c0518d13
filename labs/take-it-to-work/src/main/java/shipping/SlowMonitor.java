package shipping;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.WakeupException;

/** Stays in its group however long the work takes: another thread does the work, and this one goes on polling. */
final class SlowMonitor implements ConsumerRebalanceListener {
    private static final Duration POLL = Duration.ofMillis(100);

    private final Consumer<String, Integer> consumer;
    private final Work work;
    private final ExecutorService worker = Executors.newSingleThreadExecutor();
    private final Map<TopicPartition, OffsetAndMetadata> afterBatch = new HashMap<>();      // to commit when the batch is done
    private Future<?> batch = CompletableFuture.completedFuture(null);
    private boolean isPaused;

    SlowMonitor(Properties settings, Work work) {
        this.consumer = new KafkaConsumer<>(settings);
        this.work = work;
    }

    /**
     * Runs until {@link #stop}.
     *
     * @throws ExecutionException if the work fails. Then its batch is not committed
     */
    // tag::run[]
    void run() throws ExecutionException, InterruptedException {
        try (consumer) {
            consumer.subscribe(List.of(Settings.READINGS), this);
            try {
                while (true) {
                    pollOnce();
                }
            } catch (WakeupException e) {
                awaitAndCommit();
            }
        } finally {
            worker.shutdownNow();
        }
    }

    private void pollOnce() throws ExecutionException, InterruptedException {
        var records = consumer.poll(POLL);               // returns nothing while all partitions are paused
        if (!records.isEmpty()) {
            afterBatch.putAll(records.nextOffsets());
            batch = worker.submit(() -> process(records));
            consumer.pause(consumer.assignment());
            isPaused = true;
        } else if (isPaused && batch.isDone() && awaitAndCommit()) {
            consumer.resume(consumer.paused());
            isPaused = false;
        }
    }
    // end::run[]

    private Void process(ConsumerRecords<String, Integer> records) throws Exception {
        for (var record : records) {
            work.process(record.key(), record.value());
        }
        return null;
    }

    /** Returns false if the group is in a rebalance, which the next poll continues. */
    private boolean awaitAndCommit() throws ExecutionException, InterruptedException {
        batch.get();
        try {
            consumer.commitSync(afterBatch);
            afterBatch.clear();
            return true;
        } catch (CommitFailedException | RebalanceInProgressException e) {
            return false;
        }
    }

    // tag::rebalance[]
    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        if (isPaused) {
            consumer.pause(partitions);                  // a new partition is not paused
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        afterBatch.keySet().removeAll(partitions);       // their next owner repeats the work, and commits it
    }
    // end::rebalance[]

    /** Lets {@link #run} finish its batch, commit it, and return. Any thread may call this, once. */
    void stop() {
        consumer.wakeup();
    }
}
