package ownbroker.checks.rules;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The computer on which one test runs your classes. Its clock moves only when the test says so, so you can stay at a breakpoint
 * for as long as you like. Nothing waits for the real disk: a {@code force} is only noted, and votes are kept in memory.
 */
final class Sandbox implements BeforeEachCallback, AfterEachCallback {
    static final String FORCE = "force";
    static final String CLOCK = "clock";
    /** About 35 days after the computer's start, which is too many milliseconds for an {@code int}. */
    private static final long START_MS = 3_000_000_123L;

    private static volatile Sandbox current;
    /** Has the classes of the last program, so that its tests share them. */
    private static SandboxLoader loader;

    private final Map<Path, String> voteFiles = new HashMap<>();
    private final Map<String, Integer> calls = new ConcurrentHashMap<>();
    private final Map<String, Runnable> listeners = new ConcurrentHashMap<>();
    private volatile long nowMs = START_MS;
    private Error halt;                     // null unless Disk has just tried to end the process
    private OtherThreads otherThreads;      // null unless the test plays them

    /** A test has only one thread, so it does the work of the others while your code waits. */
    interface OtherThreads {
        /** Moves the clock to the end of the wait. Without a time limit, {@code maxMs} is the largest {@code long}. */
        void whileWaiting(Object lock, long maxMs);

        void whileSleeping();
    }

    static Sandbox current() {
        return current;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        var usual = Thread.currentThread().getContextClassLoader();
        if (loader == null || loader.getParent() != usual) {
            loader = new SandboxLoader(usual);
        }
        current = this;
        Thread.currentThread().setContextClassLoader(loader);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Thread.currentThread().setContextClassLoader(loader.getParent());
    }

    long nowMs() {
        return nowMs;
    }

    void pass(long ms) {
        nowMs += ms;
    }

    void shareWith(OtherThreads others) {
        otherThreads = others;
    }

    /** Without other threads, nothing can end a wait, so its whole time passes. */
    void await(Object lock, long ms) {
        if (otherThreads == null) {
            pass(ms);
        } else {
            otherThreads.whileWaiting(lock, ms == 0 ? Long.MAX_VALUE : ms);
        }
    }

    void sleep() {
        if (otherThreads != null) {
            otherThreads.whileSleeping();
        }
    }

    Map<Path, String> voteFiles() {
        return voteFiles;
    }

    /** Counts a {@link #FORCE}, a look at the {@link #CLOCK}, or the calls of a method that {@link SandboxLoader} watches. */
    int callsOf(String method) {
        return calls.getOrDefault(method, 0);
    }

    /** Runs the listener after each such call. It replaces the previous one. */
    void after(String method, Runnable listener) {
        listeners.put(method, listener);
    }

    void noteCall(String method) {
        calls.merge(method, 1, Integer::sum);
        if (listeners.containsKey(method)) {
            listeners.get(method).run();
        }
    }

    /** Returns a folder that always has the journal of this one as it was at the last {@code force} from now on. */
    Path keepForced(Path data, Path forced) {
        after(FORCE, () -> {
            try {
                Files.deleteIfExists(forced.resolve("journal"));
                Files.write(forced.resolve("journal"), Files.readAllBytes(data.resolve("journal")));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return forced;
    }

    /** After this, no {@code force} reaches the folder of {@link #keepForced}. */
    void losePower() {
        listeners.remove(FORCE);
    }

    /** Returns the error to throw instead of ending the process. */
    Error halt() {
        halt = new Error("the process ends here");
        return halt;
    }

    /** Fails if the last call would have ended the process. Catching our error doesn't help, because a real broker gets none. */
    void requireRunning() {
        var cause = halt;
        halt = null;
        if (cause != null) {
            throw new AssertionError("The broker would stop, as if the disk had failed.", cause);
        }
    }
}
