package minibroker.security;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;

/**
 * Limits the time and the memory of connections that have not finished their TLS handshake or their login. When there are too
 * many, new ones wait. So that idle connections cannot keep them out, one that takes too long for its next step loses its place.
 * Single bytes are no step, and the time in which this broker computes does not count.
 *
 * <p>The time for a step shrinks with each connection that loses its place, and grows with each that finishes. So a crowd of slow
 * clients gets seconds, but a long queue of idle connections passes quickly.
 *
 * <p>The older half keeps its places until the timeout. Otherwise, clients that are too slow would reconnect and push each
 * other out forever, and none of them would finish. Loop thread only.
 */
final class UnfinishedLogins {
    static final long TIMEOUT_MS = 30_000;
    /** The default of {@code socket.connection.setup.timeout.ms}: Java's client waits that long for a new connection. */
    static final long LONGEST_STEP_MS = 10_000;
    static final long SHORTEST_STEP_MS = 250;
    /** The objects of a connection and its small buffer, with room to spare. */
    static final int BYTES_WITHOUT_TLS = 16 << 10;
    /** A connection with its TLS engine, the largest message of a handshake, and an incomplete record. */
    private static final int BYTES_WITH_TLS = 64 << 10;

    private record Login(BooleanSupplier isFinished, EventLoop.Timer timeout, long lastStepNanos) {}

    private final EventLoop loop;
    private final Clock clock;
    private final long most;
    private final long keptPlaces;
    private final Map<Caller, Login> oldestFirst = new LinkedHashMap<>();
    private double stepMs = LONGEST_STEP_MS;

    UnfinishedLogins(EventLoop loop, Clock clock, long heapBytes, boolean hasTls) {
        this.loop = loop;
        this.clock = clock;
        this.most = Math.max(1, heapBytes / (hasTls ? BYTES_WITH_TLS : BYTES_WITHOUT_TLS));
        this.keptPlaces = most / 2;
    }

    /** Returns true if one more connection fits. For that, it may close an idle one. */
    boolean makeRoom() {
        if (oldestFirst.size() >= most) {
            oldestFirst.keySet().stream().skip(keptPlaces)
                    .filter(caller -> isFinished(caller) || idleMs(caller) >= stepMs).findFirst()
                    .ifPresent(caller -> giveUp(caller, "it does not continue its handshake or login, and others wait"));
        }
        return oldestFirst.size() < most;
    }

    /** @param isFinished asked before the connection is closed, because the end of a handshake is no event */
    void add(Caller caller, BooleanSupplier isFinished) {
        if (oldestFirst.isEmpty()) {
            stepMs = LONGEST_STEP_MS;
        }
        var timeout = loop.schedule(TIMEOUT_MS,
                () -> giveUp(caller, "it has not finished its handshake or login within " + TIMEOUT_MS + " ms"));
        oldestFirst.put(caller, new Login(isFinished, timeout, clock.nanos()));
    }

    /** Notes that a message of the login has come. */
    void noteStep(Caller caller) {
        oldestFirst.computeIfPresent(caller, (same, login) -> new Login(login.isFinished(), login.timeout(), clock.nanos()));
    }

    void finish(Caller caller) {
        remove(caller);
        stepMs = Math.min(LONGEST_STEP_MS, stepMs + (double) LONGEST_STEP_MS / (most - keptPlaces));
    }

    void remove(Caller caller) {
        var login = oldestFirst.remove(caller);
        if (login != null) {
            login.timeout().cancel();
        }
    }

    private void giveUp(Caller caller, String why) {
        if (isFinished(caller)) {
            finish(caller);
        } else {
            remove(caller);
            stepMs = Math.max(SHORTEST_STEP_MS, stepMs - (double) LONGEST_STEP_MS / (most - keptPlaces));
            caller.refuse(why);
        }
    }

    private boolean isFinished(Caller caller) {
        return oldestFirst.get(caller).isFinished().getAsBoolean();
    }

    private long idleMs(Caller caller) {
        return TimeUnit.NANOSECONDS.toMillis(
                Math.min(clock.nanos() - oldestFirst.get(caller).lastStepNanos(), caller.connection().nanosSinceHandshakeStep()));
    }
}
