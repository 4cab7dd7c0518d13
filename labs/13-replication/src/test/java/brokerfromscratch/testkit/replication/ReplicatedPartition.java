package brokerfromscratch.testkit.replication;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import minibroker.compaction.CleanerSettings;
import minibroker.compaction.LogCleaner;
import minibroker.epoch.EpochComparison;
import minibroker.epoch.EpochTruncation;
import minibroker.fetch.FetchHandler;
import minibroker.log.AppendOrigin;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogReader;
import minibroker.log.LogSettings;
import minibroker.log.PartitionLog;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.Endpoint;
import minibroker.metadata.MetadataRecord.BrokerRegistrationChangeRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RegisterBrokerRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.produce.LeaderAppend;
import minibroker.produce.Partitions;
import minibroker.record.BatchBuilder;
import minibroker.replication.AcksAll;
import minibroker.replication.FollowerRange;
import minibroker.replication.ReplicaFetchers;
import minibroker.replication.ReplicationLeader;
import minibroker.replication.ReplicationSettings;
import minibroker.replication.Truncation;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.wire.Access;
import minibroker.wire.ListenerInfo;
import minibroker.wire.RequestServer;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * One partition on three simulated brokers that do nothing but replicate. The test decides who leads, and when a broker is
 * killed. Followers truncate by leader epochs, or to the high watermark, as Kafka did before version 0.11.
 */
public final class ReplicatedPartition {
    private static final int PORT = 9092;
    private static final short ACKS_ALL = -1;
    private static final int TIMEOUT_MS = 30_000;                      // of a producer that waits for its acknowledgement
    private static final CleanerSettings CLEANER = new CleanerSettings(true, 1 << 20, 4096, Double.MAX_VALUE, 100);
    private static final Uuid ID = new Uuid(13, 14);
    private static final TopicIdPartition PARTITION = new TopicIdPartition(ID, 0, "readings");

    /** A running broker. */
    private record Replica(Partitions partitions, LeaderAppend append) {}

    private final Simulation simulation;
    private final boolean byEpochs;
    private final LogSettings settings;
    private final SharedJournal journal;
    private final Map<Integer, SimNode> nodes = new TreeMap<>();
    private final Map<Integer, Replica> running = new TreeMap<>();
    private final Set<Integer> cutOff = new TreeSet<>();
    private final Map<String, Long> acknowledged = new LinkedHashMap<>();       // the offset of each record

    /** Followers remove what differs from the leader's log, as Kafka does, and the complete broker. */
    public static ReplicatedPartition comparingEpochs(Simulation simulation) {
        return new ReplicatedPartition(simulation, true, LogSettings.DEFAULT);
    }

    /** Followers compare epochs, and each broker compacts its log soon after a segment of this size is full. */
    public static ReplicatedPartition compacted(Simulation simulation, int segmentBytes) {
        return new ReplicatedPartition(simulation, true, LogSettings.from(Settings.of(LogSettings.ALL, Map.of(
                "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01", "internal.segment.bytes", "" + segmentBytes))));
    }

    /** Followers remove everything after their high watermark when they get another leader. That is the rule of layer 13. */
    public static ReplicatedPartition truncatingToHighWatermark(Simulation simulation) {
        return new ReplicatedPartition(simulation, false, LogSettings.DEFAULT);
    }

    private ReplicatedPartition(Simulation simulation, boolean byEpochs, LogSettings settings) {
        this.simulation = simulation;
        this.byEpochs = byEpochs;
        this.settings = settings;
        this.journal = new SharedJournal(simulation);
        for (int id = 1; id <= 3; id++) {
            nodes.put(id, simulation.addNode("broker" + id));
            register(id);
        }
        journal.commit(List.of(new TopicRecord("readings", ID),
                new PartitionRecord(ID, 0, List.of(1, 2, 3), List.of(1, 2, 3), 1, 0, 0)));
        nodes.keySet().forEach(this::start);
    }

