package workbook.tables;

import java.time.Duration;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.state.WindowStore;

/** The average temperature of each container in each hour. A reading belongs to the hour in which it was measured. */
final class HourlyAverages {
    private HourlyAverages() {}

    /**
     * Adds the steps that write each new average to {@link ReadingsApplication#AVERAGES}. A reading that arrives again is
     * counted once.
     *
     * @param readings the key is the container
     * @param grace    how long an hour accepts readings after its end
     * @return the table of hours, which is in the store {@link ReadingsApplication#HOURS}
     */
    static KTable<Windowed<String>, Hour> addTo(KStream<String, Reading> readings, Duration grace) {
        // lesson::step1[todo="collect the readings of each hour in a table, write its averages, and return it"]
        // tag::averages[]
        var hours = readings.groupByKey()
            .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofHours(1), grace))
            .aggregate(() -> Hour.EMPTY,
                (container, reading, hour) ->
                    hour.times().contains(reading.time()) ? hour : hour.plus(reading),
                Materialized.<String, Hour, WindowStore<Bytes, byte[]>>
                    as(ReadingsApplication.HOURS).withValueSerde(Hour.SERDE));
        hours.toStream((container, hour) -> Hour.key(container))
            .mapValues(Hour::average)
            .to(ReadingsApplication.AVERAGES);
        return hours;
        // end::averages[]
        // end::step1
    }
}
