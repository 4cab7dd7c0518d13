package workbook.tables;

import java.time.Instant;
import java.util.regex.Pattern;

/**
 * One temperature of a container.
 *
 * @param time when it was measured, which is the timestamp of its record
 */
record Reading(Instant time, double celsius) {
    private static final Pattern NUMBER = Pattern.compile("[-+]?\\d{1,9}(\\.\\d+)?");

    /** Returns true for a text such as {@code -18.2}. Java would also parse {@code NaN}, which ruins an average. */
    static boolean isTemperature(String text) {
        return text != null && NUMBER.matcher(text.trim()).matches();
    }
}
