package minibroker;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minibroker.controller.BrokerLifecycle;
import minibroker.controller.Controller;
import minibroker.controller.ControllerSettings;
import minibroker.controller.EligibleLeaders;
import minibroker.controller.IdConflictException;
import minibroker.controller.IdOwnership;
import minibroker.controller.LogComparison;
import minibroker.epoch.EpochComparison;
import minibroker.epoch.LogHistory;
import minibroker.log.LogDirectory;
import minibroker.log.Logs;
import minibroker.log.TopicSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.DeletedTopics;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.ClusterIdRecord;
import minibroker.produce.Partitions;
import minibroker.runtime.Environment;
import minibroker.runtime.HeapReserve;
import minibroker.topics.PartitionLimit;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changes of metadata with which a broker joins its cluster and leaves it. They are the same for each kind of journal, and
 * the broker's {@link Coordination} chooses the ones that it needs.
 *
 * <p>A change fails if the disk is full or if there is no majority. A broker cannot start without it, so it is repeated until it
 * is committed. Loop thread only.
 */
final class Membership {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final long SHORT_PAUSE_MS = 100;
    private static final long LONG_PAUSE_MS = 5_000;

    private final BrokerContext context;
    private final Listeners listeners;
    private final MetadataJournal journal;
    private final ClusterMetadata metadata;
    private final BrokerLifecycle lifecycle;
    private final EligibleLeaders eligible;
    private boolean lacksNewEpochs;

    Membership(BrokerContext context, Listeners listeners, MetadataJournal journal) {
        this.context = context;
        this.listeners = listeners;
        this.journal = journal;
        this.metadata = new ClusterMetadata(context.config().nodeId(), journal);
        this.lifecycle = new BrokerLifecycle(context.loop(), metadata, this::mayLoseRecords);
        this.eligible = new EligibleLeaders(metadata.nodeId(),
                (image, topic) -> context.config().configuration().topic(image, topic).get(TopicSettings.MIN_INSYNC_REPLICAS));
        metadata.amendWith(eligible::withCandidates);
    }

    MetadataJournal journal() {
        return journal;
    }

    ClusterMetadata metadata() {
        return metadata;
    }

    /** Returns whether a topic prefers a leader that lacks records to none. */
    boolean mayLoseRecords(MetadataImage image, String topic) {
        return context.config().configuration().topic(image, topic).get(TopicSettings.UNCLEAN_LEADER_ELECTION_ENABLE);
    }

    /** Gives the id to this data directory, unless it belongs to another one, or a running process has it. */
    void claimId(Runnable then) {
        new Steps(context.loop())
                .await(this::requireNoOtherProcess)
                .await(this::awaitFencings)
                .await(next -> untilCommitted(this::claim, SHORT_PAUSE_MS, next))
                .run(this::requireOwnDirectory)                 // the claim is empty if it is refused
                .run(then::run)
                .begin();
    }

    /** A copy of a data directory has the same directory id, so only an answer at the registered address shows the original. */
    private void requireNoOtherProcess(Runnable then) {
        var listener = context.config().interBrokerListener();
        var registered = metadata.image().broker(metadata.nodeId()).flatMap(broker -> broker.endpoint(listener)).orElse(null);
        var clusterId = metadata.image().part(ClusterIdRecord.class).map(ClusterIdRecord::clusterId).orElse("");
        if (!metadata.image().isAvailable(metadata.nodeId()) || registered == null
                || registered.equals(listeners.advertised().get(listener))) {
            then.run();
            return;
        }
        var address = InetSocketAddress.createUnresolved(registered.host(), registered.port());
        probe(context.towardsBrokers()).ask(address, clusterId, answers -> {
            if (answers) {
                throw IdConflictException.inUse(metadata.nodeId(), "a running broker has it at " + registered);
            }
            then.run();
        });
    }

    /** A broker that has failed counts as running until it is fenced, which may need this node for a majority. */
    private void awaitFencings(Runnable then) {
        if (ownership().needsAllOthers(metadata.image())) {
            LOG.info("this broker has a new data directory and a new address; checking that all other brokers are running");
            context.loop().schedule(2L * context.settings().get(ControllerSettings.BROKER_SESSION_TIMEOUT_MS), then);
        } else {
            then.run();
        }
    }

    BrokerProbe probe(Environment env) {
        return new BrokerProbe(context.loop(), env.transport(), metadata.nodeId());
    }

    private void claim(Consumer<Errors> then) {
        metadata.change(image -> new MetadataChange(
                Stream.concat(ownership().claim(image).stream(), partitionLimit(image).stream()).toList(), then));
    }

    /** Brokers in one JVM have the same limit, and a simulation must not depend on the machine that it runs on. */
    private List<MetadataRecord> partitionLimit(MetadataImage image) {
        if (ownership().refusal(image).isPresent()) {
            return List.of();
        }
        return HeapReserve.isOn() ? Heap.partitionLimit(context.env().storage()).note(image, metadata.nodeId())
                : PartitionLimit.noNote(image, metadata.nodeId());
    }

    /** @throws IdConflictException if the id belongs to another data directory */
    void requireOwnDirectory() {
        ownership().refusal(metadata.image()).ifPresent(why -> {
            throw new IdConflictException(metadata.nodeId(), why);
        });
    }

    private IdOwnership ownership() {
        var directories = context.directories();
        var directoryId = context.logs().directoryId().toString();
        return new IdOwnership(metadata.nodeId(), directoryId, listeners.advertised(), context.config().interBrokerListener(),
                directoryId.equals(context.config().replacementDirectoryId()) || directories.areMissingLost(),
                partition -> directories.online().stream().anyMatch(each -> each.storage().exists(partition.toString())));
    }

