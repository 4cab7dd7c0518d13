package minibroker.produce;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import minibroker.log.LogDirectory;
import minibroker.log.LogSettings;
import minibroker.log.Logs;
import minibroker.log.PartitionLog;
import minibroker.metadata.PartitionListener;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * The partitions of which this broker has a replica, each with its log, its leader epoch, and whether this broker is the leader.
 *
 * <p>Only this class opens and deletes the logs of partitions, so that they match the metadata. Kafka: {@code ReplicaManager} for
 * the leadership, {@code LogManager} for the logs. Loop thread only.
 */
public final class Partitions implements PartitionListener {
    /**
     * A partition on this broker.
     *
     * @param log         null if it could not be opened because of a disk error, or if that is still to be done
     * @param leaderEpoch the epoch of the current leader, whichever broker that is
     * @param opening     true while the log only waits for its turn to be opened, see {@link UnopenedLogs}
     */
    public record Hosted(TopicIdPartition partition, PartitionLog log, int leaderEpoch, boolean leading, boolean opening) {
        /** A partition whose log is open, or has failed. */
        public Hosted(TopicIdPartition partition, PartitionLog log, int leaderEpoch, boolean leading) {
            this(partition, log, leaderEpoch, leading, false);
        }

        /**
         * Returns {@code NONE} if a client may use this broker as the leader, or else the error for it. The order of the checks
         * is part of the protocol.
         *
         * @param currentLeaderEpoch the leader epoch that the client knows; -1 if the request has none
         */
        // tag::leader-error[]
        public Errors leaderError(int currentLeaderEpoch) {
            if (currentLeaderEpoch >= 0 && currentLeaderEpoch < leaderEpoch) {
                return Errors.FENCED_LEADER_EPOCH;                      // the client has old metadata and should refresh it
            }
            if (currentLeaderEpoch > leaderEpoch) {
                return Errors.UNKNOWN_LEADER_EPOCH;                     // this broker has old metadata; the client should retry
            }
            if (!leading || opening) {
                return Errors.NOT_LEADER_OR_FOLLOWER;                   // a new leader serves only once its log is open
            }
            return log == null ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE;
        }
        // end::leader-error[]
    }

    private final Logs logs;
    private final Function<String, LogSettings> settingsOf;
    private final HighWatermarkRule commitRule;
    private final Map<TopicIdPartition, Hosted> hosted = new LinkedHashMap<>();
    private final Map<String, Set<TopicIdPartition>> byTopic = new LinkedHashMap<>();          // the keys of hosted
    private final List<Consumer<TopicIdPartition>> watchers = new ArrayList<>();
    private final OfflineLogs offline;
    private final UnopenedLogs unopened;
    private final UndeletedLogs undeleted;

    /**
     * @param settingsOf returns the effective settings of a topic by its name
     * @param commitRule is called when this broker becomes the leader of a partition, and after each append
     */
    public Partitions(Logs logs, Function<String, LogSettings> settingsOf, HighWatermarkRule commitRule) {
        this.logs = logs;
        this.settingsOf = settingsOf;
        this.commitRule = commitRule;
        this.offline = new OfflineLogs(logs, this::tryAgain);
        this.unopened = new UnopenedLogs(logs, this::openNow);
        this.undeleted = new UndeletedLogs(logs);
    }

    /** Does the same for a broker with one data directory. */
    public Partitions(LogDirectory logs, Function<String, LogSettings> settingsOf, HighWatermarkRule commitRule) {
        this((Logs) logs, settingsOf, commitRule);
    }

    /** Returns where the logs are. */
    public Logs logs() {
        return logs;
    }

    public Optional<Hosted> find(TopicIdPartition partition) {
        return Optional.ofNullable(hosted.get(partition));
    }

    public Collection<Hosted> all() {
        return Collections.unmodifiableCollection(hosted.values());
    }

    /** Returns the partitions that are offline because of a disk error, see {@link OfflineLogs}. The set changes with them. */
    public Set<TopicIdPartition> offline() {
        return offline.partitions();
    }

    /** Returns true if the partition is among those that are {@link #offline}. */
    public boolean isOffline(TopicIdPartition partition) {
        return offline.contains(partition);
    }

    /** Returns the names of all partitions that belong on this broker, even if their logs could not be opened. */
    public List<TopicPartition> names() {
        return hosted.keySet().stream().map(TopicIdPartition::topicPartition).toList();
    }

    /** Runs {@code then} when all logs are open that should be, except for those with a disk error. That may be now. */
    public void whenOpen(Runnable then) {
        unopened.whenOpen(then);
    }

    /** Opens the log of this partition before the others, if it still waits for that. */
    void needed(TopicIdPartition partition) {
        unopened.openFirst(partition);
    }

