package minibroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import minibroker.compaction.CleanerSettings;
import minibroker.compaction.LogCleaner;
import minibroker.controller.BrokerLifecycle;
import minibroker.controller.Controller;
import minibroker.controller.ControllerSettings;
import minibroker.epoch.EpochTruncation;
import minibroker.idempotence.ProducerIdsRecord;
import minibroker.log.DerivedStateFactory;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.log.TopicSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.ConfigListener;
import minibroker.metadata.Endpoint;
import minibroker.metadata.LocalJournal;
import minibroker.metadata.MetadataChange;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord.ClusterIdRecord;
import minibroker.metadata.MetadataRecordCodec;
import minibroker.produce.Partitions;
import minibroker.quorum.QuorumJournal;
import minibroker.replication.ReplicaFetchers;
import minibroker.replication.ReplicationLeader;
import minibroker.replication.ReplicationSettings;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Transport;
import minibroker.wire.Access;
import minibroker.wire.ApiVersionsHandler;
import minibroker.wire.ApiVersionsHandler.FinalizedFeatures;
import minibroker.wire.ListenerInfo;
import minibroker.wire.RequestServer;
import minibroker.wire.RequestTable;
import minibroker.zookeeper.DirectoryOwner;
import minibroker.zookeeper.ZooKeeperCoordination;
import org.apache.kafka.common.feature.Features;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates all layers and connects them. This class depends on every layer, and no layer depends on it, so a later lab only
 * adds lines here.
 *
 * <p>The broker runs on the event loop and in the environment that it is given. So the same code runs as a process, inside a
 * test's JVM, and in virtual time. Only the event-loop thread may call it, unless a method says otherwise.
 */
public final class Broker {
    private static final Logger log = LoggerFactory.getLogger(Broker.class);
    private static final long REGISTER_AGAIN_MS = 5_000;
    private static final long LEAVE_AGAIN_MS = 100;
    private static final long LONGEST_LEAVE_MS = 5_000;

    private final Environment env;
    private final EventLoop loop;
    private final BrokerConfig config;
    private final LogDirectory logs;
    private final ZooKeeperCoordination zooKeeper;                 // null unless coordination=zookeeper
    private final MetadataJournal journal;
    private final ClusterMetadata metadata;
    private final BrokerLifecycle lifecycle;
    private final LogStates states;
    private final ReplicationLeader replication;
    private final Partitions partitions;
    private final LogCleaner cleaner;
    private final List<Transport.Listening> listening = new ArrayList<>();
    private ParsedSettings parsed;

    private record ParsedSettings(MetadataImage image, String topic, LogSettings settings) {}

    /**
     * Starts a broker. It locks the data directory, reads the metadata, recovers the logs, opens the listeners, and registers
     * their addresses. After that it can answer clients. With a quorum, the metadata comes from the other brokers. Until a
     * majority runs, this one waits.
     *
     * @param whenReady called once, in a later turn, when the broker can answer clients
     * @throws IOException if another broker uses the directory, or an address is in use; the message names it
     */
    public static Broker start(Environment env, EventLoop loop, BrokerConfig config, Consumer<Broker> whenReady)
            throws IOException {
        config.warning().ifPresent(log::warn);
        var states = LogStates.of(env.clock(), config.settings());
        var logs = openLogs(env, loop, config, states.forEachLog());
        try {
            var broker = new Broker(env, loop, config, logs, states);
            broker.cleaner.start();
            broker.metadata.start(openPartitions -> broker.forgetLeadership(() -> {
                openPartitions.run();
                broker.partitions.whenOpen(() -> broker.joinCluster(whenReady));
            }));
            broker.joinQuorum();
            return broker;
        } catch (UncheckedIOException e) {
            logs.abandon();
            throw e.getCause();
        } catch (IOException | RuntimeException e) {
            logs.abandon();                                      // releases the directory for the next attempt
            throw e;
        }
    }

    /** Opens the listener for the other nodes of the quorum, if there are any, and begins to take part. */
    private void joinQuorum() throws IOException {
        if (journal instanceof QuorumJournal quorum) {
            var table = new RequestTable();
            table.put(ApiKeys.API_VERSIONS,
                    new ApiVersionsHandler(table, Features.emptySupportedFeatures(), () -> FinalizedFeatures.NONE));
            listen(config.controllerListener(), quorum.addTo(table));    // until the process ends: the others may need its vote
            quorum.start();
            log.info("node {} starts when a majority of {} runs", config.nodeId(), config.quorum().get().voters().keySet());
        }
    }

    /** Gives up what an earlier process of this broker has led. A single broker is always the leader. */
    private void forgetLeadership(Runnable then) {
        if (journal instanceof LocalJournal) {
            then.run();
            return;
        }
        lifecycle.leave(error -> {
            if (error == Errors.NONE) {
                then.run();
            } else {
                loop.schedule(LEAVE_AGAIN_MS, () -> forgetLeadership(then));
            }
        });
    }

