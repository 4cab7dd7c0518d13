package minibroker.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * The directory of one partition. Its name contains the topic and the partition, and a file in it contains the topic's id.
 *
 * <pre>
 *   readings-0                                          partition 0 of the topic "readings"
 *   readings-0/partition.metadata                       version: 0, topic_id: …   a name can be used again, but an id cannot
 *   readings-0.3f0c…-delete                             its topic was deleted; its files will be deleted soon
 *   readings-0.77aa…-stray                              belongs to no known topic; an administrator must decide about it
 * </pre>
 */
record PartitionDirectory(Storage storage, String name) {
    static final String DELETE = "-delete";
    static final String STRAY = "-stray";
    private static final String METADATA = "partition.metadata";
    private static final Pattern DELETED = Pattern.compile(".+\\.[0-9a-f]{32}" + DELETE);
    private static final Pattern PARTITION = Pattern.compile("(.+)-(\\d{1,9})");
    private static final int LONGEST_NAME = 255;

    static PartitionDirectory of(Storage storage, TopicPartition partition) {
        return new PartitionDirectory(storage, partition.toString());
    }

    /** Returns the partition that the name stands for, or empty for any other file or directory. */
    Optional<TopicPartition> partition() {
        var match = PARTITION.matcher(name);
        return match.matches()
                ? Optional.of(new TopicPartition(match.group(1), Integer.parseInt(match.group(2))))
                : Optional.empty();
    }

    boolean exists() {
        return storage.exists(name);
    }

    /**
     * Checks that the directory really has this name. On a disk that ignores case, {@code Readings-0} also finds
     * {@code readings-0}, which has the records of another topic.
     *
     * @throws IOException if the directory on disk has another name
     */
    void requireExactName() throws IOException {
        var names = storage.list("");
        if (!names.contains(name)) {
            throw new IOException(("the folder %s belongs to another topic, and this disk does not distinguish upper and lower "
                    + "case. Delete one of the two topics, or move the data to a disk that does")
                    .formatted(names.stream().filter(name::equalsIgnoreCase).findFirst().orElse(name)));
        }
    }

    boolean isDeleted() {
        return DELETED.matcher(name).matches();
    }

    /** Returns true if a broker created it. A data directory may contain other directories, such as "project-1". */
    boolean isOurs() {
        return storage.exists(metadata().name());
    }

    /** Returns the id of its topic, or empty if the file is missing, or if a power loss has left it empty or incomplete. */
    Optional<Uuid> topicId() throws IOException {
        var text = metadata().read().orElse("");
        var lines = text.lines().toList();
        if (lines.size() < 2 || !lines.get(0).equals("version: 0") || !lines.get(1).startsWith("topic_id: ")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Uuid.fromString(lines.get(1).substring("topic_id: ".length())));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Creates the directory and writes the id. Does not force them, because a new log has no records that could be lost. */
    void create(Uuid topicId) throws IOException {
        var isNew = !exists();
        storage.createDirectory(name);
        try {
            metadata().write(metadata().name(), false, "version: 0\ntopic_id: " + topicId + "\n");
        } catch (IOException e) {
            if (isNew) {
                storage.delete(name);                  // without an id, the next attempt would rename it to a stray
            }
            throw e;
        }
    }

    /** Makes the id survive a power loss. The caller forces the names in the directory. */
    void forceId() throws IOException {
        if (isOurs()) {
            try (var file = storage.open(metadata().name())) {
                file.force();
            }
        }
    }

    /** Writes this many bytes to a temporary file, and deletes it. Throws if the disk rejects them. */
    void requireRoomFor(int bytes) throws IOException {
        var probe = name + "/probe" + AtomicFile.TEMPORARY;
        try (var file = storage.open(probe)) {
            file.append(ByteBuffer.allocate(bytes));
        } finally {
            storage.delete(probe);
        }
    }

    AtomicFile metadata() {
        return new AtomicFile(storage, name + "/" + METADATA);
    }

    /** Renames the directory to a unique name that no partition has, and returns it under that name. */
    PartitionDirectory moveAside(String suffix, RandomGenerator random) throws IOException {
        var unique = ".%016x%016x%s".formatted(random.nextLong(), random.nextLong(), suffix);
        var aside = name.substring(0, Math.min(name.length(), LONGEST_NAME - unique.length())) + unique;
        try {
            storage.rename(name, aside);
        } catch (AccessDeniedException e) {
            moveFiles(name, aside);
        }
        return new PartitionDirectory(storage, aside);
    }

    /**
     * Moves the files of a directory one by one, because Windows does not rename a directory in which a file is open. The topic's
     * id is moved last, when the others cannot reappear: after a crash, no other topic may take them for its own. The oldest
     * segment goes just before it, because a log without its beginning would pass for one whose old records were deleted.
     */
    private void moveFiles(String from, String to) throws IOException {
        storage.createDirectory(to);
        var files = new TreeSet<>(storage.list(from));
        var last = new ArrayList<String>();
        files.stream().filter(file -> file.endsWith(".log")).findFirst().ifPresent(last::add);
        files.stream().filter(METADATA::equals).forEach(last::add);
        for (var file : files.descendingSet()) {
            if (!last.contains(file)) {
                moveFile(from + "/" + file, to + "/" + file);
            }
        }
        for (var file : last) {
            storage.forceDirectory(from);
            moveFile(from + "/" + file, to + "/" + file);
        }
        storage.delete(from);
    }

    private void moveFile(String from, String to) throws IOException {
        try {
            storage.rename(from, to);
        } catch (AccessDeniedException e) {
            moveFiles(from, to);                       // a directory: the unfinished work of a compaction
        } catch (NoSuchFileException e) {
            // The worker has deleted it in the meantime.
        }
    }
}
