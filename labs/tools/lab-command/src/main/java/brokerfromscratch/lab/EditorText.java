package brokerfromscratch.lab;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Decodes texts as people's editors save them. */
public final class EditorText {
    private static final Charset WESTERN = Charset.forName("windows-1252");

    private EditorText() {}

    /** Returns the text with line feeds, and without a byte order mark. */
    public static String decoded(byte[] bytes) {
        return new String(bytes, encodingOf(bytes)).replace("\ufeff", "").replaceAll("\r\n?", "\n");
    }

    /** Encodes a text with the encoding, the byte order mark and the line ends of its earlier version. */
    public static byte[] encodedLike(byte[] earlier, String text) {
        var old = new String(earlier, encodingOf(earlier));
        return ((old.startsWith("\ufeff") ? "\ufeff" : "") + (old.contains("\r\n") ? text.replace("\n", "\r\n") : text))
            .getBytes(encodingOf(earlier));
    }

    /** Returns false if decoding and encoding would change a character, as with some bytes of Shift JIS. */
    public static boolean survivesRewriting(byte[] bytes) {
        var text = new String(bytes, encodingOf(bytes));
        return Arrays.equals(text.getBytes(encodingOf(bytes)), bytes);
    }

    /** Returns false if the text isn't UTF-8 or UTF-16. It is then read as Windows-1252, which is only a guess. */
    public static boolean isUnicode(byte[] bytes) {
        return !encodingOf(bytes).equals(WESTERN);
    }

    /** A source begins with a character of ASCII, which has a zero byte in UTF-16. */
    private static Charset encodingOf(byte[] bytes) {
        if (bytes.length >= 2 && (bytes[0] == (byte) 0xff || bytes[1] == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        if (bytes.length >= 2 && (bytes[0] == (byte) 0xfe || bytes[0] == 0)) {
            return StandardCharsets.UTF_16BE;
        }
        var isUtf8 = Arrays.equals(new String(bytes, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), bytes);
        return isUtf8 ? StandardCharsets.UTF_8 : WESTERN;
    }
}
