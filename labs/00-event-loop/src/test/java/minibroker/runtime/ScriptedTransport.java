package minibroker.runtime;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;

/** A network without a cable. It remembers how long the loop would have waited, and delivers what a check gives it. */
final class ScriptedTransport implements Transport {
    /** How long each poll was allowed to wait, in nanoseconds. */
    final List<Long> waits = new ArrayList<>();
    /** What each poll returns. */
    long waitedNanos;
    /** What each poll throws, or null. */
    IOException failure;

    private Runnable frames = () -> {};

    /** Each poll runs this, as if a frame had arrived. */
    void deliver(Runnable handler) {
        frames = handler;
    }

    @Override
    public long poll(long timeoutNanos) throws IOException {
        if (failure != null) {
            throw failure;
        }
        waits.add(timeoutNanos);
        frames.run();
        return waitedNanos;
    }

    @Override
    public void wakeup() {}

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
