package minibroker.log;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import minibroker.runtime.Storage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, renames and deletes the directories of partitions in one data directory, and keeps the checkpoints in step.
 *
 * <p><b>Invariant:</b> a directory is deleted only if its topic id shows that it is no longer needed. In doubt, it is renamed.
 * Loop thread only.
 */
final class PartitionDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionDirectories.class);

    private final Storage storage;
    private final RandomGenerator random;
    private final BackgroundTasks background;
    private final Checkpoints checkpoints;
    private Predicate<Uuid> isDeletedTopic = topicId -> false;

    PartitionDirectories(BackgroundTasks background, Checkpoints checkpoints) {
        this.storage = background.env().storage();
        this.random = background.env().random();
        this.background = background;
        this.checkpoints = checkpoints;
    }

    /** See {@link LogDirectory#deletedTopics}. */
    void deletedTopics(Predicate<Uuid> which) {
        isDeletedTopic = which;
    }

    /** Returns the partitions that have a directory, and completes the deletions that the last run had begun. */
    List<TopicPartition> find() throws IOException {
        var found = new ArrayList<TopicPartition>();
        for (var name : storage.list("")) {
            var directory = new PartitionDirectory(storage, name);
            directory.partition().ifPresent(found::add);
            if (directory.isDeleted()) {
                deleteLater(directory, 0);
            }
        }
        return found;
    }

    /**
     * Makes sure that the partition has a directory with the id of its topic. It keeps its checkpointed offsets only if
     * that directory was found at the start, and has not been opened since.
     *
     * @param needsId whether a directory without an id counts as that of another topic
     */
    void claim(TopicIdPartition partition, boolean needsId) throws IOException {
        var directory = PartitionDirectory.of(storage, partition.topicPartition());
        var topicId = directory.exists() ? directory.topicId() : Optional.<Uuid>empty();
        var isOurs = topicId.equals(Optional.of(partition.topicId()));
        if (directory.exists() && !isOurs) {
            directory.requireExactName();
        }
        // A power loss can take the id only before the log is forced. Then the records may be those of a deleted topic
        var isInDoubt = directory.exists() && needsId;
        if (isOurs && isInDoubt) {
            directory.forceId();                     // recovery is about to force the records
        } else if (!isOurs && (topicId.isPresent() || isInDoubt)) {
            if (topicId.isPresent()) {
                outdateNamesakes(partition);
            }
            if (topicId.filter(isDeletedTopic).isPresent()) {
                delete(partition.topicPartition(), 0);
            } else {
                LOG.warn("{} belongs to topic id {}, not {}; renamed it to {}", directory.name(),
                        topicId.map(Uuid::toString).orElse("(lost)"), partition.topicId(),
                        directory.moveAside(PartitionDirectory.STRAY, random).name());
            }
        }
        var isNew = !directory.exists();
        if (isNew || !checkpoints.isUnopened(partition.topicPartition())) {
            checkpoints.reset(partition);
        }
        if (isNew || topicId.isEmpty()) {
            directory.create(partition.topicId());
        }
    }

    /** Drops the offsets of all partitions of an earlier topic with this name, so that one write removes them from the disk. */
    private void outdateNamesakes(TopicIdPartition partition) throws IOException {
        if (checkpoints.saved(partition.topicPartition()).equals(SavedOffsets.NOTHING)) {
            return;                                  // this one needs no write, for example because another one came first
        }
        for (var other : checkpoints.unopened()) {
            var id = other.topic().equals(partition.topic()) ? PartitionDirectory.of(storage, other).topicId()
                    : Optional.<Uuid>empty();
            if (id.isPresent() && !id.get().equals(partition.topicId())) {
                checkpoints.outdate(other);
            }
        }
    }

    /** Frees the name of a directory immediately, and deletes its files after {@code delayMs}. */
    void delete(TopicPartition partition, long delayMs) throws IOException {
        deleteLater(PartitionDirectory.of(storage, partition).moveAside(PartitionDirectory.DELETE, random), delayMs);
    }

    /** See {@link LogDirectory#deleteMovedAway}. */
    void deleteMovedAway(Function<TopicPartition, Optional<Uuid>> idIfMoved) throws IOException {
        for (var name : checkpoints.unopened()) {
            var directory = PartitionDirectory.of(storage, name);
            var movedId = idIfMoved.apply(name);
            if (movedId.isPresent() && directory.topicId().equals(movedId)) {
                delete(name, 0);
                checkpoints.forget(name);
            } else if (movedId.isPresent() && directory.exists() && !directory.isOurs()) {
                LOG.warn("{} has no topic id, and its replica was moved away; renamed it to {}", name,
                        directory.moveAside(PartitionDirectory.STRAY, random).name());
            }
        }
    }

    private void deleteLater(PartitionDirectory directory, long delayMs) {
        background.in(delayMs, () -> background.onWorker(
                () -> {
                    storage.forceDirectory("");
                    storage.delete(directory.name());
                    return null;
                },
                () -> LOG.info("Deleted {}", directory.name()),
                failure -> background.cleanUpFailed("delete", directory.name(), failure)));
    }

    /** See {@link LogDirectory#moveStraysAside}. */
    List<String> moveStraysAside(Collection<TopicPartition> known) throws IOException {
        var strays = new ArrayList<String>();
        var unknown = checkpoints.unopened();
        unknown.removeAll(known);
        for (var partition : unknown) {
            var directory = PartitionDirectory.of(storage, partition);
            if (directory.topicId().filter(isDeletedTopic).isPresent()) {
                delete(partition, 0);
            } else if (directory.isOurs()) {
                strays.add(directory.moveAside(PartitionDirectory.STRAY, random).name());
            }
            checkpoints.forget(partition);
        }
        if (!strays.isEmpty()) {
            LOG.warn("{} directories in {} belong to no known topic; renamed them to {}",
                    strays.size(), storage.location(), strays);
        }
        return strays;
    }
}
