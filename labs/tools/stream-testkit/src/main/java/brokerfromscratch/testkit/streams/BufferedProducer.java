package brokerfromscratch.testkit.streams;

import brokerfromscratch.testkit.check.CheckFailure;
import brokerfromscratch.testkit.forced.ShortSleeps;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;

/**
 * A producer without a broker. A record stays in its buffer until the sending thread waits: with {@code flush}, with {@code get},
 * or in any other way, such as for a latch that a callback opens. Each key has a partition of its own, so results arrive in the
 * order of sending only for the same key.
 */
public abstract class BufferedProducer<V> extends MockProducer<String, V> {
    private final List<Result> sent = new ArrayList<>();
    private final List<Result> buffer = new ArrayList<>();
    private final List<Thread> ownThreads = new ArrayList<>();
    private boolean hasOwnThread;
    private long responseTimeMs;
    private boolean hasSentSinceWait;
    private int interruptedSleeps;
    private volatile int roundTrips;

    /** Returns the error of a future that has failed when {@code send} returns it, or null. It can also throw the error. */
    protected abstract RuntimeException refusal(ProducerRecord<String, V> record);

    /** Returns the error with which a record leaves the buffer, or null if it is stored. */
    protected abstract RuntimeException response(ProducerRecord<String, V> record);

    /**
     * From now on, each record gets its result before {@code send} returns, and its callback runs in another thread. Kafka's
     * producer does the same when a batch is full. If the callback waits for a lock, {@code send} returns before it has ended.
     */
    public void respondInOwnThread() {
        hasOwnThread = true;
    }

    /** Calls of {@code get} with a timeout fail until their timeouts add up to this time. No real time passes. */
    public void respondAfter(long timeMs) {
        responseTimeMs = timeMs;
    }

    /** Returns the records that are stored, in the order in which they were sent. */
    public synchronized List<ProducerRecord<String, V>> stored() {
        return sent.stream().filter(result -> result.isStored).map(result -> result.record).toList();
    }

    /** Returns how often the sending thread has changed from sending to waiting. */
    public synchronized int roundTrips() {
        return roundTrips;
    }

    /** Returns the number of records that have no result yet. */
    public synchronized int buffered() {
        return buffer.size();
    }

    @Override
    public synchronized Future<RecordMetadata> send(ProducerRecord<String, V> record, Callback callback) {
        var refusal = refusal(record);
        var result = new Result(record, sent.size(), callback);
        sent.add(result);
        if (refusal != null) {
            result.end(refusal);
        } else if (hasOwnThread) {
            endInOwnThread(result);
        } else {
            if (!hasSentSinceWait) {
                respondWhenWaiting(Thread.currentThread(), roundTrips);
                ShortSleeps.duringNext(this::respondDuringSleep);
            }
            hasSentSinceWait = true;
            buffer.add(result);
        }
        return result;
    }

    @Override
    public void flush() {
        if (buffered() > 0 && Thread.interrupted()) {
            throw new InterruptException("flush is interrupted");
        }
        respond(any -> true);
    }

    private synchronized void respond(Predicate<Result> isDue) {
        ownThreads.forEach(BufferedProducer::join);
        roundTrips += hasSentSinceWait ? 1 : 0;
        hasSentSinceWait = false;
        var due = buffer.stream().filter(isDue).sorted(Comparator.comparing(Result::key).reversed()).toList();
        buffer.removeIf(isDue);
        due.forEach(result -> result.end(response(result.record)));
    }

    /** The first sleep that is interrupted takes no time. A loop that continues after it waits long enough. */
    private void respondDuringSleep() {
        if (!Thread.currentThread().isInterrupted() || ++interruptedSleeps > 1) {
            respond(any -> true);
        } else {
            ShortSleeps.duringNext(this::respondDuringSleep);
        }
    }

    /** Looks at the sender every two milliseconds, until this round trip has begun. */
    private void respondWhenWaiting(Thread sender, int roundTrip) {
        CompletableFuture.delayedExecutor(2, TimeUnit.MILLISECONDS, Runnable::run).execute(() -> {
            var state = sender.getState();
            if (roundTrips != roundTrip || state == Thread.State.TERMINATED) {
                return;
            } else if (state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING) {
                start(() -> respond(any -> true));
            } else {
                respondWhenWaiting(sender, roundTrip);
            }
        });
    }

    private void endInOwnThread(Result result) {
        var earlier = List.copyOf(ownThreads);
        var thread = start(() -> {
            earlier.forEach(BufferedProducer::join);
            result.end(response(result.record));
        });
        ownThreads.add(thread);
        while (thread.getState() == Thread.State.RUNNABLE) {
            Thread.yield();
        }
    }

    private static Thread start(Runnable work) {
        var thread = new Thread(work, "kafka-producer-network-thread");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void join(Thread thread) {
        try {
            for (thread.join(100); thread.isAlive(); thread.join(100)) {
                var info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
                if (info != null && info.getLockOwnerId() == Thread.currentThread().threadId()) {
                    throw new CheckFailure("the wait for the results", "an end", "a deadlock", "A callback runs in the "
                        + "producer's thread. It waits for a lock, and the thread that has this lock waits for the callback.");
                }
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    private final class Result extends CompletableFuture<RecordMetadata> {
        private final ProducerRecord<String, V> record;
        private final int offset;
        private final Callback callback;
        private volatile boolean isStored;
        private int calls;

        Result(ProducerRecord<String, V> record, int offset, Callback callback) {
            this.record = record;
            this.offset = offset;
            this.callback = callback;
        }

        String key() {
            return Objects.toString(record.key());
        }

        /** As in Kafka, a callback gets metadata also after a failure, and its exception does not reach the program. */
        void end(Exception failure) {
            isStored = failure == null;
            var metadata = new RecordMetadata(new TopicPartition(record.topic(), 0), isStored ? offset : -1, 0, 0, 0, 0);
            try {
                if (callback != null) {
                    callback.onCompletion(metadata, failure);
                }
            } catch (RuntimeException e) {
                System.out.println("The producer has logged and ignored this exception of your callback: " + e);
            }
            if (isStored) {
                complete(metadata);
            } else {
                completeExceptionally(failure);
            }
        }

        /** A loop that calls this again and again is a way to wait, too. */
        @Override
        public boolean isDone() {
            if (++calls == 100_000) {
                respond(any -> true);
            }
            return super.isDone();
        }

        @Override
        public RecordMetadata get() throws InterruptedException, ExecutionException {
            if (!super.isDone()) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                respond(other -> other.key().equals(key()));
            }
            return super.get();
        }

        @Override
        public RecordMetadata get(long timeout, TimeUnit unit) throws InterruptedException, ExecutionException, TimeoutException {
            if (!super.isDone() && unit.toMillis(timeout) < responseTimeMs) {
                responseTimeMs -= Math.max(1, unit.toMillis(timeout));
                throw new TimeoutException("no response yet");
            }
            responseTimeMs = super.isDone() ? responseTimeMs : 0;
            return get();
        }
    }
}
