package workbook.clients;

import brokerfromscratch.testkit.streams.BufferedProducer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/** A producer for readings, some of which fail. */
final class ScriptedProducer extends BufferedProducer<Reading> {
    private final List<Reading> failing;
    private final Map<Reading, RuntimeException> refused = new HashMap<>();
    private RuntimeException error = new TimeoutException("not acknowledged within delivery.timeout.ms");
    private int room = Integer.MAX_VALUE;
    private Reading throwsFor;
    private int rejected;

    /** @param failing the readings that never reach the broker */
    ScriptedProducer(Reading... failing) {
        this.failing = List.of(failing);
    }

    /** The readings that never reach the broker get this error in place of a timeout. */
    ScriptedProducer withError(RuntimeException other) {
        error = other;
        return this;
    }

    /** When the buffer has this many records, {@code send} returns a future that has failed, as Kafka's producer does. */
    ScriptedProducer withRoomFor(int records) {
        room = records;
        return this;
    }

    /** For these readings, {@code send} returns a future that has failed with this error. */
    ScriptedProducer refusing(RuntimeException refusal, List<Reading> readings) {
        readings.forEach(reading -> refused.put(reading, refusal));
        return this;
    }

    ScriptedProducer throwingFor(Reading reading) {
        throwsFor = reading;
        return this;
    }

    @Override
    protected RuntimeException refusal(ProducerRecord<String, Reading> record) {
        if (record.value().equals(throwsFor)) {
            throw new KafkaException("the producer has failed");
        }
        if (buffered() >= room) {
            rejected++;
            return new BufferExhaustedException("no room within max.block.ms");
        }
        return refused.get(record.value());
    }

    @Override
    protected RuntimeException response(ProducerRecord<String, Reading> record) {
        return failing.contains(record.value()) ? error : null;
    }

    List<Reading> readings() {
        return stored().stream().map(ProducerRecord::value).toList();
    }

    int rejected() {
        return rejected;
    }
}
