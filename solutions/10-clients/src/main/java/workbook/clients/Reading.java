package workbook.clients;

/**
 * One temperature of one container.
 *
 * @param timeMs when the sensor has measured it, which can be hours before it is sent
 */
public record Reading(String container, long timeMs, int celsius) {
    /** The topic for readings. The key of a record is the container. */
    public static final String TOPIC = "readings";
}
