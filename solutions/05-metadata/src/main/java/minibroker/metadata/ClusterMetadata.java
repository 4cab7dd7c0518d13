package minibroker.metadata;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import minibroker.metadata.MetadataImage.Topic;
import minibroker.metadata.MetadataRecord.ConfigRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import minibroker.metadata.MetadataRecord.ResourceKind;
import minibroker.runtime.StateChange;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * This broker's view of the cluster. Holds the current {@link MetadataImage}, applies the records that the journal commits,
 * and tells the listeners what has changed for this broker.
 *
 * <pre>
 *   handler ── change(decide) ──▶ queue ──▶ decide(image) ──▶ journal.propose
 *                                                                   ⋮
 *   handler ◀── whenCommitted ── listeners ◀── image' ◀── image.with(record) ◀── committed
 * </pre>
 *
 * <p><b>Invariant:</b> a change is decided on an image that holds all earlier changes. So two requests that create the same
 * topic cannot both succeed, although each commit has to wait for a disk. The price is that only one change can be in progress.
 * Kafka's {@code QuorumController} does not wait, because it also keeps the uncommitted state ({@code SnapshotRegistry}).
 *
 * <p>Loop thread only, but an image may be passed to any thread. Kafka: {@code MetadataLoader} and
 * {@code BrokerMetadataPublisher}.
 */
public final class ClusterMetadata {
    private record Undecided(Consumer<Runnable> guard, Function<MetadataImage, MetadataChange> decide) {}

    private final int nodeId;
    private final MetadataJournal journal;
    private final List<PartitionListener> partitionListeners = new ArrayList<>();
    private final List<ConfigListener> configListeners = new ArrayList<>();
    private final List<Runnable> imageListeners = new ArrayList<>();
    private final List<BiConsumer<PartitionRecord, PartitionRecord>> stepListeners = new ArrayList<>();
    private final List<Consumer<MetadataImage.Broker>> registrationListeners = new ArrayList<>();
    private final ArrayDeque<Undecided> undecided = new ArrayDeque<>();
    private MetadataImage image = MetadataImage.EMPTY;
    private BiFunction<MetadataImage, List<MetadataRecord>, List<MetadataRecord>> amendment = (before, records) -> records;
    private boolean started;
    private boolean proposing;

    public ClusterMetadata(int nodeId, MetadataJournal journal) {
        this.nodeId = nodeId;
        this.journal = journal;
    }

    public int nodeId() {
        return nodeId;
    }

    public MetadataImage image() {
        return image;
    }

    /** Applies all records committed so far, and then tells the listeners about the partitions that exist now. */
    public void start() {
        catchUp(this::publish);
    }

    /**
     * Applies all records committed so far, and each later one. The listeners are not told before {@link #publish}, so a process
     * that begins can first give up the leadership that an earlier process had.
     */
    public void catchUp(Runnable then) {
        journal.onReplaced(snapshot -> StateChange.run("loading a snapshot of the metadata", () -> replace(snapshot)));
        journal.onCommitted((record, offset) -> StateChange.run("replaying a record of the metadata", () -> apply(record)));
        journal.whenCaughtUp(then);
    }

    /**
     * Tells the listeners about the partitions that exist now, and about each later change. They are not told about earlier
     * states, because the log of a deleted topic would be created only to be deleted again.
     */
    public void publish() {
        started = true;
        partitionListeners.forEach(this::publishAllTo);
    }

    /** Adds a listener after the existing ones. If the broker has started, it is told about all partitions immediately. */
    public void addPartitionListener(PartitionListener listener) {
        partitionListeners.add(listener);
        if (started) {
            publishAllTo(listener);
        }
    }

    public void addConfigListener(ConfigListener listener) {
        configListeners.add(listener);
    }

    /** Calls {@code listener} for each new image, before the other listeners are told. */
    public void addImageListener(Runnable listener) {
        imageListeners.add(listener);
    }

    /**
     * Calls {@code listener} with the old and the new state whenever any partition of the cluster changes, from {@link #publish}
     * on. It is not told about changes that a snapshot has skipped.
     */
    public void addStepListener(BiConsumer<PartitionRecord, PartitionRecord> listener) {
        stepListeners.add(listener);
    }

    /**
     * Calls {@code listener} with the old registration of a broker that is fenced, unfenced or registered again. Its address
     * may be gone, and then nobody closes the connections to it.
     */
    public void addRegistrationListener(Consumer<MetadataImage.Broker> listener) {
        registrationListeners.add(listener);
    }

    // ---- changes ----

    /**
     * Calls {@code decide} and proposes its records as soon as all earlier changes are committed or rejected; immediately if
     * there are none. {@code decide} is called again with the new image if records of other brokers were committed first.
     */
    public void change(Function<MetadataImage, MetadataChange> decide) {
        change(Runnable::run, decide);
    }

    /**
     * The same for a request, whose failure must not hold up the other changes.
     *
     * @param guard runs the decision with its proposal, and later {@code whenCommitted}
     */
    public void change(Consumer<Runnable> guard, Function<MetadataImage, MetadataChange> decide) {
        undecided.add(new Undecided(guard, decide));
        proposeNext();
    }

    /** Lets a later layer add records to each change of this broker. They are committed together with it. */
    public void amendWith(BiFunction<MetadataImage, List<MetadataRecord>, List<MetadataRecord>> addRecords) {
        amendment = addRecords;
    }

