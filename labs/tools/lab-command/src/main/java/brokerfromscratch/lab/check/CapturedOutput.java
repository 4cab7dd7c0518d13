package brokerfromscratch.lab.check;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Captures the output up to a limit, and only counts what comes after that. Any thread may print. */
final class CapturedOutput extends OutputStream {
    private static final int KEPT = 16 * 1024;

    private final byte[] kept = new byte[KEPT];     // guarded by this
    private final PrintStream stream = new PrintStream(this, true, StandardCharsets.UTF_8) {
        @Override
        public void close() {}                      // all code of this process uses it
    };
    private int size;
    private long unshown;

    /** Replaces {@code System.out} and {@code System.err} in this process. */
    static CapturedOutput ofThisProcess() {
        var output = new CapturedOutput();
        output.renew();
        return output;
    }

    /** Clears the output, and installs the streams again in case that code has replaced them. */
    synchronized void renew() {
        size = 0;
        unshown = 0;
        System.setOut(stream);
        System.setErr(stream);
    }

    @Override
    public synchronized void write(int b) {
        if (size < KEPT) {
            kept[size++] = (byte) b;
        } else {
            unshown++;
        }
    }

    @Override
    public synchronized void write(byte[] bytes, int offset, int length) {
        var fitting = Math.min(length, KEPT - size);
        System.arraycopy(bytes, offset, kept, size, fitting);
        size += fitting;
        unshown += length - fitting;
    }

    synchronized List<String> lines() {
        return new String(kept, 0, size, StandardCharsets.UTF_8).lines().toList();
    }

    /** The number of bytes that were not captured. */
    synchronized long unshown() {
        return unshown;
    }
}
