package workbook.tables;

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
        // lesson::step2[todo="write one report for each hour that is closed"]
        // tag::reports[]
        hours.suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()).withName("open-hours"))
                .toStream((container, hour) -> Hour.key(container))
                .mapValues(hour -> hour.times().size() < READINGS_PER_HOUR ? INCOMPLETE : hour.average())
                .to(ReadingsApplication.REPORTS);
        // end::reports[]
        // end::step2
    }
}
