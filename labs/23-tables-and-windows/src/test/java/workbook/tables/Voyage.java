package workbook.tables;

import static brokerfromscratch.testkit.shell.ReadingCommands.at;

import brokerfromscratch.testkit.streams.StreamDriver;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Readings for examples, each as container, time of measurement and temperature: {@code c-1 10:20 -18}. */
final class Voyage {
    /** In the order of arrival. The ship of c-2 has no connection from 10:10 to 12:30, and then sends one reading again. */
    static final List<String> READINGS = List.of("c-1 10:00 -18", "c-2 10:00 -18", "c-1 10:20 -18", "c-1 10:40 -18",
        "c-1 12:20 -18", "c-2 10:00 -18", "c-2 10:40 -3", "c-2 10:20 -9", "c-9 12:40 5", "c-1 14:00 -18");

    private Voyage() {}

    static ProducerRecord<String, String> record(String reading) {
        var fields = reading.split(" ");
        var hours = Integer.parseInt(fields[1].substring(0, 2));            // from 24 on, they are those of later days
        var time = at("00" + fields[1].substring(2)).plus(Duration.ofHours(hours));
        return new ProducerRecord<>(ReadingsApplication.READINGS, null, time.toEpochMilli(), fields[0], fields[2]);
    }

    static StreamDriver send(StreamDriver driver, String... readings) {
        Stream.of(readings).forEach(reading -> send(driver, record(reading)));
        return driver;
    }

    static void send(StreamDriver driver, ProducerRecord<String, String> record) {
        driver.send(record.topic(), record.key(), record.value(), Instant.ofEpochMilli(record.timestamp()));
    }
}
