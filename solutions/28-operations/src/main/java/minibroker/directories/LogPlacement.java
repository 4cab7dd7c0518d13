package minibroker.directories;

import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import minibroker.log.DirectoryContents;
import minibroker.log.LogDirectory;
import minibroker.log.LogSettings;
import minibroker.log.Logs;
import minibroker.log.PartitionLog;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.PartitionListener;
import minibroker.reassignment.Reassignments;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Knows in which data directory each replica of this broker is. Nothing about that is stored, because a start finds the logs.
 *
 * <pre>
 *   a directory has the log                                     ──▶ there
 *   no directory is missing, or the partition was just created  ──▶ the requested directory, or that with the fewest replicas
 *   otherwise, the log may be in a missing directory            ──▶ offline
 * </pre>
 *
 * <p>{@code kafka-reassign-partitions} first starts a move, and requests the directories of the new replicas afterwards. Kafka
 * then copies the log to that directory. We cannot, so a replica that a move adds waits some seconds for such a request.
 *
 * <p>Add this object as a listener before {@code Partitions}, which opens the logs. Loop thread only.
 */
public final class LogPlacement implements Logs, PartitionListener {
    private static final long WAIT_FOR_REQUEST_MS = 5_000;
    private static final int MOST_REQUESTS = 100_000;

    private final DataDirectories directories;
    private final ClusterMetadata metadata;
    private final Map<TopicIdPartition, LogDirectory> placed = new LinkedHashMap<>();
    private final Map<LogDirectory, Integer> counts = new LinkedHashMap<>();   // of placed
    private final Set<TopicIdPartition> offline = new LinkedHashSet<>();
    private final Map<TopicPartition, LogDirectory> requested = new LinkedHashMap<>();      // for replicas that are not placed
    private final Map<TopicIdPartition, Object> waiting = new LinkedHashMap<>();            // the value identifies the timer
    private Consumer<List<TopicIdPartition>> whenOfflineChanged = failed -> {};
    private PartitionListener whenPlacedLate;

    public LogPlacement(DataDirectories directories, ClusterMetadata metadata) {
        this.directories = directories;
        this.metadata = metadata;
        directories.onFailure(this::failed);
    }

    // ---- the start ----

    /**
     * Finds the logs of the replicas that the metadata gives this broker.
     *
     * @throws IOException if two directories have the same log, because nobody knows which of them is current
     */
    void findLogs() throws IOException {
        if (directories.online().size() == 1 && !directories.isAnyMissing()) {
            return;                                             // they can only be in that one
        }
        var contents = new LinkedHashMap<LogDirectory, Map<TopicPartition, Optional<Uuid>>>();
        directories.forEach(directory -> contents.put(directory, new DirectoryContents(directory.storage()).logs()));
        for (var partition : replicasOfThisBroker()) {
            var holder = holder(contents, partition, Optional.of(partition.topicId()));
            if (holder.isEmpty()) {
                holder = holder(contents, partition, Optional.empty());
            }
            holder.ifPresent(directory -> place(partition, directory));
            if (holder.isEmpty() && directories.isAnyMissing()) {
                offline.add(partition);
            }
        }
    }

    private List<TopicIdPartition> replicasOfThisBroker() {
        return metadata.image().topics().values().stream().flatMap(topic -> topic.partitions().values().stream()
                .filter(partition -> partition.replicas().contains(metadata.nodeId()))
                .map(partition -> new TopicIdPartition(topic.id(), partition.partition(), topic.name()))).toList();
    }

    private static Optional<LogDirectory> holder(Map<LogDirectory, Map<TopicPartition, Optional<Uuid>>> contents,
            TopicIdPartition partition, Optional<Uuid> topicId) throws IOException {
        var name = partition.topicPartition();
        var holders = contents.keySet().stream().filter(directory -> topicId.equals(contents.get(directory).get(name))).toList();
        if (holders.size() > 1) {
            throw new IOException("both %s and %s have the log %s. Nothing was changed. Remove the outdated one"
                    .formatted(holders.get(0).storage().location(), holders.get(1).storage().location(), name));
        }
        return holders.stream().findFirst();
    }

    /** Lets the offline replicas begin again with empty logs. Call this when they are not in sync any more. */
    void forgetOffline() {
        offline.clear();
    }

    /** Returns the partitions whose logs belong in this directory. */
    public List<TopicPartition> namesIn(LogDirectory directory) {
        return replicasIn(directory).stream().map(TopicIdPartition::topicPartition).toList();
    }

    private List<TopicIdPartition> replicasIn(LogDirectory directory) {
        return placed.keySet().stream().filter(partition -> placed.get(partition) == directory).toList();
    }

