package brokerfromscratch.brokers;

import java.time.Duration;
import java.util.BitSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.common.KafkaException;

/**
 * Writes records that are numbered from 0, and remembers which were acknowledged, so that the lost ones can be counted after
 * {@link WholeTopic} has read the topic. One thread starts and stops it; any thread may ask for its counts.
 */
public final class NumberedWriter {
    /** A late writer catches up by at most this time, so that a blocked producer gets no burst afterwards. */
    private static final long CATCH_UP_NANOS = Duration.ofMillis(50).toNanos();

    private final BiConsumer<Integer, Callback> producer;
    private final AtomicInteger sent = new AtomicInteger();
    private volatile boolean isStopped;
    private volatile Exception failure;
    private Thread thread;

    // guarded by this
    private final BitSet acknowledged = new BitSet();
    private int answered;
    private long acknowledgedAtNanos;
    private long longestPauseNanos;

    /** @param producer sends the record with this number, and passes the callback to Kafka's producer */
    public NumberedWriter(BiConsumer<Integer, Callback> producer) {
        this.producer = producer;
    }

    public void sendOne() {
        var number = sent.getAndIncrement();
        producer.accept(number, (stored, error) -> completed(number, error));
    }

    /** Sends one record in each interval, on its own thread, until {@link #stop}. */
    public void start(Duration interval) {
        isStopped = false;
        thread = new Thread(() -> write(interval.toNanos()), "writer");
        thread.setDaemon(true);
        thread.start();
    }

    private void write(long intervalNanos) {
        try {
            for (var dueNanos = System.nanoTime(); !isStopped; ) {
                sendOne();
                dueNanos = Math.max(dueNanos, System.nanoTime() - CATCH_UP_NANOS) + intervalNanos;
                LockSupport.parkNanos(dueNanos - System.nanoTime());
            }
        } catch (KafkaException | IllegalStateException e) {
            failure = e;
        }
    }

    /** Returns immediately, because the producer may be blocked. */
    public void stop() {
        isStopped = true;
    }

    public void stopAndWait() throws InterruptedException {
        stop();
        if (isWriting()) {
            thread.join();
        }
    }

    public boolean isWriting() {
        return thread != null && thread.isAlive();
    }

    private synchronized void completed(int number, Exception error) {
        answered++;
        if (error != null) {
            failure = error;
            return;
        }
        var now = System.nanoTime();
        longestPauseNanos = acknowledged.isEmpty() ? 0 : Math.max(longestPauseNanos, now - acknowledgedAtNanos);
        acknowledgedAtNanos = now;
        acknowledged.set(number);
    }

    /** Returns how many records were sent, which is also the next number. */
    public int sent() {
        return sent.get();
    }

    /** Returns how many records were acknowledged or have failed. */
    public synchronized int answered() {
        return answered;
    }

    /** Returns the producer's last failure, or null. */
    public Exception failure() {
        return failure;
    }

    public synchronized Set<Integer> acknowledgedFrom(int first) {
        return acknowledged.stream().filter(number -> number >= first).boxed().collect(Collectors.toSet());
    }

    /** Returns how many acknowledged records are not stored. */
    public synchronized int lost(IntPredicate isStored) {
        return (int) acknowledged.stream().filter(isStored.negate()).count();
    }

    /** Returns the longest time between two acknowledgements. */
    public synchronized Duration longestPause() {
        return Duration.ofNanos(longestPauseNanos);
    }
}
