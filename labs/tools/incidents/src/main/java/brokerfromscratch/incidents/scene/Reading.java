package brokerfromscratch.incidents.scene;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One temperature of one container. The ids count from 0, so a set of readings is a {@code BitSet}.
 *
 * @param attachment more text, usually none
 */
public record Reading(int id, String ship, String container, int celsius, String attachment) {
    private static final Pattern TEXT = Pattern.compile("id=(\\d{1,7}) ship=(\\w+) container=(\\w+) celsius=(-?\\d{1,3}) ?(.*)");

    /** Returns nothing if the value of a record is not a reading. */
    public static Optional<Reading> parse(String value) {
        var parts = TEXT.matcher(value == null ? "" : value);
        return !parts.matches() ? Optional.empty() : Optional.of(new Reading(Integer.parseInt(parts.group(1)), parts.group(2),
            parts.group(3), Integer.parseInt(parts.group(4)), parts.group(5)));
    }

    public String text() {
        return ("id=" + id + " ship=" + ship + " container=" + container + " celsius=" + celsius + " " + attachment).strip();
    }
}
