package workbook.tables;

import static minibroker.runtime.TodoError.todo;

import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;

/** Compares each reading with the limit of its container. */
final class Alarms {
    private static final String NO_LIMIT = "no limit is known";

    private Alarms() {}

    /**
     * Adds the steps that write to {@link ReadingsApplication#ALARMS}: {@link #tooWarm} for a reading above the limit, and
     * {@link #NO_LIMIT} for a reading whose container is not in the table. Other readings cause no record.
     *
     * @param readings   the key is the container, as in the output
     * @param containers the newest row of each container
     */
    static void addTo(KStream<String, Reading> readings, KTable<String, Container> containers) {
        throw todo("Lab 23, step 3: look up the container of each reading, and write the alarms");
    }

    /** Returns the text of an alarm, such as {@code -9.0 is too warm for fish}. */
    private static String tooWarm(Reading reading, Container container) {
        return reading.celsius() + " is too warm for " + container.cargo();
    }
}
