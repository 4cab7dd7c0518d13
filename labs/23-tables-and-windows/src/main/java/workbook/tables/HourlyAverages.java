package workbook.tables;

import static minibroker.runtime.TodoError.todo;

import java.time.Duration;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Windowed;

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
        throw todo("Lab 23, step 1: collect the readings of each hour in a table, write its averages, and return it");
    }
}
