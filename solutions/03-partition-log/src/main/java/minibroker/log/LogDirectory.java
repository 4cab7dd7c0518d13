package minibroker.log;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Storage;
import minibroker.segment.Segment;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * One data directory and the logs in it.
 *
 * <pre>
 *   .lock                                  locked while a broker runs
 *   meta.properties                        the ids of the cluster, the broker and the directory
 *   .kafka_cleanshutdown                   exists after a clean shutdown: no log needs recovery. Has the broker epoch
 *   recovery-point-offset-checkpoint       for each log, the offset before which everything was forced to disk,
 *   log-start-offset-checkpoint            … its first offset,
 *   replication-offset-checkpoint          … and its high watermark
 *   __cluster_metadata-0/ readings-0/ …    one log each
 * </pre>
 *
 * <p>A start knows the topics only after it has read the metadata log, which is in the same directory. Therefore, the caller
 * opens one log after the other with {@link #create}, and then calls {@link #moveStraysAside} for all other directories.
 *
 * <p>This class has the open logs. {@link PartitionDirectories} has their directories, and {@link PeriodicTasks} their timers.
 * The event-loop thread owns them. Kafka: {@code LogManager}.
 */
public final class LogDirectory implements Logs {
    /** The folder for records that a log has lost although they are sound. It has one folder for each partition. */
    public static final String CUT_RECORDS = "cut-records";

    private static final String LOCK = ".lock";

    private final Environment env;
    private final BackgroundTasks background;
    private final LogDirectorySettings settings;
    private final DerivedStateFactory derivedStates;
    private final Closeable lock;
    private final Map<TopicPartition, PartitionLog> logs = new LinkedHashMap<>();
    private final Map<TopicPartition, LogFiles> filesOfLogs = new LinkedHashMap<>();
    private final List<Consumer<PartitionLog>> openListeners = new ArrayList<>();
    private final Checkpoints checkpoints;
    private final PartitionDirectories folders;
    private final PeriodicTasks periodicTasks;
    private final Map<TopicIdPartition, Long> shortened = new LinkedHashMap<>();
    private Predicate<TopicIdPartition> isOnlyCopy = partition -> false;
    private MetaProperties identity;
    private boolean wasStoppedCleanly;
    private long brokerEpoch = -1;                   // of the clean shutdown; -1 if there was none, or it is not known

    private LogDirectory(Environment env, EventLoop loop, LogDirectorySettings settings, DerivedStateFactory derivedStates,
            Closeable lock) {
        this.env = env;
        this.background = new BackgroundTasks(env, loop);
        this.settings = settings;
        this.derivedStates = derivedStates;
        this.lock = lock;
        this.checkpoints = new Checkpoints(background, logs.values());
        this.folders = new PartitionDirectories(background, checkpoints);
        this.periodicTasks = new PeriodicTasks(background, checkpoints, logs);
    }

    /**
     * Locks the directory of {@code env.storage()} and reads what the last run has left. No log is open yet.
     *
     * @throws IOException if another process uses it, or if it belongs to another broker or cluster; the message says which
     */
    public static LogDirectory open(Environment env, EventLoop loop, LogDirectorySettings settings,
            DerivedStateFactory derivedStates) throws IOException {
        var lock = env.storage().lock(LOCK);
        try {
            var directory = new LogDirectory(env, loop, settings, derivedStates, lock);
            directory.start();
            return directory;
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private void start() throws IOException {
        identity = MetaProperties.readOrCreate(storage(), env.random(), settings.nodeId(), settings.clusterId());
        var cleanEpoch = CleanShutdown.remove(storage());
        wasStoppedCleanly = cleanEpoch.isPresent();
        brokerEpoch = cleanEpoch.orElse(CleanShutdown.NO_EPOCH);
        checkpoints.read(folders.find());
        storage().forceDirectory("");            // a killed run may not have forced its new directories
    }

    /** Returns the id of the cluster that this directory belongs to, or "" before {@link #joinCluster}. */
    public String clusterId() {
        return identity.clusterId();
    }

    /** Returns the id that a new cluster gets if this broker is the first to give it one. */
    public String proposedClusterId() {
        return clusterId().equals(MetaProperties.UNKNOWN) ? MetaProperties.newUuid(env.random()).toString() : clusterId();
    }

    /**
     * Stores the id of the cluster that this broker has joined, and the version of the directory's format. Call this after the
     * metadata was read, so that a directory of another program stays as it was.
     *
     * @throws IOException if the directory belongs to another cluster; the message has both ids
     */
    public void joinCluster(String clusterId) throws IOException {
        identity = identity.joined(storage(), clusterId);
    }

    public Uuid directoryId() {
        return identity.directoryId();
    }

    public Storage storage() {
        return env.storage();
    }

    /** Returns true if {@code readings-0} and {@code Readings-0} are the same directory, as usual on macOS and Windows. */
    public boolean ignoresCase() {
        return storage().exists(LOCK.toUpperCase(Locale.ROOT));      // the lock file exists while this object is in use
    }

    /** Returns false if the last run was killed or lost power. Data that it had not forced may then be missing. */
    public boolean wasStoppedCleanly() {
        return wasStoppedCleanly;
    }

    /** Returns true if this directory was closed before the broker registered in this epoch, as a restored backup was. */
    public boolean isOlderThan(long registeredEpoch) {
        return brokerEpoch >= 0 && brokerEpoch < registeredEpoch;
    }

    /** Sets the broker epoch that {@link #close} writes. */
    public void usedIn(long registeredEpoch) {
        brokerEpoch = registeredEpoch;
    }

    /**
     * Returns the logs that were opened with fewer records than had been forced, each with the offset that it had reached.
     * The caller removes those that it has reported. Until then, a shutdown does not count as clean.
     */
    public Map<TopicIdPartition, Long> shortened() {
        return shortened;
    }

    /**
     * Checks that the disk has room for an append of this size. It writes as many bytes to a temporary file next to the log, and
     * deletes the file.
     *
     * @throws IOException if there is no room, or if the log accepts no appends because a force has failed
     */
    @Override
    public void requireRoomFor(PartitionLog log, int bytes) throws IOException {
        log.truncateTo(log.offsets().logEndOffset());            // removes nothing, but throws if the log cannot be changed
        PartitionDirectory.of(storage(), log.partition().topicPartition()).requireRoomFor(bytes);
    }

    @Override
    public long savedLogStart(PartitionLog log) {
        return Math.min(log.offsets().logStartOffset(), checkpoints.durableLogStart(log.partition().topicPartition()));
    }

    @Override
    public void saveLogStart(PartitionLog log, Consumer<Boolean> then) {
        if (savedLogStart(log) == log.offsets().logStartOffset()) {
            then.accept(true);
        } else {
            checkpoints.saveLogStarts(then);
        }
    }

    @Override
    public String locationOf(TopicIdPartition partition) {
        return storage().location();
    }

    @Override
    public List<LogDirectory> directories() {
        return List.of(this);
    }

    @Override
    public void later(long delayMs, Runnable event) {
        background.in(delayMs, event);
    }

    @Override
    public long nanos() {
        return env.clock().nanos();
    }

    // --- logs

    /** Sets which logs have no other replica. If one of them has lost a segment, it is opened with the segments after that. */
    public void onlyCopies(Predicate<TopicIdPartition> which) {
        isOnlyCopy = which;
    }

    /** Sets which topic ids are known to be deleted. Their directories are deleted, whereas other strays are renamed. */
    public void deletedTopics(Predicate<Uuid> which) {
        folders.deletedTopics(which);
    }

    /** Calls {@code listener} for each log that is opened from now on, before anything else can use it. */
    public void onOpened(Consumer<PartitionLog> listener) {
        openListeners.add(listener);
    }

    /**
     * Opens the log of a partition, and creates it if it does not exist. If its directory has the id of another topic, which was
     * deleted and created again, that directory is moved out of the way first.
     */
    @Override
    public PartitionLog create(TopicIdPartition partition, LogSettings logSettings) throws IOException {
        identity = identity.upgraded(storage());     // before this log gets files or gaps that an older release would misread
        return create(partition, logSettings, false);
    }

    /**
     * Does the same for a log that the broker cannot work without. Recovery truncates a log at the first damaged batch. That is
     * right after a power loss, because incomplete batches were never committed, but this log must not end before its last
     * known high watermark.
     *
     * @throws IOException also if it would; the message says where the damage is and what to do. Nothing was truncated
     */
    public PartitionLog createIntact(TopicIdPartition partition, LogSettings logSettings) throws IOException {
        return create(partition, logSettings, true);
    }

    private PartitionLog create(TopicIdPartition partition, LogSettings logSettings, boolean intact) throws IOException {
        var name = partition.topicPartition();
        if (logs.containsKey(name)) {
            throw new IllegalStateException("broken invariant: the log of " + name + " is open already");
        }
        var directory = PartitionDirectory.of(storage(), name);
        var existed = directory.exists();
        var saved = prepare(partition, intact);
        var states = derivedStates.create(partition, storage(), directory.name());
        var forcedEnd = checkpoints.saved(name).recoveryPoint();
        var files = new LogFiles(storage(), directory.name(), DerivedStates.fileSuffixesOf(states),
                new Salvage(isOnlyCopy.test(partition), env.clock().wallMs(), forcedEnd, states));
        var log = PartitionLog.open(partition, files, background, states, logSettings, saved, intact ? saved.highWatermark() : 0,
                checkpoints.guard(name, intact));
        if (existed && log.offsets().logEndOffset() < forcedEnd) {
            shortened.put(partition, forcedEnd);
        }
        logs.put(name, log);
        filesOfLogs.put(name, files);
        checkpoints.forget(name);                    // the log itself has its offsets now
        openListeners.forEach(listener -> listener.accept(log));
        return log;
    }

    /** Makes sure that the directory exists and belongs to this topic. Returns the checkpointed offsets of its log. */
    private SavedOffsets prepare(TopicIdPartition partition, boolean intact) throws IOException {
        var wasForced = wasStoppedCleanly
                || isOnlyCopy.test(partition) && checkpoints.saved(partition.topicPartition()).recoveryPoint() > 0;
        folders.claim(partition, !wasForced && !intact);
        var saved = checkpoints.saved(partition.topicPartition());
        return wasStoppedCleanly && checkpoints.isUnopened(partition.topicPartition())
                ? new SavedOffsets(Long.MAX_VALUE, saved.logStartOffset(), saved.highWatermark())
                : saved;
    }

    public Optional<PartitionLog> log(TopicPartition partition) {
        return Optional.ofNullable(logs.get(partition));
    }

    /** Returns the open log of this partition, but not the log of another topic with the same name. */
    @Override
    public Optional<PartitionLog> log(TopicIdPartition partition) {
        return log(partition.topicPartition()).filter(log -> log.partition().equals(partition));
    }

    /** Returns a live view of all open logs, in the order in which they were opened. */
    public Collection<PartitionLog> logs() {
        return Collections.unmodifiableCollection(logs.values());
    }

    /**
     * Does the same as {@link PartitionLog#replaceSegments}, but the event loop does not wait for the disk. One at a time.
     *
     * @param whenDone receives whether the segments were replaced, and the disk's failure or null. They are not replaced if the
     *     log has lost records in the meantime, or no longer {@linkplain LogSettings#compactsLike compacts in the same way}
     */
    public void replaceSegments(PartitionLog log, List<Segment> old, List<Segment> fresh,
            BiConsumer<Boolean, Exception> whenDone) {
        var name = log.partition().topicPartition();
        var files = filesOfLogs.get(name);
        new BackgroundSwap(log, files, env.worker(), () -> filesOfLogs.get(name) == files, whenDone).start(old, fresh);
    }

    /** Deletes a log if it is open. Its name can be used again immediately, and its files are deleted later. */
    @Override
    public void delete(TopicIdPartition partition) throws IOException {
        var log = log(partition);
        if (log.isPresent()) {
            logs.remove(partition.topicPartition());
            filesOfLogs.remove(partition.topicPartition());
            log.get().release();
            folders.delete(partition.topicPartition(), log.get().settings().fileDeleteDelayMs());
        }
    }

    /**
     * Deletes the directories of replicas that were moved to other brokers while this one was not running. One whose id a power
     * loss has taken is only renamed.
     *
     * @param idIfMoved returns the id of the topic, if the partition exists and is not on this broker
     */
    public void deleteMovedAway(Function<TopicPartition, Optional<Uuid>> idIfMoved) throws IOException {
        folders.deleteMovedAway(idIfMoved);
    }

    /**
     * Renames the directories that belong to no known partition. Only those of {@link #deletedTopics} are deleted, because the
     * metadata may be wrong. The directory of a known partition keeps its name even if its log could not be opened, for example
     * because the disk was full or too many files were open, so the next start can open it.
     *
     * @return the new names
     */
    public List<String> moveStraysAside(Collection<TopicPartition> known) throws IOException {
        return folders.moveStraysAside(known);
    }

    // --- periodic tasks

    /** Starts the periodic tasks: retention, checkpoints and the {@link FolderWatch}. */
    public void startPeriodicTasks() {
        startPeriodicTasks(deleted -> {
            throw deleted;
        });
    }

    /** Does the same, but calls {@code whenDeleted} in place of stopping the broker. */
    public void startPeriodicTasks(Consumer<UncheckedIOException> whenDeleted) {
        periodicTasks.start(settings, whenDeleted);
    }

    /**
     * Closes all logs for a clean shutdown. Everything is forced and all checkpoints are written, so the next start needs no
     * recovery. But if some logs on disk were never opened, the file that marks a clean shutdown is not written.
     */
    public void close() throws IOException {
        periodicTasks.cancel();
        for (var log : logs.values()) {
            if (isOnlyCopy.test(log.partition())) {
                var states = filesOfLogs.get(log.partition().topicPartition()).salvage().states();
                states.forEach(state -> state.saveForRepair(log.offsets().logEndOffset()));
            }
        }
        filesOfLogs.clear();
        try {
            for (var log : logs.values()) {
                log.close();
            }
            checkpoints.writeAllNow();
            if (checkpoints.unopened().isEmpty() && shortened.isEmpty()) {
                CleanShutdown.write(storage(), brokerEpoch);
            }
        } finally {
            lock.close();
        }
    }

    /**
     * Closes all files and releases the directory, without writing anything. For a broker that was killed inside a JVM that goes
     * on, so that the directory can be deleted, or used by another broker with a {@link Storage} of its own. Also for a
     * directory that has failed.
     */
    public void abandon() throws IOException {
        periodicTasks.cancel();
        logs.clear();                            // tells a compaction to end
        filesOfLogs.clear();
        storage().abandon();                     // first, so that the worker writes nothing when the lock is gone
        lock.close();
    }
}
