package minibroker.testing;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A record as the broker has stored it. Compare its parts, because {@code equals} does not look into arrays.
 *
 * @param key   null if it has none
 * @param value null for a tombstone
 */
public record StoredRecord(int partition, long offset, long timestamp, byte[] key, byte[] value, List<Header> headers) {
    /** A header of a record. Its value may be null. */
    public record Header(String name, byte[] value) {
        /** Returns the value as UTF-8, or null. */
        public String text() {
            return textOf(value);
        }

        @Override
        public String toString() {
            return name + "=" + text();
        }
    }

    /** Returns the key as UTF-8, or null. */
    public String keyText() {
        return textOf(key);
    }

    /** Returns the value as UTF-8, or null. */
    public String valueText() {
        return textOf(value);
    }

    /**
     * Returns the last header with this name.
     *
     * @throws AssertionError if there is none
     */
    public Header header(String name) {
        return headers.stream().filter(each -> each.name().equals(name)).reduce((earlier, later) -> later)
            .orElseThrow(() -> new AssertionError("there is no header \"" + name + "\" in " + this));
    }

    private static String textOf(byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public String toString() {
        return "partition " + partition + ", offset " + offset + ": " + keyText() + " = " + valueText() + " " + headers;
    }
}
