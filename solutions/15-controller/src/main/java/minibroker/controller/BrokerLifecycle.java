package minibroker.controller;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.runtime.EventLoop;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a broker says about itself in the metadata, from its start to its end.
 *
 * <pre>
 *   start ──▶ leave: fenced, no leader, not in sync ──▶ register: may lead and join the in-sync replicas ──▶ leave ──▶ end
 *                                                          ▲         │
 *                                                          └─────────┘ was fenced meanwhile, because nobody could hear it
 * </pre>
 *
 * <p><b>Invariant:</b> a process never acts on a leadership that an earlier process had. The earlier one may have lost its last
 * records in a power failure, so the new one is out of the in-sync replicas until it has copied what is missing. If it is the
 * only one that was in sync, {@link EligibleLeaders} decides whether it leads again, in a new epoch.
 *
 * <p>Loop thread only. Kafka: {@code BrokerLifecycleManager} sends this to the controller. Here each broker proposes the records
 * itself, because the journal accepts them only if nothing has changed since the decision.
 */
public final class BrokerLifecycle {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerLifecycle.class);
    private static final long CHECK_INTERVAL_MS = 500;

    private final EventLoop loop;
    private final ClusterMetadata metadata;
    private final BiPredicate<MetadataImage, String> uncleanAllowed;
    private boolean hasLeft;
    private RegisterBrokerRecord proposed;                      // the latest registration of this process; null before the first
    private boolean isReplaced;

    /** @param uncleanAllowed whether a topic may have an unclean leader election */
    public BrokerLifecycle(EventLoop loop, ClusterMetadata metadata, BiPredicate<MetadataImage, String> uncleanAllowed) {
        this.loop = loop;
        this.metadata = metadata;
        this.uncleanAllowed = uncleanAllowed;
    }

    /** Fences this broker, and lets others lead its partitions. For a process that begins, before it looks at its partitions. */
    public void leave(Consumer<Errors> then) {
        hasLeft = true;
        metadata.change(image -> new MetadataChange(registration(image).leave(), then));
    }

    /**
     * Does the same for a process that ends. The last broker of a cluster that stops changes nothing, because nobody could lead
     * instead, and there is no majority any more that could commit a change.
     */
    public void stop(Consumer<Errors> then) {
        hasLeft = true;
        metadata.change(image -> new MetadataChange(isLast(image) ? List.of() : registration(image).leave(), then));
    }

    private boolean isLast(MetadataImage image) {
        return image.brokers().values().stream().allMatch(broker -> broker.fenced() || broker.id() == metadata.nodeId());
    }

    /** Registers this broker in a new broker epoch. From now on it may lead partitions. */
    public void register(Map<String, Endpoint> endpoints, String rack, Consumer<Errors> then) {
        hasLeft = false;
        metadata.change(image -> {
            var records = isReplaced ? List.<MetadataRecord>of() : registration(image).join(endpoints, rack);
            records.stream().filter(RegisterBrokerRecord.class::isInstance).forEach(own -> proposed = (RegisterBrokerRecord) own);
            return new MetadataChange(records, then);
        });
    }

    /** Returns the broker epoch of the last registration, even if its commit has not arrived yet; -1 if there is none. */
    public long brokerEpoch() {
        return proposed != null ? proposed.brokerEpoch()
                : metadata.image().broker(metadata.nodeId()).map(MetadataImage.Broker::epoch).orElse(-1L);
    }

    /**
     * Ends the event loop as soon as another process registers with this broker's id. Otherwise both would lead the same
     * partitions, and acknowledge different records. Call this after {@link #register}.
     */
    public void endIfReplaced() {
        metadata.addImageListener(() -> metadata.image().broker(metadata.nodeId()).ifPresent(now -> {
            if (!isReplaced && (now.epoch() > proposed.brokerEpoch() || !now.endpoints().equals(proposed.endpoints()))) {
                isReplaced = true;
                loop.submit(() -> {
                    throw IdConflictException.inUse(now.id(), "another process has registered with it at " + now.endpoints());
                });
            }
        }));
    }

    /** Registers this broker again whenever the controller has fenced it. Call this after {@link #register}. */
    public void stayRegistered(Map<String, Endpoint> endpoints, String rack) {
        loop.schedule(CHECK_INTERVAL_MS, () -> {
            if (hasLeft || metadata.image().isAvailable(metadata.nodeId())) {
                stayRegistered(endpoints, rack);
                return;
            }
            LOG.warn("the controller has not heard from this broker for some time, and has fenced it; registering again");
            register(endpoints, rack, error -> stayRegistered(endpoints, rack));
        });
    }

    /**
     * Takes the replicas that this broker's disk rejects new records for out of the in-sync replicas, so that others lead and
     * nobody waits for them. If no other replica is in sync, this broker remains the leader, because its records can be read.
     *
     * @param offline is asked again and again
     */
    public void resignFrom(Supplier<Collection<TopicIdPartition>> offline) {
        loop.schedule(CHECK_INTERVAL_MS, () -> {
            if (offline.get().isEmpty() || hasLeft) {
                resignFrom(offline);
            } else {
                metadata.change(image -> new MetadataChange(resignations(image, offline.get()), error -> resignFrom(offline)));
            }
        });
    }

    private List<MetadataRecord> resignations(MetadataImage image, Collection<TopicIdPartition> offline) {
        var records = new ArrayList<MetadataRecord>();
        var withoutThis = new PartitionElection(replica -> replica != metadata.nodeId() && image.isAvailable(replica));
        for (var partition : offline) {
            var now = image.partition(partition).orElseThrow();
            var next = now.isr().contains(metadata.nodeId()) ? withoutThis.clean(now) : now;
            if (!next.equals(now) && next.leader() != LeaderElection.NOBODY) {
                records.add(next);
            }
        }
        return records;
    }

    /** Proposes what {@code due} returns, with the elections that follow from it: now, and then twice a second. */
    public void keepProposing(Function<MetadataImage, List<MetadataRecord>> due) {
        metadata.change(image -> {
            var records = due.apply(image);
            var all = records.isEmpty() ? records : LeaderElection.after(records, image, registration(image).uncleanAllowed());
            return new MetadataChange(all, error -> loop.schedule(CHECK_INTERVAL_MS, () -> keepProposing(due)));
        });
    }

    private BrokerRegistration registration(MetadataImage image) {
        return new BrokerRegistration(metadata.nodeId(), image, topic -> uncleanAllowed.test(image, topic));
    }
}
