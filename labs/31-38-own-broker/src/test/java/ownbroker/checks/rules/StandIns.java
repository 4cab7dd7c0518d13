package ownbroker.checks.rules;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/** In a {@link Sandbox}, your classes call these methods instead of the library methods with the same names. */
public final class StandIns {
    private StandIns() {}

    public static long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(currentTimeMillis());
    }

    public static long currentTimeMillis() {
        Sandbox.current().noteCall(Sandbox.CLOCK);
        return Sandbox.current().nowMs();
    }

    public static Instant now() {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    public static void wait(Object lock) {
        wait(lock, 0);
    }

    public static void wait(Object lock, long ms) {
        if (ms < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        if (!Thread.holdsLock(lock)) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
        Sandbox.current().await(lock, ms);
    }

    public static void wait(Object lock, long ms, int nanos) {
        wait(lock, nanos > 0 ? ms + 1 : ms);
    }

    public static void timedWait(TimeUnit unit, Object lock, long timeout) {
        if (timeout > 0) {
            wait(lock, Math.max(1, unit.toMillis(timeout)));
        }
    }

    public static void sleep(long ms) {
        Sandbox.current().sleep();
    }

    public static void sleep(long ms, int nanos) {
        Sandbox.current().sleep();
    }

    public static void sleep(Duration time) {
        Sandbox.current().sleep();
    }

    public static void sleep(TimeUnit unit, long time) {
        Sandbox.current().sleep();
    }

    public static void parkNanos(long nanos) {
        Sandbox.current().sleep();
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
