package brokerfromscratch.testkit.finale;

import brokerfromscratch.testkit.Clients;
import brokerfromscratch.testkit.streams.BrokerTopics;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import workbook.clients.Database;
import workbook.clients.Monitor;
import workbook.clients.Reading;
import workbook.clients.Totals;
import workbook.schemas.Avro;
import workbook.schemas.Framing;
import workbook.schemas.Registry;
import workbook.tables.ReadingsApplication;

/** The consumers of lab 10. They know only the old schema, and have their own instance of the registry. */
final class PipelineConsumers implements AutoCloseable {
    private final Clients clients;
    private final Registry registry;
    private final Consumer<String, Reading> monitor;
    private final Producer<String, String> forwarder;
    private final List<Reading> forwarded = new ArrayList<>();

    PipelineConsumers(Clients clients, String brokers) {
        this.clients = clients;
        registry = new Registry(brokers);
        forwarder = clients.producer();
        monitor = consumer("monitor");
        monitor.subscribe(List.of(PipelineProducer.UPLINK.topic()));
    }

    private Consumer<String, Reading> consumer(String group) {
        var settings = new HashMap<>(Monitor.settings());
        settings.put("group.id", group);
        return clients.consumer(settings, (topic, value) -> {
            var record = Framing.read(value, PipelineProducer.OLD, id -> Avro.parse(registry.schema(id)));
            return new Reading(record.get("container").toString(), (Long) record.get("timeMs"), (Integer) record.get("celsius"));
        });
    }

    /**
     * Forwards all new readings to the program of lab 23.
     *
     * @param failsOnce true for a reading whose work fails the first time, just after it was forwarded
     */
    void forwardAll(Predicate<Reading> failsOnce) {
        var end = endOffset();
        BrokerTopics.await("the monitor's last reading", () -> {
            try {
                Monitor.atLeastOnce(monitor, reading -> forward(reading, failsOnce));
            } catch (CancellationException planned) {
                return false;
            }
            return !monitor.assignment().isEmpty() && monitor.position(PipelineProducer.UPLINK) >= end;
        });
    }

    private void forward(Reading reading, Predicate<Reading> failsOnce) {
        var isNew = !forwarded.contains(reading);
        forwarder.send(new ProducerRecord<>(ReadingsApplication.READINGS, null, reading.timeMs(), reading.container(),
            Integer.toString(reading.celsius())));
        forwarder.flush();
        forwarded.add(reading);
        if (isNew && failsOnce.test(reading)) {
            throw new CancellationException("the finale lets this work fail");
        }
    }

    List<Reading> forwarded() {
        return forwarded;
    }

    long endOffset() {
        return monitor.endOffsets(List.of(PipelineProducer.UPLINK)).get(PipelineProducer.UPLINK);
    }

    long committedOffset() {
        var committed = monitor.committed(Set.of(PipelineProducer.UPLINK)).get(PipelineProducer.UPLINK);
        return committed == null ? 0 : committed.offset();
    }

    /** Stores each poll twice, as two consumers would around a rebalance. Returns the sum of the database's totals. */
    long countInDatabase() throws SQLException {
        var end = endOffset();
        var consumer = consumer("totals");
        consumer.assign(List.of(PipelineProducer.UPLINK));
        try (var database = Database.open("jdbc:h2:mem:voyage")) {
            new Totals(database).resume(consumer, consumer.assignment());
            BrokerTopics.await("the last reading in the database", () -> {
                var records = consumer.poll(Monitor.POLL);
                new Totals(database).store(records);
                new Totals(database).store(records);
                return consumer.position(PipelineProducer.UPLINK) >= end;
            });
            return database.totals().values().stream().mapToLong(total -> total).sum();
        }
    }

    @Override
    public void close() {
        registry.close();
    }
}