    private void register(int id) {
        var epoch = journal.image().broker(id).map(known -> known.epoch() + 1).orElse(0L);
        var endpoints = Map.of("PLAINTEXT", new Endpoint("10.0.0." + id, PORT));
        journal.commit(List.of(new RegisterBrokerRecord(id, epoch, endpoints, null)));
    }

    private void start(int id) {
        nodes.get(id).boot(node -> {
            try {
                running.put(id, open(id, node));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private Replica open(int id, SimNode node) throws IOException {
        var epochs = new EpochComparison();
        var logs = LogDirectory.open(node.env(), node.loop(), LogDirectorySettings.defaults(id),
                byEpochs ? epochs : DerivedStateFactory.NONE);
        if (settings.compacted()) {
            new LogCleaner(node.env(), node.loop(), logs, CLEANER, 1 << 20).start();
        }
        var metadata = new ClusterMetadata(id, journal.forProcessOf(node));
        var leader = new ReplicationLeader(node.loop(), node.env().clock(), 5_000);
        var partitions = new Partitions(logs, topic -> settings, leader);
        leader.begin(metadata, partitions);
        var notes = new DecisionNotes(simulation.trace(), node.name(), partitions);      // before the producers are answered
        epochs.begin(partitions);
        var acksAll = new AcksAll(node.loop(), partitions, leader);
        var fetch = new FetchHandler(node.loop(), metadata::image, partitions, 1 << 20, leader,
                byEpochs ? epochs : new FollowerRange(partitions), 1 << 20);
        var fetchers = new ReplicaFetchers(node.env(), node.loop(), metadata, partitions,
                byEpochs ? new EpochTruncation(epochs) : Truncation.TO_HIGH_WATERMARK,
                Settings.of(ReplicationSettings.ALL, Map.of()), "PLAINTEXT");
        List.of(notes, partitions, leader, acksAll, fetch, fetchers).forEach(metadata::addPartitionListener);
        metadata.start();
        node.env().transport().listen(node.address(PORT), 1 << 20, new RequestServer(ListenerInfo.plaintext("PLAINTEXT"),
                new RequestTable().put(ApiKeys.FETCH, fetch), () -> Access.ALLOW_ALL));
        return new Replica(partitions, new LeaderAppend(node.env().clock(), partitions, leader, acksAll));
    }

    // ---- what happens ----

    public PartitionRecord state() {
        return journal.image().partition(PARTITION).orElseThrow();
    }

    public SimNode machine(int id) {
        return nodes.get(id);
    }

    public boolean isRunning(int id) {
        return nodes.get(id).isUp();
    }

    boolean isCutOff(int id) {
        return cutOff.contains(id);
    }

    /** Returns true if a broker is running, and has opened the partition. */
    boolean isHosting(int id) {
        return isRunning(id) && running.get(id).partitions().find(PARTITION).isPresent();
    }

    /** Returns true if {@code follower} knows the epoch of {@code leader}, and has truncated its log if it does so. */
    public boolean isFollowing(int follower, int leader) {
        var hosted = running.get(follower).partitions().find(PARTITION).orElseThrow();
        return state().leader() == leader && hosted.leaderEpoch() == state().leaderEpoch();
    }

    /** Sends a record to the leader with acks=all. */
    public void send(String value) {
        send(null, value);
    }

    /** Sends a record with a key, which may be null. */
    public void send(String key, String value) {
        var keyBytes = key == null ? null : key.getBytes(StandardCharsets.UTF_8);
        var leader = state().leader();
        nodes.get(leader).loop().submit(() -> {
            var batch = BatchBuilder.startingAt(0).append(0, keyBytes, value.getBytes(StandardCharsets.UTF_8)).build();
            running.get(leader).append().append(PARTITION, batch, AppendOrigin.COORDINATOR, ACKS_ALL, TIMEOUT_MS, outcome -> {
                if (outcome.error() == Errors.NONE) {
                    acknowledged.put(value, outcome.baseOffset());
                    simulation.trace().note("broker" + leader, value + " is acknowledged");
                }
            });
        });
    }

    /** Makes a running in-sync replica the leader, as an administrator may do. Ignored if it is not one. */
    public void elect(int leader) {
        if (isRunning(leader) && state().isr().contains(leader)) {
            journal.commit(List.of(state().withLeader(leader, state().isr())));
        }
    }

    /** Kills a broker, if it is running and another in-sync replica can lead. */
    public void killIfAnotherCanLead(int id) {
        if (isRunning(id) && state().isr().stream().anyMatch(other -> other != id && isRunning(other))) {
            kill(id);
        }
    }

    /** Cuts the network between a broker and the others. Metadata still reaches it. */
    public void cut(int id) {
        simulation.network().isolate(nodes.get(id));
        cutOff.add(id);
    }

    public void rejoin(int id) {
        simulation.network().rejoin(nodes.get(id));
        cutOff.remove(id);
    }

    /** Kills a broker. As a controller would, it fences it, and elects the next in-sync replica if it was the leader. */
    public void kill(int id) {
        nodes.get(id).kill();
        var isr = state().isr().stream().filter(replica -> replica != id).toList();
        journal.commit(List.of(
                new BrokerRegistrationChangeRecord(id, journal.image().broker(id).orElseThrow().epoch(), true),
                state().leader() == id ? state().withLeader(isr.get(0), isr) : state().withIsr(isr)));
    }

    public void restartIfDown(int id) {
        if (!isRunning(id)) {
            register(id);
            start(id);
        }
    }

    /** Ends all outages, and waits until all replicas are in sync. Returns false if that takes longer than a minute. */
    public boolean settle() {
        return settle(() -> false);
    }

    /** The same, but stops waiting when {@code isHopeless} says so. */
    boolean settle(BooleanSupplier isHopeless) {
        nodes.keySet().forEach(id -> {
            rejoin(id);
            restartIfDown(id);
        });
        simulation.runUntil(() -> isSettled() || isHopeless.getAsBoolean(), 60_000);
        return isSettled();
    }

    private boolean isSettled() {
        return state().isr().size() == 3 && ends().stream().distinct().count() == 1 && !hasUncommittedDifference();
    }

    /** After a short outage, a former leader is still in sync, and its log can be as long as the new leader's, but different. */
    private boolean hasUncommittedDifference() {
        var leader = state().leader();
        return highWatermark(leader) < log(leader).offsets().logEndOffset()
                && nodes.keySet().stream().map(this::records).distinct().count() > 1;
    }

    // ---- what must be true ----

    private List<Long> ends() {
        return running.values().stream().map(replica -> log(replica).offsets().logEndOffset()).toList();
    }

    private static PartitionLog log(Replica replica) {
        return replica.partitions().find(PARTITION).orElseThrow().log();
    }

    /** Returns the log of a broker that is running. */
    public PartitionLog log(int id) {
        return log(running.get(id));
    }

    /** Returns the offset that the producer was told for each record. */
    public Map<String, Long> acknowledged() {
        return acknowledged;
    }

    /** Returns the high watermark that one replica knows. */
    public long highWatermark(int id) {
        return log(running.get(id)).offsets().highWatermark();
    }

    /** Returns the records of one replica by their offsets. */
    public TreeMap<Long, String> records(int id) {
        var log = log(running.get(id));
        var records = new TreeMap<Long, String>();
        var reader = new LogReader(log, 0, log.offsets().logEndOffset());
        try {
            while (reader.read(1 << 20, (header, batch) -> batch.forEach(record -> records.put(record.offset(),
                    StandardCharsets.UTF_8.decode(record.value()).toString())))) {
                // reads on
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return records;
    }

    /** Returns the acknowledged records that {@code id} does not have at their offsets. */
    public List<String> lostBy(int id) {
        var records = records(id);
        var lost = new ArrayList<String>();
        acknowledged.forEach((value, offset) -> {
            if (!value.equals(records.get(offset))) {
                lost.add(value + " at offset " + offset);
            }
        });
        return lost;
    }
}
