package minibroker.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves a checkpoint for callers that must know when it would survive a power loss. The event loop does not wait for the disk.
 *
 * <pre>
 *   save ──▶ the worker writes and forces the text ──▶ the loop renames it ──▶ the worker forces the name ──▶ then
 * </pre>
 *
 * <p>All callers of one turn share a round, and so do those that arrive during a round. Loop thread only.
 */
final class DurableCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(DurableCheckpoint.class);

    private final OffsetCheckpoint file;
    private final Supplier<Map<TopicPartition, Long>> offsets;
    private final BackgroundTasks background;
    private final List<Consumer<Boolean>> waiting = new ArrayList<>();      // those of the current round come first

    DurableCheckpoint(OffsetCheckpoint file, Supplier<Map<TopicPartition, Long>> offsets, BackgroundTasks background) {
        this.file = file;
        this.offsets = offsets;
        this.background = background;
    }

    /** Saves the current offsets, or later ones. In a later turn, {@code then} receives false if the disk has failed. */
    void save(Consumer<Boolean> then) {
        waiting.add(then);
        if (waiting.size() == 1) {
            background.in(0, this::beginRound);
        }
    }

    private void beginRound() {
        var callers = waiting.size();
        file.writeLater(offsets.get(), background, outcome -> {
            switch (outcome) {
                case WRITTEN -> forceName(callers);
                case OUTDATED -> beginRound();
                case FAILED -> endRound(callers, false);
            }
        });
    }

    private void forceName(int callers) {
        file.forceNameLater(background, () -> endRound(callers, true), failure -> {
            LOG.warn("Could not force the checkpoints in {}: {}", background.env().storage().location(), failure.toString());
            endRound(callers, false);
        });
    }

    private void endRound(int callers, boolean isSaved) {
        var ended = List.copyOf(waiting.subList(0, callers));
        waiting.subList(0, callers).clear();
        if (!waiting.isEmpty()) {
            background.in(0, this::beginRound);
        }
        ended.forEach(then -> then.accept(isSaved));
    }
}