    /** Fences the registration of an earlier process of this broker, and tells the cluster if that process has crashed. */
    void forgetLeadership(Runnable then) {
        untilCommitted(lifecycle::leave, SHORT_PAUSE_MS, () -> untilCommitted(this::reportCrash, SHORT_PAUSE_MS, then));
    }

    private void reportCrash(Consumer<Errors> then) {
        metadata.change(image -> new MetadataChange(wasStoppedCleanly() ? List.of() : eligible.afterCrash(image), then));
    }

    /**
     * Does the same for a single broker, which is never fenced: after a crash, its partitions begin new leader epochs. If the
     * disk is too full for those, the start goes on, so that consumers can read.
     */
    void renewEpochsAfterCrash(Runnable then) {
        metadata.change(image -> new MetadataChange(
                wasStoppedCleanly() ? List.of() : LostLogs.newEpochs(metadata.nodeId(), image), error -> {
                    lacksNewEpochs = error != Errors.NONE;
                    if (lacksNewEpochs) {
                        context.loop().schedule(LONG_PAUSE_MS, () -> renewEpochsAfterCrash(() -> {}));
                    }
                    then.run();
                }));
    }

    /** Returns true while the logs must take no records, because those could get the offsets and epochs of lost ones. */
    boolean lacksNewEpochs() {
        return lacksNewEpochs;
    }

    private boolean wasStoppedCleanly() {
        return context.directories().online().stream().allMatch(LogDirectory::wasStoppedCleanly);
    }

    /** Tells the cluster which logs are missing or were restored from a backup. */
    void reportMissingLogs(Logs logs, Runnable then) {
        report(LostLogs.missing(metadata.nodeId(), metadata.image(), context.directories(), logs), then);
    }

    /** Tells the cluster which logs are shorter than they were. */
    void reportShortenedLogs(Runnable then) {
        report(LostLogs.shortened(metadata.nodeId(), context.directories()), () -> {
            context.directories().online().forEach(directory -> directory.shortened().clear());
            then.run();
        });
    }

    private void report(LostLogs lost, Runnable then) {
        lost.warn(metadata.image());
        untilCommitted(done -> metadata.change(image -> new MetadataChange(lost.records(image), done)), SHORT_PAUSE_MS, then);
    }

    /** Tells the cluster where a log ends whenever an election depends on that, and which deletions this broker has seen. */
    void keepReporting(Partitions partitions, EpochComparison epochs) {
        var comparison = new LogComparison(metadata.nodeId(),
                partition -> partitions.find(partition).map(Partitions.Hosted::log).map(log -> LogHistory.of(log, epochs)));
        lifecycle.keepProposing(image -> Stream.of(eligible.due(image),
                comparison.due(image, TimeUnit.NANOSECONDS.toMillis(context.env().clock().nanos())),
                partitions.isDeleting() ? List.<MetadataRecord>of() : DeletedTopics.confirmations(image, metadata.nodeId()))
                .flatMap(List::stream).toList());
    }

    /** Notes the broker epoch in the data directories, so that a later start can recognise a copy from an earlier run. */
    void noteEpoch() {
        context.directories().online().forEach(directory -> directory.usedIn(lifecycle.brokerEpoch()));
    }

    /** Gives the cluster an id, unless another broker has done that. */
    void agreeOnClusterId(Runnable then) {
        untilCommitted(done -> metadata.change(image -> new MetadataChange(missingClusterId(image), done)), LONG_PAUSE_MS, then);
    }

    private List<MetadataRecord> missingClusterId(MetadataImage image) {
        return image.part(ClusterIdRecord.class).isPresent()
                ? List.of() : List.of(new ClusterIdRecord(context.logs().proposedClusterId()));
    }

    /** Adds the users of {@code kafka-storage format --add-scram}, unless another broker has done that. */
    void addFirstUsers(Runnable then) {
        untilCommitted(done -> metadata.change(image -> new MetadataChange(context.security().firstUsers(image), done)),
                LONG_PAUSE_MS, then);
    }

    /** Registers this broker's addresses. A client receives the addresses of the listener that it uses. */
    void register(Runnable then) {
        lifecycle.register(listeners.advertised(), context.config().rack(), error -> {
            if (error == Errors.NONE) {
                then.run();
            } else {
                LOG.error("cannot register this broker, trying again: {}", error);
                var pauseMs = error == Errors.KAFKA_STORAGE_ERROR ? LONG_PAUSE_MS : SHORT_PAUSE_MS;
                context.loop().schedule(pauseMs, () -> register(then));
            }
        });
    }

    /** Keeps this broker registered, and does the work of the controller whenever {@code quorum} has elected it. */
    void watchCluster(Controller.Quorum quorum, Partitions partitions) {
        lifecycle.endIfReplaced();
        lifecycle.stayRegistered(listeners.advertised(), context.config().rack());
        lifecycle.resignFrom(partitions::offline);
        new Controller(context.loop(), metadata, quorum, context.settings(), this::mayLoseRecords).start();
        new ReplicaMoves(context, metadata).watch(quorum);
    }

    /** Fences this broker. This is tried only once, because the controller does the same when the broker is silent. */
    void leave(Runnable then) {
        lifecycle.stop(error -> then.run());
    }

    private void untilCommitted(Consumer<Consumer<Errors>> change, long pauseMs, Runnable then) {
        change.accept(error -> {
            if (error == Errors.NONE) {
                then.run();
            } else {
                context.loop().schedule(pauseMs, () -> untilCommitted(change, pauseMs, then));
            }
        });
    }
}
