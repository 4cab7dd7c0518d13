package brokerfromscratch.console;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The beginning of a key or a value, for people to read.
 *
 * @param binary true if the bytes are not text in UTF-8; then {@code text} has them in hexadecimal
 * @param cut    true if there is more than {@code text} shows
 */
record Preview(String text, int bytes, boolean binary, boolean cut) {
    private static final int TEXT_CHARS = 1_000;
    private static final int BINARY_BYTES = 32;

    /** Returns null for null. */
    static Preview of(byte[] bytes) {
        if (bytes == null) {
            return null;
        }
        var chars = CharBuffer.allocate(TEXT_CHARS);
        var result = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), chars, true);
        var text = chars.flip().toString();
        if (result.isError() || text.chars().anyMatch(each -> Character.isISOControl(each) && "\t\r\n".indexOf(each) < 0)) {
            var shown = Math.min(bytes.length, BINARY_BYTES);
            return new Preview(HexFormat.ofDelimiter(" ").formatHex(bytes, 0, shown), bytes.length, true, shown < bytes.length);
        }
        return new Preview(text, bytes.length, false, result.isOverflow());
    }
}
