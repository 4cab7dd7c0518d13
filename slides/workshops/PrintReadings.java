import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Prints each record of the topic {@code readings} at least once. Its argument is a broker's address. */
final class PrintReadings {
    private PrintReadings() {}

    // tag::main[]
    public static void main(String[] args) {
        Map<String, Object> settings = Map.of(
            "bootstrap.servers", args[0], "group.id", "printers",
            "enable.auto.commit", false, "auto.offset.reset", "earliest");
        var text = new StringDeserializer();
        try (var consumer = new KafkaConsumer<>(settings, text, text)) {
            consumer.subscribe(List.of("readings"));
            while (true) {
                var records = consumer.poll(Duration.ofSeconds(1));
                for (var record : records) {
                    System.out.println(record.key() + " = " + record.value());
                }
                consumer.commitSync(records.nextOffsets());
            }
        }
    }
    // end::main[]
}
