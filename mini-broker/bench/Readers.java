import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;

/** Consumers without a group, each of which reads the new records of all given partitions on a thread of its own. */
final class Readers implements AutoCloseable {
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicLong received = new AtomicLong();
    private long expected;
    private volatile boolean isClosed;

    Readers(ScenarioRun run, int count, List<TopicPartition> partitions) {
        for (int i = 0; i < count; i++) {
            var consumer = run.consumer(Map.of("isolation.level", "read_committed", "max.poll.records", partitions.size()));
            consumer.assign(partitions);
            consumer.seekToEnd(partitions);
            partitions.forEach(consumer::position);
            threads.add(new Thread(() -> {
                while (!isClosed) {
                    received.addAndGet(consumer.poll(Duration.ofMillis(500)).count());
                }
            }));
        }
        threads.forEach(Thread::start);
    }

    /** Returns when each consumer has received this many more records. */
    void await(int records) throws Exception {
        expected += (long) records * threads.size();
        ScenarioRun.await("the consumers", () -> received.get() >= expected);
    }

    @Override
    public void close() throws InterruptedException {
        isClosed = true;
        for (var thread : threads) {
            thread.join();
        }
    }
}
