package minibroker.runtime;

import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;

/**
 * {@code lab diagnose 00}: shows when an event loop with a bug does its work. The time is simulated: it passes while the loop
 * waits for the network, and a turn without any wait takes a hundredth of a millisecond.
 */
final class Puzzle implements Clock, Transport {
    private static final long MS = 1_000_000;
    private static final long END_MS = 1_000;
    private static final int PARTS = 100;

    private final EventLoop loop = new EventLoop(this, this);
    private final Map<String, Long> doneAtMs = new HashMap<>();
    private long nanos;
    private boolean isWoken;
    private boolean hasSubmitted;
    private boolean hasRequested;

    private Puzzle() {}

    public static void main(String[] arguments) {
        new Puzzle().play();
    }

    private void play() {
        loop.schedule(100, () -> note("a"));
        loop.schedule(100, () -> note("b"));
        loop.schedule(600, () -> part(1));
        var turns = 0;
        for (; nanos < END_MS * MS; turns++) {
            loop.runOnce();
        }
        System.out.println("An event loop runs for one second. The job has 100 parts of 1 ms, and each submits the next one.");
        System.out.println("  ready at   what                                 handled at");
        show(100, "timer a", "a");
        show(100, "timer b", "b");
        show(200, "an event from another thread", "event");
        show(600, "a timer that begins the job", "job");
        show(610, "a request from the network", "request");
        System.out.printf("The loop has taken %,d turns.%n", turns);
    }

    private void part(int number) {
        note("job");
        nanos += MS;
        if (number < PARTS) {
            loop.submit(() -> part(number + 1));
        }
    }

    private void note(String what) {
        doneAtMs.putIfAbsent(what, nanos / MS);
    }

    private void show(long readyMs, String what, String key) {
        var handled = doneAtMs.containsKey(key) ? doneAtMs.get(key) + " ms" : "never";
        System.out.printf("  %5d ms   %-36s %s%n", readyMs, what, handled);
    }

    /** Waits until the timeout, a wakeup or the request. Another thread submits its event meanwhile. */
    @Override
    public long poll(long timeoutNanos) {
        var began = nanos;
        var end = nanos + Math.max(MS / 100, Math.min(timeoutNanos, END_MS * MS - nanos));
        if (!isWoken && !hasSubmitted && end >= 200 * MS) {
            hasSubmitted = true;
            nanos = Math.max(nanos, 200 * MS);
            loop.submit(() -> note("event"));
        }
        nanos = isWoken ? nanos : hasRequested ? end : Math.max(nanos, Math.min(end, 610 * MS));
        isWoken = false;
        if (!hasRequested && nanos >= 610 * MS) {
            hasRequested = true;
            note("request");
        }
        return nanos - began;
    }

    @Override
    public void wakeup() {
        isWoken = true;
    }

    @Override
    public long nanos() {
        return nanos;
    }

    @Override
    public long wallMs() {
        return nanos / MS;
    }

    @Override
    public Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) {
        throw new UnsupportedOperationException("this network has no cable");
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler) {
        throw new UnsupportedOperationException("this network has no cable");
    }

    @Override
    public void close() {}
}
