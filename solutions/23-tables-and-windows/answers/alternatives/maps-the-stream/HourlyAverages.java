package workbook.tables;

import java.time.Duration;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.WindowStore;

/** Names all serdes, and changes key and value in one step. */
final class HourlyAverages {
    private HourlyAverages() {}

    static KTable<Windowed<String>, Hour> addTo(KStream<String, Reading> readings, Duration grace) {
        Materialized<String, Hour, WindowStore<Bytes, byte[]>> store = Materialized.as("hours");
        var table = readings.groupByKey().windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(60), grace))
                .aggregate(() -> Hour.EMPTY, HourlyAverages::add, store.withKeySerde(Serdes.String()).withValueSerde(Hour.SERDE));
        table.toStream().map((key, hour) -> KeyValue.pair(Hour.key(key), hour.average()))
                .to("hourly-averages", Produced.with(Serdes.String(), Serdes.String()));
        return table;
    }

    private static Hour add(String container, Reading reading, Hour hour) {
        return hour.times().stream().noneMatch(reading.time()::equals) ? hour.plus(reading) : hour;
    }
}
