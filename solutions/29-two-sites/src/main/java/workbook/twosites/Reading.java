package workbook.twosites;

/**
 * One temperature of one container. Container and number identify it at both sites, which its offset cannot do.
 *
 * @param number the container's sensor adds 1 for each reading, and never starts again
 */
public record Reading(String container, long number, int celsius) {
    /** The topic to which ships write, at each site. The key of a record is the container. */
    public static final String TOPIC = "readings";

    /** Returns the topic in which the other site has its copy of this site's readings, for example {@code east.readings}. */
    public static String copyFrom(String site) {
        return site + "." + TOPIC;
    }
}
