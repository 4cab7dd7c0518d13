package minibroker.log;

import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import minibroker.runtime.Worker;
import minibroker.segment.Segment;

/**
 * Carries out a {@link SegmentSwap} while the event loop goes on. The loop only renames, and the worker waits for the disk.
 *
 * <pre>
 *   worker   prepare            force           force                  force
 *   loop              commit            apply           delete swap/           done
 * </pre>
 *
 * <p>The log may grow meanwhile. But it must not lose segments, because a start that finds {@code swap/} would bring them back.
 * So retention and truncation first call {@link #settle}, and so does a change of what compaction may remove. Loop thread only.
 */
final class BackgroundSwap {
    private enum Stage { PREPARING, COMMITTED, APPLYING, APPLIED, GIVEN_UP }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    private final PartitionLog log;
    private final LogFiles files;
    private final SegmentSwap swap;
    private final Worker worker;
    private final BooleanSupplier isOpen;
    private final BiConsumer<Boolean, Exception> whenDone;
    private Stage stage = Stage.PREPARING;

    BackgroundSwap(PartitionLog log, LogFiles files, Worker worker, BooleanSupplier isOpen,
            BiConsumer<Boolean, Exception> whenDone) {
        this.log = log;
        this.files = files;
        this.swap = new SegmentSwap(files);
        this.worker = worker;
        this.isOpen = isOpen;
        this.whenDone = whenDone;
    }

    void start(List<Segment> old, List<Segment> fresh) {
        files.swapping(this);
        after(() -> swap.prepare(old, fresh), () -> commit(old, fresh));
    }

    private void commit(List<Segment> old, List<Segment> fresh) throws IOException {
        swap.markCommitted();
        stage = Stage.COMMITTED;
        after(files::forceNames, () -> apply(old, fresh));
    }

    private void apply(List<Segment> old, List<Segment> fresh) throws IOException {
        stage = Stage.APPLYING;
        log.replaceSegments(old, fresh);
        stage = Stage.APPLIED;
        after(files::forceNames, () -> {
            swap.markCompleted();
            after(files::forceNames, () -> end(null));
        });
    }

    /** Completes the swap if the log has its new segments, and gives it up otherwise. The loop waits for the disk. */
    void settle() throws IOException {
        if (stage == Stage.APPLIED) {
            swap.complete();
        } else if (stage != Stage.APPLYING) {                 // while it is applied, the swap itself removes segments
            stage = Stage.GIVEN_UP;
            swap.revoke();
        }
    }

    /** Runs {@code slow} on the worker, and then {@code next} on the loop. */
    private void after(Step slow, Step next) {
        worker.runLong(() -> {
            slow.run();
            return null;
        }, (nothing, failure) -> {
            if (!isOpen.getAsBoolean()) {
                end(null);                                    // if the log still exists, the next start does the rest
            } else if (failure != null || stage == Stage.GIVEN_UP) {
                stop(failure);
            } else {
                proceed(next);
            }
        });
    }

    private void proceed(Step next) {
        try {
            next.run();
        } catch (IOException e) {
            stop(e);
        }
    }

    private void stop(Exception failure) {
        try {
            settle();
            swap.abandon();
            end(failure);
        } catch (IOException e) {
            end(e);
        }
    }

    private void end(Exception failure) {
        files.swapping(null);
        whenDone.accept(stage == Stage.APPLIED, failure);
    }
}
