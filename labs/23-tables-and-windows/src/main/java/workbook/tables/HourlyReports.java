package workbook.tables;

import static minibroker.runtime.TodoError.todo;

import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.Windowed;

/** One final report for each container and hour, for readers that cannot accept a correction. */
final class HourlyReports {
    /** A container measures every 20 minutes. */
    private static final int READINGS_PER_HOUR = 3;
    private static final String INCOMPLETE = "incomplete";

    private HourlyReports() {}

    /**
     * Adds the steps that write one record to {@link ReadingsApplication#REPORTS} when an hour is closed. Its value is the
     * average, or {@link #INCOMPLETE} if the hour has fewer than {@link #READINGS_PER_HOUR} readings.
     */
    static void addTo(KTable<Windowed<String>, Hour> hours) {
        throw todo("Lab 23, step 2: write one report for each hour that is closed");
    }
}
