package minibroker.reconciliation;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;

/** One timer for each member, all with the same purpose. Loop thread only. */
public final class Deadlines {
    private static final int RETRY_MS = 1_000;

    private final EventLoop loop;
    private final Pacer pacer;
    private final Consumer<String> whenMissed;
    private final Map<String, EventLoop.Timer> timers = new TreeMap<>();

    /** Calls {@code whenMissed} with the member's id until the deadline is cancelled, because a removal can fail. */
    public Deadlines(EventLoop loop, Pacer pacer, Consumer<String> whenMissed) {
        this.loop = loop;
        this.pacer = pacer;
        this.whenMissed = whenMissed;
    }

    public void restart(String memberId, long delayMs) {
        cancel(memberId);
        timers.put(memberId, loop.schedule(delayMs, () -> missed(memberId)));
    }

    private void missed(String memberId) {
        var timer = timers.get(memberId);
        pacer.run(() -> {
            if (timers.get(memberId) == timer) {                    // otherwise a heartbeat was waiting before it
                restart(memberId, RETRY_MS);
                whenMissed.accept(memberId);
            }
        });
    }

    boolean has(String memberId) {
        return timers.containsKey(memberId);
    }

    public void cancel(String memberId) {
        Optional.ofNullable(timers.remove(memberId)).ifPresent(EventLoop.Timer::cancel);
    }

    void cancelAll() {
        List.copyOf(timers.keySet()).forEach(this::cancel);
    }
}
