package minibroker.share;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import minibroker.epoch.EpochComparison;
import minibroker.epoch.HostedEpochs;
import minibroker.epoch.LeaderEpochs;
import minibroker.fetch.Purgatory;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.PartitionListener;
import minibroker.produce.Partitions;
import minibroker.reconciliation.Partition;
import minibroker.runtime.Clock;
import minibroker.runtime.EventLoop;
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
public final class ShareLeader implements PartitionListener {
    private static final Logger LOG = LoggerFactory.getLogger(ShareLeader.class);
    private static final int HEAP_BYTES_PER_SHARE = 4096;           // with a few dozen ranges
    private static final int HEAP_BYTES_PER_WAIT = 128;
    private static final int FEW_PARTITIONS = 64;
    private static final int CLEANING_INTERVAL_MS = 30_000;

    private record Key(String groupId, Partition partition) {}

    private final EventLoop loop;
    private final Clock clock;
    private final Configuration configuration;
    private final Supplier<MetadataImage> image;
    private final Partitions partitions;
    private final EpochComparison epochs;
    private final ShareStore store;
    private final long heapBytes;
    private final ShareSessions sessions;
    private final Purgatory<Partition> purgatory;
    private final Map<Key, SharePartition> shares = new LinkedHashMap<>();
    private final Set<Partition> changed = new LinkedHashSet<>();   // in this turn of the event loop
    private boolean isCleaning;
    private boolean hasWarned;

    /** Add this object as a listener after {@code partitions}. With {@code heapBytes}, it limits each kind of its state. */
    public ShareLeader(EventLoop loop, Clock clock, Configuration configuration, Supplier<MetadataImage> image,
            Partitions partitions, EpochComparison epochs, ShareStore store, long heapBytes) {
        this.loop = loop;
        this.clock = clock;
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

    public ShareSessions sessions() {
        return sessions;
    }

    /** Returns {@code NONE} if this broker leads the partition, and can read its log. */
    Errors leaderError(TopicIdPartition partition) {
        return partitions.find(partition).map(hosted -> hosted.leaderError(-1)).orElse(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    Optional<SharePartition> find(String groupId, Partition partition) {
        return Optional.ofNullable(shares.get(new Key(groupId, partition))).filter(share -> !share.isClosed());
    }

    /** The partition must have no {@link #leaderError}. The result is empty if there is no room for another one. */
    Optional<SharePartition> findOrCreate(String groupId, Partition partition) {
        return find(groupId, partition).or(() -> {
            if (shares.size() >= heapBytes / HEAP_BYTES_PER_SHARE) {
                if (!hasWarned) {
                    LOG.warn("share groups use {} partitions; with this heap, more must wait until some are idle", shares.size());
                }
                hasWarned = true;
                return Optional.empty();
            }
            if (!isCleaning) {
                cleanLater();
            }
            var hosted = image().partition(partition.topicId(), partition.number()).flatMap(partitions::find).orElseThrow();
            shares.put(new Key(groupId, partition), new SharePartition(this, groupId, partition, hosted));
            return find(groupId, partition);
        });
    }

    private void release(ShareSessions.Owner owner) {
        shares.forEach((key, share) -> {
            if (key.groupId.equals(owner.groupId())) {
                share.release(lock -> lock.memberId().equals(owner.memberId()));
            }
        });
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
        if (changed.isEmpty()) {
            loop.schedule(0, () -> {
                var all = List.copyOf(changed);
                changed.clear();
                all.forEach(purgatory::wake);
            });
        }
        changed.add(partition);
    }

    // ---- dropping ----

    private void cleanLater() {
        isCleaning = true;
        loop.schedule(CLEANING_INTERVAL_MS, () -> {
            drop((key, share) -> share.isClosed() || share.isIdle());
            isCleaning = false;
            if (!shares.isEmpty()) {
                cleanLater();
            }
        });
    }

    private void drop(BiPredicate<Key, SharePartition> unwanted) {
        shares.entrySet().stream().filter(each -> unwanted.test(each.getKey(), each.getValue())).map(Map.Entry::getKey).toList()
                .forEach(key -> shares.remove(key).close());
    }

    /** The state is read again even if this broker stays the leader, because another one may have led in between. */
    @Override
    public void leading(TopicIdPartition partition, int leaderEpoch) {
        gone(partition);
    }

    @Override
    public void following(TopicIdPartition partition, int leader, int leaderEpoch) {
        gone(partition);
    }

    @Override
    public void gone(TopicIdPartition named) {
        var partition = new Partition(named.topicId(), named.partition());
        drop((key, share) -> key.partition.equals(partition));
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
