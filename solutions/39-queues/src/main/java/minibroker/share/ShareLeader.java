package minibroker.share;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import minibroker.epoch.EpochComparison;
import minibroker.epoch.HostedEpochs;
import minibroker.epoch.LeaderEpochs;
import minibroker.fetch.Purgatory;
import minibroker.metadata.LeaderListener;
import minibroker.metadata.MetadataImage;
import minibroker.produce.Partitions;
import minibroker.reconciliation.Partition;
import minibroker.runtime.Clock;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Pacer;
import minibroker.topics.Configuration;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link SharePartition}s of the partitions that this broker leads, and the fetches that wait for them. One is created at the
 * first fetch of its group, and dropped when it is idle or the leader epoch changes. Loop thread only. Kafka:
 * {@code SharePartitionManager}.
 */
public final class ShareLeader implements LeaderListener {
    private static final Logger LOG = LoggerFactory.getLogger(ShareLeader.class);
    private static final int HEAP_BYTES_PER_SHARE = 4096;           // with a few dozen ranges
    private static final int HEAP_BYTES_PER_WAIT = 128;
    private static final int FEW_PARTITIONS = 64;
    private static final int CLEANING_INTERVAL_MS = 30_000;

    private final EventLoop loop;
    private final Clock clock;
    private final Pacer pacer;
    private final Configuration configuration;
    private final Supplier<MetadataImage> image;
    private final Partitions partitions;
    private final EpochComparison epochs;
    private final ShareStore store;
    private final long heapBytes;
    private final ShareSessions sessions;
    private final Purgatory<Partition> purgatory;
    private final Map<Partition, Map<String, SharePartition>> shares = new LinkedHashMap<>();       // and by group id
    private final Set<Partition> changed = new LinkedHashSet<>();   // their fetches have not been tried again yet
    private Partition waking;                                       // null unless its fetches are being tried again
    private int shareCount;
    private boolean isCleaning;
    private boolean hasWarned;

    /** Add this object as a listener after {@code partitions}. With {@code heapBytes}, it limits each kind of its state. */
    public ShareLeader(EventLoop loop, Environment env, Configuration configuration, Supplier<MetadataImage> image,
            Partitions partitions, EpochComparison epochs, ShareStore store, long heapBytes) {
        this.loop = loop;
        this.clock = env.clock();
        this.pacer = new Pacer(clock::nanos, loop::submit);
        this.configuration = configuration;
        this.image = image;
        this.partitions = partitions;
        this.epochs = epochs;
        this.store = store;
        this.heapBytes = heapBytes;
        this.sessions = new ShareSessions(configuration.broker(image.get()).get(ShareGroupSettings.MAX_SHARE_SESSIONS), heapBytes,
                this::release);
        this.purgatory = new Purgatory<>(loop);
        partitions.onOffsetsMoved(moved -> {
            if (sessions.size() > 0) {
                wakeSoon(new Partition(moved.topicId(), moved.partition()));
            }
        });
    }

    /** Returns the pacer for fetches and acknowledgements, and for the work that follows from them. */
    public Pacer pacer() {
        return pacer;
    }

    public ShareSessions sessions() {
        return sessions;
    }

    /** Returns {@code NONE} if this broker leads the partition, and can read its log. */
    Errors leaderError(TopicIdPartition partition) {
        return partitions.find(partition).map(hosted -> hosted.leaderError(-1)).orElse(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    Optional<SharePartition> find(String groupId, Partition partition) {
        return Optional.ofNullable(shares.getOrDefault(partition, Map.of()).get(groupId)).filter(share -> !share.isClosed());
    }

    /** The partition must have no {@link #leaderError}. The result is empty if there is no room for another one. */
    Optional<SharePartition> findOrCreate(String groupId, Partition partition) {
        return find(groupId, partition).or(() -> {
            if (shareCount >= heapBytes / HEAP_BYTES_PER_SHARE) {
                if (!hasWarned) {
                    LOG.warn("share groups use {} partitions; with this heap, more must wait until some are idle", shareCount);
                }
                hasWarned = true;
                return Optional.empty();
            }
            if (!isCleaning) {
                cleanLater();
            }
            var hosted = image().partition(partition.topicId(), partition.number()).flatMap(partitions::find).orElseThrow();
            var share = new SharePartition(this, groupId, partition, hosted);
            if (shares.computeIfAbsent(partition, same -> new LinkedHashMap<>()).put(groupId, share) == null) {
                shareCount++;
            }
            return Optional.of(share);
        });
    }

    private void release(ShareSessions.Owner owner) {
        shares.values().stream().map(byGroup -> byGroup.get(owner.groupId())).filter(Objects::nonNull)
                .forEach(share -> share.releaseAllOf(owner.memberId()));
    }

    // ---- waiting ----

    /** If the waiting fetches name too many partitions together, a new one is tried only once. Its client sends the next. */
    void completeOrWait(Purgatory.Waiting fetch, Collection<Partition> keys, long maxWaitMs) {
        if (keys.size() <= FEW_PARTITIONS || purgatory.size() + keys.size() <= heapBytes / HEAP_BYTES_PER_WAIT) {
            purgatory.completeOrWait(fetch, keys, maxWaitMs);
        } else {
            fetch.expire();
        }
    }

    /** Tries the fetches of this partition again in the next turn, when the change that causes this is complete. */
    void wakeSoon(Partition partition) {
        if (changed.add(partition)) {
            loop.schedule(0, () -> pacer.run(() -> {
                changed.remove(partition);
                waking = partition;
                purgatory.wake(partition);
                waking = null;
            }));
        }
    }

    /** Returns the partition because of which a fetch is being tried again, since the purgatory does not pass it on. */
    Optional<Partition> waking() {
        return Optional.ofNullable(waking);
    }

    // ---- dropping ----

    private void cleanLater() {
        isCleaning = true;
        loop.schedule(CLEANING_INTERVAL_MS, () -> {
            List.copyOf(shares.keySet()).forEach(partition -> drop(partition, share -> share.isClosed() || share.isIdle()));
            isCleaning = false;
            if (!shares.isEmpty()) {
                cleanLater();
            }
        });
    }

    private void drop(Partition partition, Predicate<SharePartition> unwanted) {
        var byGroup = shares.getOrDefault(partition, Map.of());
        var groupIds = byGroup.keySet().stream().filter(groupId -> unwanted.test(byGroup.get(groupId))).toList();
        groupIds.forEach(groupId -> byGroup.remove(groupId).close());
        shareCount -= groupIds.size();
        if (byGroup.isEmpty()) {
            shares.remove(partition);
        }
    }

    /** The state is read again even if this broker stays the leader, because another one may have led in between. */
    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        gone(partition);
    }

    @Override
    public void gone(TopicIdPartition named) {
        var partition = new Partition(named.topicId(), named.partition());
        drop(partition, share -> true);
        if (sessions.size() > 0) {
            wakeSoon(partition);
        }
    }

    // ---- for each share-partition ----

    EventLoop loop() {
        return loop;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(clock.nanos());
    }

    long wallMs() {
        return clock.wallMs();
    }

    MetadataImage image() {
        return image.get();
    }

    LeaderEpochs epochs(TopicIdPartition partition) {
        return HostedEpochs.of(epochs, partition);
    }

    ShareStore store() {
        return store;
    }

    ShareOptions options(String groupId) {
        return ShareOptions.of(configuration, image(), groupId);
    }
}
