package minibroker.security;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import minibroker.runtime.EventLoop;

/**
 * Limits the time and the memory of connections that have not finished their TLS handshake or their login. When there are too
 * many, the oldest is closed and not the newest, so that those who never finish cannot keep others out. Loop thread only.
 */
final class UnfinishedLogins {
    static final long TIMEOUT_MS = 30_000;
    /** The TLS engine, the largest message of a handshake, and an incomplete record. */
    private static final int HEAP_BYTES_EACH = 64 << 10;

    private record Login(BooleanSupplier isFinished, EventLoop.Timer timeout) {}

    private final EventLoop loop;
    private final long most;
    private final Map<Caller, Login> oldestFirst = new LinkedHashMap<>();

    UnfinishedLogins(EventLoop loop, long heapBytes) {
        this.loop = loop;
        this.most = Math.max(1, heapBytes / HEAP_BYTES_EACH);
    }

    /** @param isFinished asked before the connection is closed, because the end of a handshake is no event */
    void add(Caller caller, BooleanSupplier isFinished) {
        if (oldestFirst.size() >= most) {
            giveUp(oldestFirst.keySet().iterator().next(), "it is the oldest of " + most + " unfinished handshakes and logins");
        }
        var timeout = loop.schedule(TIMEOUT_MS,
                () -> giveUp(caller, "it has not finished its handshake or login within " + TIMEOUT_MS + " ms"));
        oldestFirst.put(caller, new Login(isFinished, timeout));
    }

    void remove(Caller caller) {
        var login = oldestFirst.remove(caller);
        if (login != null) {
            login.timeout().cancel();
        }
    }

    private void giveUp(Caller caller, String why) {
        var isFinished = oldestFirst.get(caller).isFinished().getAsBoolean();
        remove(caller);
        if (!isFinished) {
            caller.refuse(why);
        }
    }
}