    // ---- replicas come and go ----

    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        placeIfNew(partition);
    }

    @Override
    public void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        placeIfNew(partition);
    }

    /**
     * A replica of a new partition is in sync from the beginning. Any other one was moved here, and may have been here before.
     * If it had two logs, a later start could find only the outdated one.
     */
    private void placeIfNew(TopicIdPartition partition) {
        if (placed.containsKey(partition) || offline.contains(partition)) {
            return;
        }
        var state = metadata.image().partition(partition).orElseThrow();
        var isAdded = Reassignments.in(metadata.image()).adding(state).contains(metadata.nodeId());
        var hasChoice = directories.online().size() > 1 && !requested.containsKey(partition.topicPartition());
        if (isAdded && hasChoice && !directories.isAnyMissing() && !state.isr().contains(metadata.nodeId())) {
            waitForRequest(partition);
        } else {
            placeNow(partition, state);
        }
    }

    private void placeNow(TopicIdPartition partition, PartitionRecord state) {
        waiting.remove(partition);
        var wanted = requested.remove(partition.topicPartition());
        if (directories.isAnyMissing() && !state.isr().contains(metadata.nodeId())) {
            offline.add(partition);
            whenOfflineChanged.accept(List.of(partition));
        } else {
            place(partition, directories.online().stream().filter(this::isInPlace)
                    .min(Comparator.comparingInt(each -> each == wanted ? -1 : counts.getOrDefault(each, 0))).orElseThrow());
        }
    }

    private void waitForRequest(TopicIdPartition partition) {
        var timer = new Object();
        if (waiting.putIfAbsent(partition, timer) == null) {
            later(WAIT_FOR_REQUEST_MS, () -> {
                if (waiting.get(partition) == timer) {
                    placeLate(partition);
                }
            });
        }
    }

    private void placeLate(TopicIdPartition partition) {
        var state = metadata.image().partition(partition).orElseThrow();
        placeNow(partition, state);
        whenPlacedLate.following(partition, state.leader(), state.leaderEpoch());
    }

    /** Tells {@code listener} again that this broker follows a partition, when a replica that has waited has its directory. */
    public void onPlacedLate(PartitionListener listener) {
        whenPlacedLate = listener;
    }

    /** Chooses the directory of a replica that has none yet, even if its topic does not exist. A restart forgets the choice. */
    void request(TopicPartition name, LogDirectory directory) {
        var partition = metadata.image().partition(name.topic(), name.partition());
        if (partition.filter(placed::containsKey).isEmpty()) {
            requested.put(name, directory);
            partition.filter(waiting::containsKey).ifPresent(this::placeLate);
        }
        if (requested.size() > MOST_REQUESTS) {
            requested.remove(requested.keySet().iterator().next());
        }
    }

    /** A directory can be gone for a second before it is offline. */
    private boolean isInPlace(LogDirectory directory) {
        return directory == directories.main() || new DirectoryContents(directory.storage()).hasId();
    }

    private void place(TopicIdPartition partition, LogDirectory directory) {
        placed.put(partition, directory);
        counts.merge(directory, 1, Integer::sum);
    }

    @Override
    public void gone(TopicIdPartition partition) {
        waiting.remove(partition);
        Optional.ofNullable(placed.remove(partition)).ifPresent(directory -> counts.merge(directory, -1, Integer::sum));
        if (offline.remove(partition)) {
            whenOfflineChanged.accept(List.of());
        }
    }

    private void failed(LogDirectory directory) {
        var replicas = replicasIn(directory);
        replicas.forEach(placed::remove);
        offline.addAll(replicas);
        whenOfflineChanged.accept(replicas);
    }

    /** Calls {@code listener} whenever {@link #offline} has changed, with the replicas that were added. */
    void onOfflineChanged(Consumer<List<TopicIdPartition>> listener) {
        whenOfflineChanged = listener;
    }

    Set<TopicIdPartition> offline() {
        return Collections.unmodifiableSet(offline);
    }

    // ---- for Partitions ----

    @Override
    public PartitionLog create(TopicIdPartition partition, LogSettings settings) throws IOException {
        var directory = placed.get(partition);
        if (!isInPlace(directory)) {
            throw new IOException("the directory was deleted or moved");
        }
        return directory.create(partition, settings);
    }

    @Override
    public Optional<PartitionLog> log(TopicIdPartition partition) {
        return directories().stream().flatMap(directory -> directory.log(partition).stream()).findFirst();
    }

    @Override
    public void delete(TopicIdPartition partition) throws IOException {
        for (var directory : directories()) {
            directory.delete(partition);
        }
    }

    @Override
    public void requireRoomFor(PartitionLog log, int bytes) throws IOException {
        placed.get(log.partition()).requireRoomFor(log, bytes);
    }

    @Override
    public long savedLogStart(PartitionLog log) {
        return placed.get(log.partition()).savedLogStart(log);
    }

    @Override
    public void saveLogStart(PartitionLog log, Consumer<Boolean> then) {
        placed.get(log.partition()).saveLogStart(log, then);
    }

    @Override
    public boolean isOffline(TopicIdPartition partition) {
        return offline.contains(partition);
    }

    @Override
    public boolean mayOpen(TopicIdPartition partition) {
        return !offline.contains(partition) && !waiting.containsKey(partition);
    }

    @Override
    public String locationOf(TopicIdPartition partition) {
        return placed.containsKey(partition) ? placed.get(partition).storage().location() : "log.dirs";
    }

    @Override
    public List<LogDirectory> directories() {
        return directories.online();
    }

    @Override
    public List<String> offlineDirectories() {
        return directories.offline();
    }

    String asConfigured(String path) {
        return directories.asConfigured(path);
    }

    @Override
    public void later(long delayMs, Runnable event) {
        directories.main().later(delayMs, event);
    }

    @Override
    public long nanos() {
        return directories.main().nanos();
    }
}
