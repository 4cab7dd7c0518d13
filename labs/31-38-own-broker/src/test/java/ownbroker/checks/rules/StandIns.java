package ownbroker.checks.rules;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** In a {@link Sandbox}, your classes call these methods instead of the library methods with the same names. */
public final class StandIns {
    private StandIns() {}

    public static long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(Sandbox.current().nowMs());
    }

    /** A test has no second thread that could end the wait, so its whole time passes. */
    public static void wait(Object lock, long ms) {
        Sandbox.current().pass(ms);
    }

    public static void force(FileChannel channel, boolean withMetadata) {
        Sandbox.current().noteCall(Sandbox.FORCE);
    }

    public static void sync(FileDescriptor file) {
        Sandbox.current().noteCall(Sandbox.FORCE);
    }

    public static void flushDir(Path folder) {
        // No test loses a folder's entries.
    }

    public static void halt(Runtime runtime, int exitCode) {
        throw Sandbox.current().halt();
    }

    public static Path writeString(Path file, CharSequence text, OpenOption... options) {
        Sandbox.current().voteFiles().put(file, text.toString());
        return file;
    }

    public static Path move(Path from, Path to, CopyOption... options) throws IOException {
        var files = Sandbox.current().voteFiles();
        if (!files.containsKey(from)) {
            return Files.move(from, to, options);
        }
        files.put(to, files.remove(from));
        return to;
    }

    public static boolean exists(Path file, LinkOption... options) {
        return Sandbox.current().voteFiles().containsKey(file) || Files.exists(file, options);
    }

    public static String readString(Path file) throws IOException {
        var text = Sandbox.current().voteFiles().get(file);
        return text == null ? Files.readString(file) : text;
    }

    /** Is called at the end of each method that tests can follow. */
    public static void returned(String method) {
        Sandbox.current().noteCall(method);
    }
}