    /** Finds out the id of the cluster. The first broker of a new cluster gives it one. */
    private void joinCluster(Consumer<Broker> whenReady) {
        metadata.change(image -> new MetadataChange(
                image.part(ClusterIdRecord.class).isPresent() || !logs.clusterId().isEmpty() && journal instanceof LocalJournal
                        ? List.of() : List.of(new ClusterIdRecord(logs.proposedClusterId())),
                error -> {
                    if (error == Errors.NONE) {
                        serve(whenReady);
                    } else {
                        loop.schedule(REGISTER_AGAIN_MS, () -> joinCluster(whenReady));
                    }
                }));
    }

    /** Begins to serve clients. By now the metadata is complete, so every log that it does not know is a stray. */
    private void serve(Consumer<Broker> whenReady) {
        try {
            var clusterId = metadata.image().part(ClusterIdRecord.class);
            logs.joinCluster(clusterId.map(ClusterIdRecord::clusterId).orElse(logs.clusterId()));
            logs.moveStraysAside(partitions.names());
            logs.startPeriodicTasks();
            var requests = new ClientRequests(env, loop, config, logs, metadata, partitions, replication, states).table();
            if (journal instanceof QuorumJournal quorum) {
                requests.put(ApiKeys.DESCRIBE_QUORUM, quorum.describeQuorum());
            }
            for (var listener : config.listeners()) {
                listening.add(listen(listener, requests));
            }
            register(whenReady);
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    /** Opens the data directory. Each log will know its producers, leader epochs and transactions. */
    private static LogDirectory openLogs(Environment env, EventLoop loop, BrokerConfig config, DerivedStateFactory states)
            throws IOException {
        var clusterId = config.mostBrokers() > 1 ? "" : null;                   // the others may have one already
        var settings = LogDirectorySettings.from(config.settings(), config.nodeId(), clusterId);
        DirectoryOwner.require(env.storage(), config.zooKeeper().isPresent());
        OldMetadata.convert(env, settings, metadataRecords());
        return LogDirectory.open(env, loop, settings, states);
    }

    /** Returns the codec for all kinds of metadata records. Later layers register theirs here. */
    static MetadataRecordCodec metadataRecords() {
        return new MetadataRecordCodec().with(15, ProducerIdsRecord.class);
    }

    private Broker(Environment env, EventLoop loop, BrokerConfig config, LogDirectory logs, LogStates states)
            throws IOException {
        this.env = env;
        this.loop = loop;
        this.config = config;
        this.logs = logs;
        this.states = states;

        // metadata: a single broker decides alone
        var records = metadataRecords();
        this.zooKeeper = config.zooKeeper()
                .map(servers -> new ZooKeeperCoordination(env, loop, servers, config.nodeId(), logs, records)).orElse(null);
        this.journal = zooKeeper != null ? zooKeeper.journal()
                : config.quorum().isPresent() ? QuorumJournal.open(logs, records, config.quorum().get(), env, loop)
                : LocalJournal.open(logs, records, env, loop);
        this.metadata = new ClusterMetadata(config.nodeId(), journal);
        this.lifecycle = new BrokerLifecycle(loop, metadata, this::mayLoseRecords);

        // partitions: this broker leads some of them, and copies others from their leaders
        this.replication = new ReplicationLeader(loop, env.clock(),
                config.settings().get(ReplicationSettings.REPLICA_LAG_TIME_MAX_MS));
        this.partitions = new Partitions(logs, this::logSettings, replication);
        replication.begin(metadata, partitions);
        states.begin(partitions);
        metadata.addPartitionListener(partitions);
        metadata.addPartitionListener(replication);
        states.listeners().forEach(metadata::addPartitionListener);
        metadata.addPartitionListener(new ReplicaFetchers(env, loop, metadata, partitions, new EpochTruncation(states.epochs()),
                config.settings(), config.interBrokerListener()));
        metadata.addConfigListener(new LogsFollowConfig());

        this.cleaner = new LogCleaner(env, loop, logs, CleanerSettings.from(config.settings()), Runtime.getRuntime().maxMemory());
    }

    /**
     * Heap memory for each kind of data that clients could otherwise create without limit: producer ids, waiting requests, and
     * responses that they do not read.
     */
    static long heapShareBytes() {
        return Runtime.getRuntime().maxMemory() / 8;
    }

    /** Remembers its last result, because a start asks once for each partition of a topic. */
    private LogSettings logSettings(String topic) {
        var image = metadata.image();
        if (parsed == null || parsed.image() != image || !parsed.topic().equals(topic)) {
            parsed = new ParsedSettings(image, topic, LogSettings.from(config.configuration().topic(image, topic)));
        }
        return parsed.settings();
    }

    /** Returns whether a topic prefers a leader that lacks records to none. */
    private boolean mayLoseRecords(MetadataImage image, String topic) {
        return config.configuration().topic(image, topic).get(TopicSettings.UNCLEAN_LEADER_ELECTION_ENABLE);
    }

    private Transport.Listening listen(ListenerAddress listener, RequestTable table) throws IOException {
        var server = new RequestServer(ListenerInfo.plaintext(listener.name()), table, () -> Access.ALLOW_ALL);
        var address = new InetSocketAddress(listener.host(), listener.port());
        return env.transport().listen(address, config.socketRequestMaxBytes(), server);
    }

    /**
     * Registers this broker's addresses in the metadata. A client receives the addresses of the listener that it uses. If
     * the disk is full, or the quorum has no majority, this is repeated.
     */
    private void register(Consumer<Broker> whenReady) {
        var ports = new LinkedHashMap<String, Integer>();
        for (int i = 0; i < listening.size(); i++) {
            ports.put(config.listeners().get(i).name(), listening.get(i).address().getPort());
        }
        var endpoints = config.advertised(ports);
        lifecycle.register(endpoints, config.rack(), error -> {
            if (error != Errors.NONE) {
                log.error("cannot register this broker, trying again: {}", error);
                var pauseMs = error == Errors.KAFKA_STORAGE_ERROR ? REGISTER_AGAIN_MS : LEAVE_AGAIN_MS;
                loop.schedule(pauseMs, () -> register(whenReady));
                return;
            }
            if (journal instanceof QuorumJournal quorum) {
                watchCluster(seenBy(quorum), endpoints);
            } else if (zooKeeper != null) {
                zooKeeper.start(metadata, endpoints, this::mayLoseRecords);
                watchCluster(zooKeeper, endpoints);
            }
            log.info("ready on {} with data in {}, cluster {}", endpoints, logs.storage().location(), logs.clusterId());
            whenReady.accept(this);
        });
    }

    /** Takes part in deciding who leads, now as one of several brokers, and perhaps later as the controller. */
    private void watchCluster(Controller.Quorum quorum, Map<String, Endpoint> endpoints) {
        lifecycle.stayRegistered(endpoints, config.rack());
        lifecycle.resignFrom(partitions::offline);
        new Controller(loop, metadata, quorum, config.settings(), this::mayLoseRecords).start();
    }

    private static Controller.Quorum seenBy(QuorumJournal quorum) {
        return new Controller.Quorum() {
            @Override
            public boolean isController() {
                return quorum.isLeader();
            }

            @Override
            public long silentMs(int brokerId) {
                return quorum.silentMs(brokerId);
            }

            @Override
            public boolean isConnected(int brokerId) {
                return quorum.isConnected(brokerId);
            }
        };
    }

    /** Returns the address of the first listener. Any thread may call this. */
    public InetSocketAddress address() {
        return listening.get(0).address();
    }

    /** Returns the partitions of which this broker has a replica. */
    public Partitions partitions() {
        return partitions;
    }

    /** Returns what this broker knows about the cluster. */
    public MetadataImage image() {
        return metadata.image();
    }

    /** Returns the duration of the longest turn of the event loop so far, in nanoseconds. */
    public long longestTurnNanos() {
        return loop.longestTurnNanos();
    }

    /**
     * Lets other brokers lead the partitions of this one, so that their clients can continue immediately. Calls {@code then} when
     * that is committed, or after a few seconds if there is no controller.
     */
    void leaveCluster(Runnable then) {
        if (journal instanceof LocalJournal || !config.settings().get(ControllerSettings.CONTROLLED_SHUTDOWN_ENABLE)) {
            then.run();
        } else {
            loop.schedule(LONGEST_LEAVE_MS, then);
            lifecycle.stop(zooKeeper == null ? error -> then.run() : error -> zooKeeper.stop(then));
        }
    }

    /** Stops cleanly: closes the listeners, writes everything to disk, and then writes the marker of a clean shutdown. */
    public void shutdown() throws IOException {
        listening.forEach(Transport.Listening::close);
        try {
            cleaner.stop();
        } finally {
            logs.close();
        }
        log.info("stopped; the longest turn of the event loop, including those of the start, took {} ms",
                Math.round(loop.longestTurnNanos() / 1e6));
    }

    /** Ends the broker without writing anything, to simulate a kill inside a running JVM. Releases the data directory. */
    void abandon() throws IOException {
        logs.abandon();
    }

    /** Applies changed settings to the logs, whether they were set for the topic or inherited from the broker. */
    private final class LogsFollowConfig implements ConfigListener {
        @Override
        public void topicConfigChanged(String topic) {
            partitions.reconfigure(topic);
        }

        @Override
        public void brokerConfigChanged() {
            metadata.image().topics().keySet().forEach(partitions::reconfigure);
        }
    }
}
