package brokerfromscratch.testkit.calls;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Set;
import java.util.StringJoiner;

/**
 * Appends a line for each call that has ended to the file that the system property {@code lab.calls} names. Tabs separate its
 * fields: microseconds since 1970, class, method, arguments, result. Nothing is buffered, so the lines survive SIGKILL.
 * Without that property, nothing is recorded. With {@code lab.calls.first=true}, only the first call of each method is.
 */
public final class CallFile {
    private static final int LONGEST_VALUE = 100;
    private static final Set<String> CALLED = new HashSet<>();       // guarded by the class

    private static OutputStream file;                   // guarded by the class

    private CallFile() {}

    /** @param method the class and the method, with a tab between them */
    public static synchronized void add(String method, String arguments, String result) {
        if (System.getProperty("lab.calls") == null || Boolean.getBoolean("lab.calls.first") && !CALLED.add(method)) {
            return;
        }
        var line = ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()) + "\t" + method + "\t" + arguments + "\t" + result;
        try {
            file = file == null ? new FileOutputStream(System.getProperty("lab.calls"), true) : file;
            file.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("a call cannot be recorded", e);
        }
    }

    /** Returns short texts of the values, with commas between them, and without tabs and line ends. */
    public static String describe(Object... values) {
        var texts = new StringJoiner(", ");
        for (var value : values) {
            var text = text(value).replace('\t', ' ').replace('\n', ' ').replace('\r', ' ');
            texts.add(text.length() > LONGEST_VALUE ? text.substring(0, LONGEST_VALUE) + "..." : text);
        }
        return texts.toString();
    }

    private static String text(Object value) {
        if (value instanceof ByteBuffer bytes) {
            return bytes.remaining() + " bytes";
        }
        var text = String.valueOf(value);
        if (value == null || !text.startsWith(value.getClass().getName() + "@")) {
            return text;
        }
        return value.getClass().isSynthetic() ? "a lambda" : value.getClass().getSimpleName();      // it has no toString
    }
}
