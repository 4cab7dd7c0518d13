package brokerfromscratch.testkit.check;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * Compares bytes, as {@link Expect} compares values. If they differ, the failure does not show all of them, but the field
 * with the first wrong byte, with its name and value, and the fields before and after it.
 *
 * <pre>
 *   the log file: expected 187 bytes, found 187; the first wrong byte is byte 11, in batchLength
 *     expected  at 0   00 00 00 00 00 00 00 00  baseOffset 0
 *               at 8   00 00 00 4b              batchLength 75
 *     got       at 0   00 00 00 00 00 00 00 00  baseOffset 0
 *               at 8   00 00 00 57              batchLength 87
 *                               ^
 * </pre>
 */
public final class Bytes {
    /** The format of the bytes, which determines the names of their fields. */
    public enum Layout {
        /** Consecutive RecordBatches, as in a log file. */
        BATCHES(BatchFields::of),
        /** Entries of eight bytes: relative offset and position. */
        OFFSET_INDEX(bytes -> IndexFields.of(bytes, List.of("relativeOffset", "position"), new int[] {4, 4})),
        /** Entries of twelve bytes: timestamp and relative offset. */
        TIME_INDEX(bytes -> IndexFields.of(bytes, List.of("timestamp", "relativeOffset"), new int[] {8, 4})),
        /** Unknown format, shown as eight bytes per line. */
        PLAIN(bytes -> IndexFields.of(bytes, List.of(""), new int[] {8}));

        private final Function<byte[], List<Field>> fields;

        Layout(Function<byte[], List<Field>> fields) {
            this.fields = fields;
        }
    }

    /**
     * A field of a format.
     *
     * @param part  what the field belongs to, for example "the batch at 98"; empty if there is only one part
     * @param value the value as text
     */
    record Field(int at, int length, String name, String part, String value) {
        int end() {
            return at + length;
        }
    }

    /** Maximum number of bytes in a line. Of a longer field, only the bytes around the wrong one are shown. */
    private static final int IN_A_LINE = 16;

    private final byte[] bytes;
    private final List<Field> fields;

    private Bytes(byte[] bytes, Layout layout) {
        this.bytes = bytes;
        this.fields = layout.fields.apply(bytes);
    }

    /**
     * Fails unless both arrays have the same bytes.
     *
     * @param what  a short name for the bytes, for example "the log file"
     * @param facts the input, and why the expected bytes are right; this is always shown, so it names no cause
     */
    public static void expect(String what, byte[] actual, byte[] expected, Layout layout, String facts) {
        var wrong = Arrays.mismatch(expected, actual);
        if (wrong >= 0) {
            var want = new Bytes(expected, layout);
            var came = new Bytes(actual, layout);
            throw new CheckFailure(what + ": " + summary(want, came, wrong), want.around(wrong, false), came.around(wrong, true),
                facts);
        }
    }

    /** Compares the bytes between position and limit of two buffers. The buffers do not change. */
    public static void expect(String what, ByteBuffer actual, ByteBuffer expected, Layout layout, String facts) {
        expect(what, copy(actual), copy(expected), layout, facts);
    }

    private static byte[] copy(ByteBuffer buffer) {
        var copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return copy;
    }

    private static String summary(Bytes want, Bytes came, int wrong) {
        var lengths = want.bytes.length == came.bytes.length ? "" :
            "expected %d bytes, found %d; ".formatted(want.bytes.length, came.bytes.length);
        if (wrong == came.bytes.length) {
            return lengths + "all of these are correct, but the rest is missing";
        }
        if (wrong == want.bytes.length) {
            return lengths + "all expected bytes are correct, but more follow";
        }
        return lengths + "the first wrong byte is byte %d%s".formatted(wrong, want.fieldWith(wrong));
    }

    private String fieldWith(int index) {
        return fields.stream().filter(field -> field.end() > index && !field.name.isEmpty()).findFirst()
            .map(field -> ", in " + field.name + (field.part.isEmpty() ? "" : " of " + field.part)).orElse("");
    }

    /** Returns the lines for the field with this byte and for its neighbours. If {@code marked}, a caret points at the byte. */
    private String around(int index, boolean marked) {
        var lines = new ArrayList<String>();
        var at = 0;
        while (at < fields.size() && fields.get(at).end() <= index) {
            at++;
        }
        for (int i = Math.max(0, at - 1); i < Math.min(fields.size(), at + 2); i++) {
            lines.add(line(fields.get(i), index));
            if (marked && i == at) {
                lines.add(caret(fields.get(i), index));
            }
        }
        if (at + 1 >= fields.size()) {
            lines.add("at %-5d the end".formatted(bytes.length));
        }
        return String.join("\n", lines);
    }

    private String line(Field field, int index) {
        var first = firstShown(field, index);
        var end = Math.min(field.end(), first + IN_A_LINE);
        var hex = new StringBuilder(first > field.at ? ".. " : "");
        for (int i = first; i < end; i++) {
            hex.append("%02x ".formatted(bytes[i]));
        }
        return "at %-5d %-24s %s %s".formatted(field.at, hex.toString().strip() + (end < field.end() ? " .." : ""), field.name,
            field.value).stripTrailing();
    }

    private String caret(Field field, int index) {
        var first = firstShown(field, index);
        return " ".repeat("at ----- ".length() + (first > field.at ? 3 : 0) + 3 * (index - first)) + "^";
    }

    private static int firstShown(Field field, int index) {
        var isFarInside = index < field.end() && index - field.at >= IN_A_LINE;
        return isFarInside ? index - IN_A_LINE / 2 : field.at;
    }
}
