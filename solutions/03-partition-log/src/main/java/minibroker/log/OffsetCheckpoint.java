package minibroker.log;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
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
 * if {@link #writeNow} has written a newer text in the meantime. That method is used to lower an offset, so an older text with
 * the higher offset must not replace it.
 *
 * <p>Kafka: {@code OffsetCheckpointFile}.
 */
public final class OffsetCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCheckpoint.class);
    private static final String VERSION = "0";

    private final Storage storage;
    private final AtomicFile file;
    private final String workersTemporary;
    private Map<TopicPartition, Long> onDisk = new LinkedHashMap<>();
    private int writesNow;
    private boolean workerIsWriting;
    private boolean higherOffsetMayReturn;   // the worker's text has lowered one, and a power loss can undo its renaming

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
            } catch (IllegalArgumentException e) {
                LOG.warn("Ignoring the checkpoint {} in {}: {}", file.name(), storage.location(), e.getMessage());
            }
        }
    }

    /** Returns the offset that a start would find, or 0 if there is none. */
    public long onDisk(TopicPartition partition) {
        return onDisk.getOrDefault(partition, 0L);
    }

    /** Replaces the file and waits for the disk. */
    public void writeNow(Map<TopicPartition, Long> offsets) throws IOException {
        writesNow++;
        file.replace(format(offsets));
        onDisk = offsets;
        higherOffsetMayReturn = false;
    }

    /** Makes sure that a start after a power loss finds no higher offsets than {@link #onDisk} returns. */
    void forceLowered() throws IOException {
        if (higherOffsetMayReturn) {
            file.forceName();
            higherOffsetMayReturn = false;
        }
    }

    /** Deletes the file, which lowers all offsets to 0. */
    void delete() throws IOException {
        writesNow++;
        file.delete();
        onDisk = new LinkedHashMap<>();
    }

    /** Replaces the file with the help of the worker, unless nothing has changed or another write is in progress. */
    void writeLater(Map<TopicPartition, Long> offsets, BackgroundTasks background) {
        if (workerIsWriting || offsets.equals(onDisk)) {
            return;
        }
        workerIsWriting = true;
        var writesNowBefore = writesNow;
        background.onWorker(
                () -> {
                    file.write(workersTemporary, true, format(offsets));
                    return null;
                },
                () -> written(offsets, writesNowBefore),
                failure -> {
                    workerIsWriting = false;
                    LOG.warn("Could not write the checkpoint {} in {}: {}", file.name(), storage.location(), failure.toString());
                });
    }

    private void written(Map<TopicPartition, Long> offsets, int writesNowBefore) {
        workerIsWriting = false;
        if (writesNow != writesNowBefore) {
            return;
        }
        try {
            storage.rename(workersTemporary, file.name());
            higherOffsetMayReturn |= onDisk.keySet().stream()
                    .anyMatch(partition -> offsets.getOrDefault(partition, 0L) < onDisk(partition));
            onDisk = offsets;
        } catch (IOException e) {
            LOG.warn("Could not rename the checkpoint {} in {}: {}", file.name(), storage.location(), e.toString());
        }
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
