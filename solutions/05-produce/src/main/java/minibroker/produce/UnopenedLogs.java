package minibroker.produce;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minibroker.log.Logs;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Spreads the opening of many logs over several turns of the event loop. A thousand logs take a second or two. In one turn, that
 * would be longer than the other brokers wait for a response, so they would elect a new controller.
 *
 * <pre>
 *   turn 1: open, open, … 5 ms are over │ other events │ turn 2: open, open, … │ other events │ … │ whenOpen
 * </pre>
 *
 * Loop thread only.
 */
final class UnopenedLogs {
    private static final long MAX_NANOS_PER_TURN = TimeUnit.MILLISECONDS.toNanos(5);
    private static final int MAX_NEEDED_PER_TURN = 16;

    private final Logs logs;
    private final Consumer<TopicIdPartition> open;
    private final Set<TopicIdPartition> waiting = new LinkedHashSet<>();
    private final List<Runnable> whenOpen = new ArrayList<>();
    private long turnBeganNanos;
    private int neededInTurn;
    private boolean inTurn;

    /** @param open opens the log of a partition that had to wait */
    UnopenedLogs(Logs logs, Consumer<TopicIdPartition> open) {
        this.logs = logs;
        this.open = open;
    }

    /** Returns true if a log may be opened now. Otherwise it is opened in a later turn. */
    boolean mayOpenNow(TopicIdPartition partition) {
        if (!inTurn) {
            inTurn = true;
            turnBeganNanos = logs.nanos();
            logs.later(0, this::nextTurn);
        }
        if (logs.nanos() - turnBeganNanos < MAX_NANOS_PER_TURN) {
            return true;
        }
        waiting.add(partition);
        return false;
    }

    /** Opens a waiting log now, because a producer needs it. Only a few in each turn, because a request can name them all. */
    void openFirst(TopicIdPartition partition) {
        if (neededInTurn < MAX_NEEDED_PER_TURN && waiting.remove(partition)) {
            neededInTurn++;
            open.accept(partition);
        }
    }

    boolean isWaiting(TopicIdPartition partition) {
        return waiting.contains(partition);
    }

    void forget(TopicIdPartition partition) {
        waiting.remove(partition);
    }

    /** Runs {@code then} when no log is waiting, which may be now. */
    void whenOpen(Runnable then) {
        whenOpen.add(then);
        reportIfDone();
    }

    private void nextTurn() {
        inTurn = false;
        neededInTurn = 0;
        while (!waiting.isEmpty()) {
            var partition = waiting.iterator().next();
            if (!mayOpenNow(partition)) {
                return;
            }
            waiting.remove(partition);
            open.accept(partition);
        }
        reportIfDone();
    }

    private void reportIfDone() {
        if (waiting.isEmpty()) {
            var reports = List.copyOf(whenOpen);
            whenOpen.clear();
            reports.forEach(Runnable::run);
        }
    }
}
