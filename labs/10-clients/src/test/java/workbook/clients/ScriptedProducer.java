package workbook.clients;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;

/** A producer without a broker. Records stay in its buffer until somebody waits for them with {@code flush} or {@code get}. */
final class ScriptedProducer extends MockProducer<String, Reading> {
    private final List<Runnable> buffer = new ArrayList<>();
    private final List<ProducerRecord<String, Reading>> stored = new ArrayList<>();
    private final List<Reading> failing;
    private final Map<Reading, RuntimeException> refused = new HashMap<>();
    private int room = Integer.MAX_VALUE;
    private Reading throwsFor;
    private int roundTrips;
    private int rejected;
    private boolean hasOwnThread;
    private boolean isSlow;
    private volatile Thread sender;                     // the last thread that has sent a record
    

    /** @param failing the readings that never reach the broker */
    ScriptedProducer(Reading... failing) {
        this.failing = List.of(failing);
    }

    /** When the buffer has this many records, {@code send} returns a future that has failed, as Kafka's producer does. */
    ScriptedProducer withRoomFor(int records) {
        room = records;
        return this;
    }

    /** For these readings, {@code send} returns a future that has failed with this error. */
    ScriptedProducer refusing(RuntimeException error, List<Reading> readings) {
        readings.forEach(reading -> refused.put(reading, error));
        return this;
    }

    /**
     * Each record gets its result before {@code send} returns, and its callback runs in another thread. Kafka's producer does the
     * same when a batch is full. If the callback waits for a lock, {@code send} returns before it has ended.
     */
    ScriptedProducer withOwnThread() {
        hasOwnThread = true;
        return this;
    }

    /** The broker needs 19 seconds for its response, so a {@code get} with a shorter timeout fails. */
    ScriptedProducer slow() {
        isSlow = true;
        return this;
    }

    ScriptedProducer throwingFor(Reading reading) {
        throwsFor = reading;
        return this;
    }

    @Override
    public Future<RecordMetadata> send(ProducerRecord<String, Reading> record, Callback callback) {
        if (record.value().equals(throwsFor)) {
            throw new KafkaException("the producer has failed");
        }
        var result = new Result(callback);
        if (refused.containsKey(record.value())) {
            result.end(refused.get(record.value()));
        } else if (buffer.size() >= room) {
            rejected++;
            result.end(new BufferExhaustedException("no room within max.block.ms"));
        } else if (failing.contains(record.value())) {
            buffer.add(() -> result.end(new TimeoutException("not acknowledged within delivery.timeout.ms")));
        } else {
            buffer.add(() -> {
                stored.add(record);
                result.end(null);
            });
        }
        if (hasOwnThread && !buffer.isEmpty()) {
            sendInAnotherThread(buffer.remove(0));
        }
        return result;
    }

    private void sendInAnotherThread(Runnable sending) {
        var before = sender;
        sender = new Thread(() -> {
            join(before);
            sending.run();
        }, "kafka-producer-network-thread");
        sender.setDaemon(true);
        sender.start();
        while (sender.getState() == Thread.State.RUNNABLE) {
            Thread.yield();
        }
    }

    private static void join(Thread threadOrNull) {
        try {
            if (threadOrNull != null) {
                threadOrNull.join();
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    @Override
    public void flush() {
        join(sender);
        var batch = List.copyOf(buffer);
        buffer.clear();
        roundTrips += batch.isEmpty() ? 0 : 1;
        batch.forEach(Runnable::run);
    }

    List<ProducerRecord<String, Reading>> stored() {
        return stored;
    }

    List<Reading> readings() {
        return stored.stream().map(ProducerRecord::value).toList();
    }

    int roundTrips() {
        return roundTrips;
    }

    int rejected() {
        return rejected;
    }

    private final class Result extends CompletableFuture<RecordMetadata> {
        private final Callback callback;

        Result(Callback callback) {
            this.callback = callback;
        }

        /** As in Kafka, a callback gets metadata also after a failure, with the offset -1. */
        void end(Exception failure) {
            var offset = failure == null ? stored.size() - 1 : -1;
            var metadata = new RecordMetadata(new TopicPartition(Reading.TOPIC, 0), offset, 0, 0, 0, 0);
            if (callback != null) {
                try {
                    callback.onCompletion(metadata, failure);
                } catch (RuntimeException e) {
                    if (hasOwnThread) {
                        e.printStackTrace();            // Kafka's thread logs it, and continues
                    } else {
                        throw e;
                    }
                }
            }
            if (failure == null) {
                complete(metadata);
            } else {
                completeExceptionally(failure);
            }
        }

        @Override
        public RecordMetadata get() throws InterruptedException, ExecutionException {
            if (!isDone()) {
                flush();
            }
            return super.get();
        }

        @Override
        public RecordMetadata get(long timeout, TimeUnit unit)
                throws InterruptedException, ExecutionException, java.util.concurrent.TimeoutException {
            if (isSlow && !isDone() && unit.toSeconds(timeout) < 19) {
                throw new java.util.concurrent.TimeoutException("no response yet");
            }
            return get();
        }
    }
}
