package brokerfromscratch.testkit.finale;

import brokerfromscratch.testkit.streams.BrokerTopics;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import workbook.clients.Gateway;
import workbook.clients.Reading;
import workbook.schemas.Framing;
import workbook.schemas.Registry;

/** A ship with one container. The gateway of lab 10 sends its readings, in the format of lab 40. */
final class PipelineProducer {
    /** Labs 10 and 23 both call their topic {@code readings}, but its values differ. So the ships write to this one. */
    static final TopicPartition UPLINK = new TopicPartition("uplink", 0);
    static final String SUBJECT = UPLINK.topic() + "-value";
    static final Schema OLD = fields().requiredInt("celsius").endRecord();
    static final Schema NEW = fields().name("humidity").type().intType().intDefault(65).requiredInt("celsius").endRecord();
    /** Its new field has no default, so it cannot read the records that exist. */
    static final Schema BREAKING = fields().requiredInt("celsius").requiredString("cargo").endRecord();

    private final Gateway gateway = new Gateway();
    private final List<Reading> measured = new ArrayList<>();
    private final String container;
    private final String brokers;
    private final Schema schema;
    private final int schemaId;

    PipelineProducer(String container, Schema schema, Registry registry, String brokers) {
        this.container = container;
        this.brokers = brokers;
        this.schema = schema;
        this.schemaId = registry.register(SUBJECT, schema.toString()).id();
    }

    private static SchemaBuilder.FieldAssembler<Schema> fields() {
        return SchemaBuilder.record("Reading").fields().requiredString("container").requiredLong("timeMs");
    }

    /** Measures every 20 minutes. */
    void measure(Instant from, int... temperatures) {
        for (int i = 0; i < temperatures.length; i++) {
            var reading = new Reading(container, from.plus(Duration.ofMinutes(20L * i)).toEpochMilli(), temperatures[i]);
            measured.add(reading);
            gateway.add(reading);
        }
    }

    List<Reading> measured() {
        return measured;
    }

    /** Tries one upload with a producer that gives up soon, and returns the readings that are still pending. */
    List<Reading> uploadBriefly() throws InterruptedException {
        try (var producer = producer(Map.of("max.block.ms", 100), reading -> { })) {
            gateway.upload(producer);
        }
        return gateway.pending();
    }

    /** Uploads until nothing is pending. */
    void upload(Consumer<Reading> afterSend) {
        try (var producer = producer(Map.of(), afterSend)) {
            BrokerTopics.await("the upload of " + container, () -> {
                gateway.upload(producer);
                return gateway.pending().isEmpty();
            });
        }
    }

    private Producer<String, Reading> producer(Map<String, Object> more, Consumer<Reading> afterSend) {
        var settings = new HashMap<>(Gateway.settings());
        settings.put("bootstrap.servers", brokers);
        settings.putAll(more);
        return new KafkaProducer<String, Reading>(settings, new StringSerializer(), (topic, reading) -> framed(reading)) {
            @Override
            public Future<RecordMetadata> send(ProducerRecord<String, Reading> record, Callback callback) {
                var result = super.send(new ProducerRecord<>(UPLINK.topic(), record.key(), record.value()), callback);
                afterSend.accept(record.value());
                return result;
            }
        };
    }

    private byte[] framed(Reading reading) {
        return Framing.write(schemaId, new GenericRecordBuilder(schema).set("container", reading.container())
            .set("timeMs", reading.timeMs()).set("celsius", reading.celsius()).build());
    }
}
