package minibroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import minibroker.changes.ChangeLog;
import minibroker.controller.ControllerSettings;
import minibroker.directories.CutRecords;
import minibroker.log.LogSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.ConfigListener;
import minibroker.metadata.MetadataImage;
import minibroker.metadata.ReadBarrier;
import minibroker.metrics.MeasuredHandler;
import minibroker.metrics.Metrics;
import minibroker.produce.Partitions;
import minibroker.replication.ReplicaFetchers;
import minibroker.replication.ReplicationLeader;
import minibroker.replication.ReplicationSettings;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Storage;
import minibroker.topics.AdminBarrierHandler;
import minibroker.transaction.TransactionHistory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates all layers and connects them. No layer depends on this package, so a later layer only adds lines here: a step of the
 * start to {@link #start}, a part of the broker to the constructor, a request to {@link ClientRequests}.
 *
 * <p>The broker runs on the event loop and in the environment that it is given. So the same code runs as a process, inside a
 * test's JVM, and in virtual time. Only the event-loop thread may call it, unless a method says otherwise.
 */
public final class Broker {
    private static final Logger log = LoggerFactory.getLogger(Broker.class);
    private static final long LONGEST_LEAVE_MS = 5_000;
    private static final long READINESS_INTERVAL_MS = 500;

    private final BrokerContext context;
    private final BrokerLogs logs;
    private final LogStates states;
    private final Listeners listeners;
    private final Coordination coordination;
    private final Membership membership;
    private final ClusterMetadata metadata;
    private final ReadBarrier barrier;
    private final ReplicationLeader replication;
    private final Partitions partitions;
    private final ReplicaFetchers fetchers;
    private final Readiness readiness;
    private boolean trustsOwnMetadata;

    /** Starts a broker whose only data directory is that of {@code env}. */
    public static Broker start(Environment env, EventLoop loop, BrokerConfig config, Consumer<Broker> whenReady)
            throws IOException {
        return start(env, List.of(env.storage()), loop, config, whenReady);
    }

    /**
     * Starts a broker. Each step begins when the one above it is done. This method returns at the first step that has to wait,
     * and the event loop runs the others.
     *
     * @param storages  one for each of {@code log.dirs}
     * @param whenReady called once, in a later turn, when the broker can answer clients
     * @throws IOException if another broker uses the directory, or an address is in use; the message names it
     */
    public static Broker start(Environment env, List<Storage> storages, EventLoop loop, BrokerConfig config,
            Consumer<Broker> whenReady) throws IOException {
        config.warning().ifPresent(log::warn);
        var states = LogStates.of(env.clock(), config.settings(), new TransactionHistory(storages, config.mostBrokers() == 1));
        var security = new Security(env, loop, config);         // reads the keys of TLS
        var directories = BrokerLogs.lock(env, storages, loop, config, states);
        try {
            var inMain = env.with(directories.main().storage());
            var context = new BrokerContext(inMain, loop, config, directories, new Metrics(env.clock()), security);
            var broker = new Broker(context, states);
            var coordination = broker.coordination;             // alone, by Raft or by ZooKeeper
            new Steps(loop)
                    .run(broker.logs::startCleaners)            // they compact each log once that is open
                    .await(coordination::connect)
                    .await(broker.metadata::catchUp)            // in a cluster, this waits until a majority runs
                    .run(broker::logChanges)
                    .await(coordination::claimId)               // a copy of another broker ends here
                    .await(coordination::forgetLeadership)      // an earlier process may have lost its last records
                    .await(broker::findLogs)                    // those of a missing directory are offline
                    .await(then -> broker.membership.reportMissingLogs(broker.logs.all(), then))
                    .run(broker.metadata::publish)              // each layer learns which partitions this broker has
                    .await(broker.partitions::whenOpen)         // their logs are recovered, a few in each turn
                    .run(states.history()::forget)              // only that recovery needs past transactions
                    .run(broker::followLeaders)                 // any earlier, fetching would slow down that recovery
                    .await(broker.membership::reportShortenedLogs)
                    .await(coordination::agreeOnClusterId)
                    .await(broker.membership::addFirstUsers)
                    .run(broker.logs::tidy)
                    .run(broker::listenForClients)
                    .await(broker.membership::register)         // clients can find this broker, and it may lead
                    .run(() -> coordination.watchCluster(broker.partitions))
                    .run(() -> broker.membership.keepReporting(broker.partitions, states.epochs()))
                    .run(() -> broker.reportReady(whenReady))
                    .begin();
            return broker;
        } catch (UncheckedIOException e) {
            directories.abandon();                              // releases them for the next attempt
            throw e.getCause();
        } catch (IOException | RuntimeException e) {
            directories.abandon();
            throw e;
        }
    }

    // ---- the steps of the start ----

    /** Creates the layers and connects them. None of them does anything yet. */
    private Broker(BrokerContext context, LogStates states) throws IOException {
        var env = context.env();
        var loop = context.loop();
        var settings = context.settings();
        this.context = context;
        this.states = states;
        this.listeners = new Listeners(context.security(), context.config());

        // metadata: what all brokers know about the cluster
        this.coordination = Coordination.open(context, listeners);
        this.membership = coordination.membership();
        this.metadata = membership.metadata();
        this.barrier = new ReadBarrier(loop, this::whenCurrent);

        // partitions: this broker leads some of them, and copies others from their leaders
        this.replication = new ReplicationLeader(loop, env.clock(), settings.get(ReplicationSettings.REPLICA_LAG_TIME_MAX_MS));
        this.logs = new BrokerLogs(context, membership);
        this.partitions = new Partitions(logs.all(), this::logSettings, replication);
        replication.begin(metadata, partitions);
        states.begin(partitions);
        metadata.addPartitionListener(partitions);
        metadata.addPartitionListener(replication);
        states.listeners().forEach(metadata::addPartitionListener);
        var cutRecords = new CutRecords(env.clock(), metadata::image, logs.all(), states.epochs());
        cutRecords.deleteOldFiles();
        this.fetchers = new ReplicaFetchers(context.towardsBrokers(), loop, metadata, partitions,
                cutRecords, settings, context.config().interBrokerListener());
        fetchers.throttleWith(new ReplicaMoves(context, metadata).newFollowerThrottle());
        fetchers.reportCompactionWith(logs.compacted());
        metadata.addConfigListener(new LogsFollowConfig());
        this.readiness = new Readiness(metadata.nodeId(), fetchers::lag, partitions::isOffline);
        BrokerMetrics.connect(context, coordination, partitions, fetchers, states);
    }

    private void logChanges() {
        ChangeLog.follow(metadata, context.loop(), context.env().clock());
    }

    private void findLogs(Runnable then) throws IOException {
        logs.findLogs(partitions, then);
    }

    private void followLeaders() {
        metadata.addPartitionListener(fetchers);
    }

    /**
     * Fills the table of requests. The logs add AlterReplicaLogDirs, security the requests for users, ACLs and quotas, and the
     * coordination DescribeQuorum, except with ZooKeeper. {@code protect} adds the requests for logins, and the wrappers
     * {@code ThrottleHandler}, {@code AdminRequestLimit} and {@code DenialHandler}. A wrapper covers only the handlers before it.
     */
    private void listenForClients() throws IOException {
        var requests = new ClientRequests(context, metadata, partitions, replication, states, logs.compacted())
                .table(barrier, membership::lacksNewEpochs);
        logs.addRequests(requests);
        context.security().addRequests(requests, metadata);
        AdminBarrierHandler.wrapAll(requests, barrier);
        coordination.addRequests(requests);
        context.security().protect(requests, metadata);
        MeasuredHandler.wrapAll(requests, context.metrics(), context.env(), metadata::image, states.traffic());
        listeners.openForClients(requests);
    }

    private void reportReady(Consumer<Broker> whenReady) {
        var paths = logs.all().directories().stream().map(directory -> directory.storage().location()).toList();
        log.info("ready on {} with data in {}, cluster {}", listeners.advertised(), String.join(" and ", paths),
                context.logs().clusterId());
        whenReady.accept(this);
    }

    // ---- while it runs ----

    /** Returns the address of the first listener. Any thread may call this. */
    public InetSocketAddress address() {
        return listeners.firstAddress();
    }

    /** Returns the partitions of which this broker has a replica. */
    public Partitions partitions() {
        return partitions;
    }

    /** Returns what this broker knows about the cluster. */
    public MetadataImage image() {
        return metadata.image();
    }

    /** Returns true if this broker acts as the controller. After a pause, another one may already have replaced it. */
    public boolean isController() {
        return coordination.isController();
    }

    /**
     * Lets admin requests pass without asking the other nodes first, which is unsafe with more than one such request. This is for
     * the playground: one more message would change all random delays, and so the games behind links that people have saved.
     */
    public void trustOwnMetadata() {
        trustsOwnMetadata = true;
    }

    /** Tells {@code listener} twice a second why this broker is not ready, or empty if it is. Call this after the start. */
    void watchReadiness(Consumer<Optional<String>> listener) {
        var nowMs = TimeUnit.NANOSECONDS.toMillis(context.env().clock().nanos());
        listener.accept(readiness.obstacle(metadata.image(), coordination.hasContact(), nowMs));
        context.loop().schedule(READINESS_INTERVAL_MS, () -> watchReadiness(listener));
    }

    /** Returns the attributes of each metric, by its name in JMX. */
    public Map<String, Map<String, Number>> metrics() {
        return context.metrics().copy();
    }

    /** Measures requests from now on, and not only after the first call of {@link #metrics}. */
    void expectReaderOfMetrics() {
        context.metrics().expectReader();
    }

    /** Returns the duration of the longest turn of the event loop so far, in nanoseconds. */
    public long longestTurnNanos() {
        return context.loop().longestTurnNanos();
    }

    // ---- the end ----

    /**
     * Lets other brokers lead the partitions of this one, so that their clients can continue immediately. Calls {@code then} when
     * that is committed, or after a few seconds if there is no controller.
     */
    public void leaveCluster(Runnable then) {
        if (context.settings().get(ControllerSettings.CONTROLLED_SHUTDOWN_ENABLE)) {
            log.info("stopping");
            context.loop().schedule(LONGEST_LEAVE_MS, then);
            coordination.leave(then);
        } else {
            then.run();
        }
    }

    /** Stops cleanly: closes the listeners, writes everything to disk, and then writes the marker of a clean shutdown. */
    public void shutdown() throws IOException {
        listeners.closeForClients();
        if (membership.lacksNewEpochs()) {
            abandon();                                          // without the marker, the next start renews them
            return;
        }
        membership.noteEpoch();
        partitions.finishDeletions();
        logs.close();
        log.info("stopped; the longest turn of the event loop, including those of the start, took {} ms",
                Math.round(longestTurnNanos() / 1e6));
    }

    /** Ends the broker without writing anything, to simulate a kill inside a running JVM. Releases the data directories. */
    void abandon() {
        context.directories().abandon();
    }

    // ---- for the layers ----

    private void whenCurrent(Runnable then) {
        if (trustsOwnMetadata) {
            then.run();
        } else {
            membership.journal().whenCurrent(then);
        }
    }

    private LogSettings logSettings(String topic) {
        return LogSettings.from(context.config().configuration().topic(metadata.image(), topic));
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
