package brokerfromscratch.testkit.trial;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Keeps what is printed until it's closed, so that a verdict can show the output of just the run that it tells. */
final class Printed extends ByteArrayOutputStream {
    private static final int KEPT = 16 * 1024;

    private final PrintStream out = System.out;
    private final PrintStream err = System.err;

    static Printed fromNowOn() {
        var printed = new Printed();
        var stream = new PrintStream(printed, true, UTF_8);
        System.setOut(stream);
        System.setErr(stream);
        return printed;
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        super.write(bytes, offset, Math.clamp(KEPT - count, 0, length));
    }

    String text() {
        return toString(UTF_8);
    }

    @Override
    public void close() {
        System.setOut(out);
        System.setErr(err);
    }
}