    /** Calls {@code watcher} whenever the offsets of a partition have changed, so that new records may be readable. */
    public void onOffsetsMoved(Consumer<TopicIdPartition> watcher) {
        watchers.add(watcher);
    }

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        var log = logOf(partition);
        host(partition, log, leaderEpoch, true);
        if (log != null) {
            advance(log);
        }
    }

    /** Lets the commit rule move the high watermark after an append. */
    void advance(PartitionLog log) {
        commitRule.advance(log);
    }

    /** Takes a partition offline after a failed append of {@code bytes} bytes. Nothing of it was written. */
    public void diskRefused(TopicIdPartition partition, int bytes, IOException why) {
        offline.refused(partition, bytes, why);
    }

    @Override
    public void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        host(partition, logOf(partition), leaderEpoch, false);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        var was = hosted.remove(partition);
        byTopic.computeIfPresent(partition.topic(), (topic, ofTopic) -> {
            ofTopic.remove(partition);
            return ofTopic.isEmpty() ? null : ofTopic;
        });
        offline.forget(partition);
        unopened.forget(partition);
        if (was != null && was.log() != null) {
            undeleted.deleteSoon(partition);
        }
    }

    /** Returns true while the logs of partitions that are gone wait for their deletion. */
    public boolean isDeleting() {
        return !undeleted.isEmpty();
    }

    /** Deletes the logs that still wait for that. Call this before a shutdown, or they stay until the next start. */
    public void finishDeletions() {
        undeleted.deleteAllNow();
    }

    /** Stops using the log of a partition, because its directory has failed. Nothing is deleted. */
    public void directoryFailed(TopicIdPartition partition) {
        offline.forget(partition);
        unopened.forget(partition);
        markFailed(partition);
    }

    private void markFailed(TopicIdPartition partition) {
        hosted.computeIfPresent(partition, (same, was) -> new Hosted(partition, null, was.leaderEpoch(), was.leading()));
        watchers.forEach(watcher -> watcher.accept(partition));              // waiting requests get their errors
    }

    /** Applies the new settings of a topic to its logs. A lower {@code min.insync.replicas} can commit waiting records. */
    public void reconfigure(String topic) {
        var settings = settingsOf.apply(topic);
        for (var partition : byTopic.getOrDefault(topic, Set.of())) {
            find(partition).filter(here -> here.log() != null).ifPresent(here -> reconfigure(here, settings));
        }
    }

    private void reconfigure(Hosted here, LogSettings settings) {
        var needsFewerReplicas = settings.minInSyncReplicas() < here.log().settings().minInSyncReplicas();
        here.log().reconfigure(settings);
        if (needsFewerReplicas && here.leading()) {
            advance(here.log());
        }
    }

    private void host(TopicIdPartition partition, PartitionLog log, int leaderEpoch, boolean leading) {
        var opening = log == null && unopened.isWaiting(partition) && !offline.contains(partition);
        hosted.put(partition, new Hosted(partition, log, leaderEpoch, leading, opening));
        byTopic.computeIfAbsent(partition.topic(), topic -> new LinkedHashSet<>()).add(partition);
    }

    private PartitionLog logOf(TopicIdPartition partition) {
        var here = hosted.get(partition);
        if (here != null && here.log() != null) {
            return here.log();
        }
        if (!logs.mayOpen(partition) || !unopened.mayOpenNow(partition)) {
            return null;
        }
        try {
            return openOrCreate(partition);
        } catch (IOException e) {
            offline.refused(partition, 0, e);
            return null;
        }
    }

    private void openNow(TopicIdPartition partition) {
        try {
            open(partition);
        } catch (IOException e) {
            offline.refused(partition, 0, e);
            markFailed(partition);
        }
    }

    private void tryAgain(TopicIdPartition partition, int bytes) throws IOException {
        var log = hosted.get(partition).log();
        if (log == null) {
            open(partition);
        } else {
            logs.requireRoomFor(log, bytes);
        }
    }

    private void open(TopicIdPartition partition) throws IOException {
        var here = hosted.get(partition);
        var log = openOrCreate(partition);
        hosted.put(partition, new Hosted(partition, log, here.leaderEpoch(), here.leading()));
        if (here.leading()) {
            advance(log);
        }
        watchers.forEach(watcher -> watcher.accept(partition));              // waiting fetches can be answered now
    }

    private PartitionLog openOrCreate(TopicIdPartition partition) throws IOException {
        undeleted.deleteNow(partition.topicPartition());
        var existing = logs.log(partition);
        var opened = existing.isPresent() ? existing.get() : logs.create(partition, settingsOf.apply(partition.topic()));
        opened.onOffsetsMoved(moved -> watchers.forEach(watcher -> watcher.accept(partition)));
        return opened;
    }
}
