package minibroker.security;

import minibroker.runtime.Connection;
import minibroker.runtime.EventLoop;

/** A connection whose next request can be made to wait. It waits in the socket, so it takes no memory of the broker. */
final class PausingConnection extends ForwardingConnection {
    private final EventLoop loop;
    private final Connection next;
    private long pauseMs;
    private boolean hasProduced;
    private int emptyFetches;

    PausingConnection(EventLoop loop, Connection next) {
        this.loop = loop;
        this.next = next;
    }

    @Override
    Connection next() {
        return next;
    }

    /** Makes the connection pause for at least this long when the current request is answered. */
    void pauseAfterRequest(long delayMs) {
        pauseMs = Math.max(pauseMs, delayMs);
    }

    /** Notes a Produce request that counts for a quota; returns true if it is the first one of this connection. */
    boolean noteProduce() {
        var isFirst = !hasProduced;
        hasProduced = true;
        return isFirst;
    }

    /** Notes a Fetch that counts for a quota; returns how many in a row got no records because of a debt. */
    int noteFetch(boolean hasDebt) {
        emptyFetches = hasDebt ? emptyFetches + 1 : 0;
        return emptyFetches;
    }

    @Override
    public void resume() {
        if (pauseMs == 0) {
            next.resume();
        } else {
            next.release();
            loop.schedule(pauseMs, next::resume);
            pauseMs = 0;
        }
    }
}
