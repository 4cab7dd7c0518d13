package minibroker.segment;

import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * The names of a segment's files: the base offset with twenty digits, so that names sort like offsets, and a suffix for the
 * kind of file. Kafka: {@code LogFileUtils}.
 */
public final class SegmentNames {
    public static final String LOG = ".log";
    public static final String INDEX = ".index";
    public static final String TIME_INDEX = ".timeindex";
    /** Added to the name of a file that will not be opened again. The worker thread deletes it later. */
    public static final String DELETED = ".deleted";

    private static final Pattern NAME = Pattern.compile("(\\d{20})\\..+");

    private SegmentNames() {}

    /** Returns the name of a file. For example, {@code of(42, LOG)} is {@code 00000000000000000042.log}. */
    public static String of(long baseOffset, String suffix) {
        var digits = Long.toString(baseOffset);            // String.format took a seventh of a start with many partitions
        return "0".repeat(20 - digits.length()) + digits + suffix;
    }

    /** Returns the base offset in the name of a segment's file with any suffix, or empty for other names. */
    public static OptionalLong baseOffsetOf(String fileName) {
        var match = NAME.matcher(fileName);
        if (!match.matches()) {
            return OptionalLong.empty();
        }
        try {
            return OptionalLong.of(Long.parseLong(match.group(1)));
        } catch (NumberFormatException e) {
            return OptionalLong.empty();           // twenty digits can be too large for a long
        }
    }
}
