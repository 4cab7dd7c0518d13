package minibroker.log;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A text file with one offset for each partition, in Kafka's format:
 *
 * <pre>
 *   0                     version
 *   2                     number of lines that follow
 *   readings 0 4711       topic, partition, offset
 *   readings 1 42
 * </pre>
 *
 * <p>Usually the worker writes the new text to a temporary file, and then the event loop renames that file. It does not do so
 * if the text is outdated by then: because {@link #writeNow} has written a newer one, or because it has an offset that is higher
 * than {@link #lower} has allowed in the meantime.
 *
 * <p>Kafka: {@code OffsetCheckpointFile}.
 */
public final class OffsetCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCheckpoint.class);
    private static final String VERSION = "0";

    /** How a write of the worker has ended. */
    enum Outcome { WRITTEN, OUTDATED, FAILED }

    private final Storage storage;
    private final AtomicFile file;
    private final String workersTemporary;
    private Map<TopicPartition, Long> onDisk = new LinkedHashMap<>();
    private Map<TopicPartition, Long> forced = onDisk;           // of the last text whose name was forced
    private Map<TopicPartition, Long> workersOffsets;            // of its last text; null if that is outdated
    private boolean workerIsWriting;
    private boolean higherOffsetMayReturn;   // the last text has lowered one, and a power loss can undo its renaming

    public OffsetCheckpoint(Storage storage, String name) {
        this.storage = storage;
        this.file = new AtomicFile(storage, name);
        this.workersTemporary = name + ".worker" + AtomicFile.TEMPORARY;
    }

    /** Reads the file. A damaged file is treated as empty: all logs are then recovered completely, which is slow but safe. */
    public void read() throws IOException {
        var text = file.read();
        if (text.isPresent()) {
            try {
                onDisk = parse(text.get());
                forced = onDisk;                                 // a start forces the directory
            } catch (IllegalArgumentException e) {
                LOG.warn("Ignoring the checkpoint {} in {}: {}", file.name(), storage.location(), e.getMessage());
            }
        }
    }

    /** Returns the offset that a start would find, or 0 if there is none. */
    public long onDisk(TopicPartition partition) {
        return onDisk.getOrDefault(partition, 0L);
    }

    /** Returns an offset that a start would find at least, even after a power loss. */
    long durable(TopicPartition partition) {
        return Math.min(onDisk(partition), forced.getOrDefault(partition, 0L));
    }

    /** Replaces the file and waits for the disk. */
    public void writeNow(Map<TopicPartition, Long> offsets) throws IOException {
        workersOffsets = null;
        file.write(file.name() + AtomicFile.TEMPORARY, true, format(offsets));
        rename(file.name() + AtomicFile.TEMPORARY, offsets);
        forceName();
    }

    /**
     * Makes sure that no start finds a higher offset for this partition, whenever the broker crashes.
     *
     * @param offsets returns the new content. It is called only if the file must change, which is rare, because a new topic may
     *     call this method for a thousand partitions
     */
    void lower(TopicPartition partition, long offset, Supplier<Map<TopicPartition, Long>> offsets) throws IOException {
        if (workersOffsets != null && workersOffsets.getOrDefault(partition, 0L) > offset) {
            workersOffsets = null;
        }
        if (onDisk(partition) > offset) {
            writeNow(offsets.get());
        } else if (higherOffsetMayReturn) {
            forceName();
        }
    }

    /**
     * Lowers the offsets to these on a full disk. It deletes the file first, and raises no offset, so the new text fits into the
     * room of the old one. If the disk still rejects it, all offsets stay 0.
     */
    void lowerWithoutRoom(Map<TopicPartition, Long> limits) throws IOException {
        var lowered = new LinkedHashMap<>(onDisk);
        lowered.replaceAll((partition, offset) -> Math.min(offset, limits.getOrDefault(partition, 0L)));
        delete();
        try {
            writeNow(lowered);
        } catch (IOException e) {
            LOG.warn("Could not write the checkpoint {} in {}: {}", file.name(), storage.location(), e.toString());
        }
    }

    /** Deletes the file, which lowers all offsets to 0. */
    void delete() throws IOException {
        workersOffsets = null;
        storage.delete(file.name());
        replacedBy(Map.of());
        forceName();
    }

    /** Replaces the file with the help of the worker, unless nothing has changed or another write is in progress. */
    void writeLater(Map<TopicPartition, Long> offsets, BackgroundTasks background) {
        if (!workerIsWriting) {
            writeLater(offsets, background, outcome -> {});
        }
    }

    /** Does the same, and reports how it has ended. No other write of the worker may be in progress. */
    void writeLater(Map<TopicPartition, Long> offsets, BackgroundTasks background, Consumer<Outcome> then) {
        if (offsets.equals(onDisk)) {
            then.accept(Outcome.WRITTEN);
            return;
        }
        workerIsWriting = true;
        workersOffsets = offsets;
        background.onWorker(
                () -> {
                    file.write(workersTemporary, true, format(offsets));
                    return null;
                },
                () -> then.accept(written()),
                failure -> {
                    workerIsWriting = false;
                    LOG.warn("Could not write the checkpoint {} in {}: {}", file.name(), storage.location(), failure.toString());
                    then.accept(Outcome.FAILED);
                });
    }

    private Outcome written() {
        workerIsWriting = false;
        if (workersOffsets == null) {
            return Outcome.OUTDATED;
        }
        try {
            rename(workersTemporary, workersOffsets);
            return Outcome.WRITTEN;
        } catch (IOException e) {
            LOG.warn("Could not rename the checkpoint {} in {}: {}", file.name(), storage.location(), e.toString());
            return Outcome.FAILED;
        }
    }

    /** Lets the worker make the last text {@link #durable}. Calls {@code whenDone} immediately if it is already. */
    void forceNameLater(BackgroundTasks background, Runnable whenDone, Consumer<Exception> whenFailed) {
        var renamed = onDisk;
        if (forced == renamed) {
            whenDone.run();
            return;
        }
        background.onWorker(
                () -> {
                    file.forceName();
                    return null;
                },
                () -> {
                    forced = onDisk == renamed ? renamed : forced;      // a text that came in between was forced by its writer
                    whenDone.run();
                },
                whenFailed);
    }

    private void rename(String temporary, Map<TopicPartition, Long> offsets) throws IOException {
        storage.rename(temporary, file.name());
        replacedBy(offsets);
    }

    private void replacedBy(Map<TopicPartition, Long> offsets) {
        higherOffsetMayReturn |= onDisk.keySet().stream()
                .anyMatch(partition -> offsets.getOrDefault(partition, 0L) < onDisk(partition));
        onDisk = offsets;
    }

    private void forceName() throws IOException {
        file.forceName();
        forced = onDisk;
        higherOffsetMayReturn = false;
    }

    static String format(Map<TopicPartition, Long> offsets) {
        var text = new StringBuilder(VERSION).append('\n').append(offsets.size()).append('\n');
        offsets.forEach((partition, offset) -> text.append(partition.topic()).append(' ').append(partition.partition())
                .append(' ').append(offset).append('\n'));
        return text.toString();
    }

    static Map<TopicPartition, Long> parse(String text) {
        var lines = text.lines().toList();
        if (lines.size() < 2 || !lines.get(0).equals(VERSION)) {
            throw new IllegalArgumentException("it does not begin with version " + VERSION + " and a number of lines");
        }
        var count = Integer.parseInt(lines.get(1));
        if (count != lines.size() - 2) {
            throw new IllegalArgumentException("it should have %d lines, but has %d".formatted(count, lines.size() - 2));
        }
        var offsets = new LinkedHashMap<TopicPartition, Long>();
        for (var line : lines.subList(2, lines.size())) {
            var words = line.split(" ");
            if (words.length != 3) {
                throw new IllegalArgumentException("expected a topic, a partition and an offset, but found: " + line);
            }
            offsets.put(new TopicPartition(words[0], Integer.parseInt(words[1])), Long.parseLong(words[2]));
        }
        return offsets;
    }
}