    private void proposeNext() {
        while (!proposing && !undecided.isEmpty()) {
            var next = undecided.remove();
            next.guard().accept(() -> propose(next));
        }
    }

    private void propose(Undecided next) {
        var change = next.decide().apply(image);
        if (change.records().isEmpty()) {
            change.whenCommitted().accept(Errors.NONE);
            return;
        }
        proposing = true;
        try {
            journal.propose(journal.epoch(), amendment.apply(image, change.records()), error -> answered(next, change, error));
        } catch (RuntimeException | OutOfMemoryError e) {       // the records cannot be encoded, so nothing was proposed
            proposing = false;
            throw e;
        }
    }

    private void answered(Undecided decided, MetadataChange change, Errors error) {
        proposing = false;
        if (error == Errors.INVALID_UPDATE_VERSION) {
            undecided.addFirst(decided);
        } else {
            decided.guard().accept(() -> change.whenCommitted().accept(error));
        }
        proposeNext();
    }

    // ---- committed records ----

    private void apply(MetadataRecord record) {
        var before = image;
        image = before.with(record);
        imageChanged(before);
        if (started) {
            publish(record, before);
            if (record instanceof PartitionRecord now) {
                before.topic(now.topicId()).flatMap(topic -> topic.partition(now.partition()))
                        .ifPresent(old -> stepListeners.forEach(listener -> listener.accept(old, now)));
            }
        }
    }

    /** Takes over an image for which there are no single records, and tells the listeners about each difference. */
    private void replace(MetadataImage snapshot) {
        var before = image;
        image = snapshot;
        imageChanged(before);
        if (started) {
            before.topicsById().values().stream().filter(topic -> !image.topicsById().containsKey(topic.id()))
                    .forEach(topic -> publish(new RemoveTopicRecord(topic.id()), before));
            image.topics().values().forEach(topic ->
                    topic.partitions().values().forEach(partition -> publish(partition, before)));
            changedConfigs(before).forEach(config -> publish(config, before));
        }
    }

    private void imageChanged(MetadataImage before) {
        imageListeners.forEach(Runnable::run);
        if (started && before.brokers() != image.brokers()) {
            before.brokers().values().stream().filter(old -> !old.equals(image.brokers().get(old.id())))
                    .forEach(old -> registrationListeners.forEach(listener -> listener.accept(old)));
        }
    }

    /** Returns one record for each resource whose settings differ. Listeners do not look at the value. */
    private List<ConfigRecord> changedConfigs(MetadataImage before) {
        var resources = new TreeSet<>(before.configs().keySet());
        resources.addAll(image.configs().keySet());
        return resources.stream()
                .filter(each -> !before.configOf(each.kind(), each.name()).equals(image.configOf(each.kind(), each.name())))
                .map(each -> new ConfigRecord(each.kind(), each.name(), "", null))
                .toList();
    }

    private void publish(MetadataRecord record, MetadataImage before) {
        if (record instanceof PartitionRecord partition) {
            var topic = image.topic(partition.topicId()).orElseThrow();
            var old = before.topic(topic.id()).flatMap(known -> known.partition(partition.partition())).orElse(null);
            partitionListeners.forEach(listener -> partitionChanged(listener, topic, old, partition));
        } else if (record instanceof RemoveTopicRecord removed) {
            var topic = before.topic(removed.topicId()).orElseThrow();
            partitionListeners.forEach(listener -> {
                topic.partitions().values().forEach(old -> partitionChanged(listener, topic, old, null));
                listener.topicDeleted(topic);
            });
        } else if (record instanceof ConfigRecord config) {
            configListeners.forEach(listener -> configChanged(listener, config));
        }
    }

    private void publishAllTo(PartitionListener listener) {
        image.topics().values().forEach(topic -> topic.partitions().values().forEach(
                partition -> partitionChanged(listener, topic, null, partition)));
    }

    /** Tells the listener about a change of a partition, if it concerns this broker. */
    private void partitionChanged(PartitionListener listener, Topic topic, PartitionRecord old, PartitionRecord now) {
        var number = old == null ? now.partition() : old.partition();
        var partition = new TopicIdPartition(topic.id(), number, topic.name());
        if (!isReplica(now)) {
            if (isReplica(old)) {
                listener.gone(partition);
            }
        } else if (!isReplica(old) || old.leader() != now.leader() || old.leaderEpoch() != now.leaderEpoch()) {
            if (now.leader() == nodeId) {
                listener.leading(partition, now.leaderEpoch());
            } else {
                listener.following(partition, now.leader(), now.leaderEpoch());
            }
        } else if (now.leader() == nodeId && !old.isr().equals(now.isr())) {
            listener.inSyncReplicasChanged(partition, now.isr());
        }
    }

    private boolean isReplica(PartitionRecord partitionOrNull) {
        return partitionOrNull != null && partitionOrNull.replicas().contains(nodeId);
    }

    private void configChanged(ConfigListener listener, ConfigRecord config) {
        if (config.kind() == ResourceKind.TOPIC) {
            listener.topicConfigChanged(config.resourceName());
        } else if (config.kind() == ResourceKind.BROKER && (config.resourceName().equals(MetadataImage.ALL_BROKERS)
                || config.resourceName().equals(Integer.toString(nodeId)))) {
            listener.brokerConfigChanged();
        }
    }
}
