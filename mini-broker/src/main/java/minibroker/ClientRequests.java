package minibroker;

import java.util.Map;
import java.util.function.BooleanSupplier;
import minibroker.controller.ElectLeadersHandler;
import minibroker.epoch.OffsetForLeaderEpochHandler;
import minibroker.fetch.FetchHandler;
import minibroker.fetch.FetchSettings;
import minibroker.fetch.ListOffsetsHandler;
import minibroker.group.FindCoordinatorHandler;
import minibroker.group.GroupAdminHandler;
import minibroker.group.GroupCoordinator;
import minibroker.group.MembershipHandler;
import minibroker.idempotence.InitProducerIdHandler;
import minibroker.idempotence.ProducerIds;
import minibroker.log.LogDirectory;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.LeadershipProof;
import minibroker.metadata.PartitionListener;
import minibroker.metadata.ReadBarrier;
import minibroker.metrics.Metrics;
import minibroker.offset.CoordinatorLog;
import minibroker.offset.OffsetCoordinator;
import minibroker.offset.OffsetSettings;
import minibroker.offset.OffsetsHandler;
import minibroker.offset.ProvenCoordinatorHandler;
import minibroker.produce.AppendGate;
import minibroker.produce.DeleteRecordsHandler;
import minibroker.produce.LeaderAppend;
import minibroker.produce.Partitions;
import minibroker.produce.ProduceHandler;
import minibroker.produce.StripedReplicaPlacer;
import minibroker.reassignment.RackAwarePlacer;
import minibroker.reconciliation.ClassicMemberHandler;
import minibroker.reconciliation.ConsumerGroupCoordinator;
import minibroker.reconciliation.ConsumerGroupDescribeHandler;
import minibroker.reconciliation.ConsumerGroupHeartbeatHandler;
import minibroker.replication.AcksAll;
import minibroker.replication.AvailableOffsetsHandler;
import minibroker.replication.CompactedReplicas;
import minibroker.replication.DeletedEverywhere;
import minibroker.replication.ProvenLeaderHandler;
import minibroker.replication.ReplicationLeader;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.Settings;
import minibroker.runtime.Transport;
import minibroker.security.ThrottleHandler;
import minibroker.share.OtherBrokers;
import minibroker.share.ShareFetchHandler;
import minibroker.share.ShareGroupCoordinator;
import minibroker.share.ShareGroupHandler;
import minibroker.share.ShareLeader;
import minibroker.share.ShareMetrics;
import minibroker.share.ShareOffsetsHandler;
import minibroker.share.ShareStateHandler;
import minibroker.topics.AlterConfigsHandler;
import minibroker.topics.AutoTopicCreation;
import minibroker.topics.CreatePartitionsHandler;
import minibroker.topics.CreateTopicsHandler;
import minibroker.topics.DeleteTopicsHandler;
import minibroker.topics.DescribeClusterHandler;
import minibroker.topics.DescribeConfigsHandler;
import minibroker.topics.DescribeLogDirsHandler;
import minibroker.topics.DescribeTopicPartitionsHandler;
import minibroker.topics.IncrementalAlterConfigsHandler;
import minibroker.topics.ListConfigResourcesHandler;
import minibroker.topics.MetadataHandler;
import minibroker.topics.TopicCreation;
import minibroker.transaction.DescribeProducersHandler;
import minibroker.transaction.Leaders;
import minibroker.transaction.MarkerSender;
import minibroker.transaction.MarkerWriter;
import minibroker.transaction.PendingOffsets;
import minibroker.transaction.TransactionAdminHandler;
import minibroker.transaction.TransactionCoordinator;
import minibroker.transaction.TransactionHandler;
import minibroker.transaction.TransactionSettings;
import minibroker.transaction.TransactionalProduce;
import minibroker.transaction.TxnOffsetCommitHandler;
import minibroker.transaction.Verification;
import minibroker.wire.ApiVersionsHandler;
import minibroker.wire.ApiVersionsHandler.FinalizedFeatures;
import minibroker.wire.MisroutedConnections;
import minibroker.wire.RequestTable;
import org.apache.kafka.common.feature.Features;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * Creates the handlers for the requests of clients and followers, and connects them to the layers of one broker. {@link #table}
 * lists the families of requests, and a new request is one more line in the method of its family.
 */
final class ClientRequests {
    /** The level of Kafka 4.4, "4.4-IV2". Web consoles show it as the version of the cluster, and choose their requests by it. */
    private static final short METADATA_VERSION = 33;

    private final Environment env;
    private final Transport toBrokers;
    private final EventLoop loop;
    private final BrokerConfig config;
    private final Settings settings;
    private final Metrics metrics;
    private final Security security;
    private final LogDirectory logs;
    private final ClusterMetadata metadata;
    private final Partitions partitions;
    private final ReplicationLeader replication;
    private final LogStates states;
    private final CompactedReplicas compacted;
    private final ReplicaMoves moves;
    private final RequestTable table = new RequestTable();

    ClientRequests(BrokerContext context, ClusterMetadata metadata, Partitions partitions, ReplicationLeader replication,
            LogStates states, CompactedReplicas compacted) {
        this.env = context.env();
        this.toBrokers = context.towardsBrokers().transport();
        this.loop = context.loop();
        this.config = context.config();
        this.settings = context.settings();
        this.metrics = context.metrics();
        this.security = context.security();
        this.logs = context.logs();
        this.metadata = metadata;
        this.partitions = partitions;
        this.replication = replication;
        this.states = states;
        this.compacted = compacted;
        this.moves = new ReplicaMoves(context, metadata);
    }

    /** Returns all handlers. Call this once, because some of them are told from now on when partitions change. */
    RequestTable table(ReadBarrier barrier, BooleanSupplier isReadOnly) {
        var placer = new RackAwarePlacer(new StripedReplicaPlacer(env.random()), metadata::image);
        var creation = new TopicCreation(config.configuration(), env.random(), placer,
                partitions.logs().directories().stream().anyMatch(LogDirectory::ignoresCase),
                Heap.partitionLimit(env.storage()));
        var autoCreation = new AutoTopicCreation(metadata, creation, Map.of(
                OffsetSettings.TOPIC, "offsets.topic.replication.factor",
                TransactionSettings.TOPIC, TransactionSettings.REPLICATION_FACTOR.name()));
        var transactional = new TransactionalProduce(metadata::image, partitions.logs(), states.producers());
        AppendGate writable = (_, _, _, _, then) ->
                then.accept(isReadOnly.getAsBoolean() ? Errors.KAFKA_STORAGE_ERROR : Errors.NONE);
        var leader = new LeaderAppend(env.clock(), partitions, writable.and(transactional).and(replication),
                notified(new AcksAll(loop, partitions, replication)));

        putRecords(new ProduceHandler(metadata::image, leader, transactional::newPacer));
        putCluster(autoCreation);
        putTopics(creation);
        putSettings();
        moves.putRequests(table);
        var groups = putGroups(leader, autoCreation);
        putTransactions(leader, transactional, groups);
        putShareGroups(groups);
        ProvenLeaderHandler.wrapAll(table, notified(new LeadershipProof(barrier, topic -> true)), metadata::image, partitions);
        ProvenCoordinatorHandler.wrapAll(table, notified(new LeadershipProof(barrier, Topic::isInternal)), groups.offsets());
        return table;
    }

    // ---- records ----

    private void putRecords(ProduceHandler produce) {
        var deletion = notified(new DeletedEverywhere(loop, replication));
        var fetch = notified(new FetchHandler(loop, metadata::image, partitions, settings.get(FetchSettings.FETCH_MAX_BYTES),
                replication, states.fetchAnnotator().andThen(moves.newLeaderThrottle()).andThen(compacted),
                Heap.shareBytes()));
        fetch.pauseWith(ThrottleHandler::pauseAfterRequest);
        table.put(ApiKeys.PRODUCE, produce)
                .put(ApiKeys.FETCH, compacted.before(fetch))
                .put(ApiKeys.LIST_OFFSETS, new AvailableOffsetsHandler(metadata::image, replication::isBehindEarlierLeaders,
                        new ListOffsetsHandler(metadata::image, partitions)))
                .put(ApiKeys.OFFSET_FOR_LEADER_EPOCH,
                        new OffsetForLeaderEpochHandler(metadata::image, partitions, states.epochs()))
                .put(ApiKeys.DELETE_RECORDS, new DeleteRecordsHandler(metadata::image, partitions, deletion));
    }

    // ---- the cluster, its topics and its settings ----

    private void putCluster(AutoTopicCreation autoCreation) {
        table.put(ApiKeys.API_VERSIONS, new MisroutedConnections(logs.clusterId(), config.nodeId(), apiVersions()))
                .put(ApiKeys.METADATA, new MetadataHandler(logs.clusterId(), metadata, config.configuration(), autoCreation,
                        partitions.offline()))
                .put(ApiKeys.DESCRIBE_TOPIC_PARTITIONS, new DescribeTopicPartitionsHandler(metadata, partitions.offline()))
                .put(ApiKeys.DESCRIBE_CLUSTER, new DescribeClusterHandler(logs.clusterId(), metadata))
                .put(ApiKeys.DESCRIBE_LOG_DIRS, new DescribeLogDirsHandler(partitions.logs(), partitions.offline()))
                .put(ApiKeys.ELECT_LEADERS, new ElectLeadersHandler(loop, metadata));
    }

    /** All brokers of a cluster run the same release, so the level of a feature is fixed, and is not stored in the metadata. */
    private ApiVersionsHandler apiVersions() {
        var supported = Map.of("transaction.version", new SupportedVersionRange((short) 1, (short) 2),
                "group.version", new SupportedVersionRange((short) 1, (short) 1),
                "share.version", new SupportedVersionRange((short) 1, (short) 1),
                "metadata.version", new SupportedVersionRange(METADATA_VERSION, METADATA_VERSION));
        var finalized = new FinalizedFeatures(Map.of("transaction.version", (short) 2, "group.version", (short) 1,
                "share.version", (short) 1, "metadata.version", METADATA_VERSION), 1);
        return new ApiVersionsHandler(table, Features.supportedFeatures(supported), () -> finalized);
    }

    private void putTopics(TopicCreation creation) {
        table.put(ApiKeys.CREATE_TOPICS, new CreateTopicsHandler(loop, metadata, config.configuration(), creation))
                .put(ApiKeys.CREATE_PARTITIONS, new CreatePartitionsHandler(loop, metadata, creation))
                .put(ApiKeys.DELETE_TOPICS, new DeleteTopicsHandler(loop, metadata, config.configuration()));
    }

    private void putSettings() {
        var alter = new IncrementalAlterConfigsHandler(loop, metadata, config.configuration());
        table.put(ApiKeys.DESCRIBE_CONFIGS, new DescribeConfigsHandler(metadata, config.configuration()))
                .put(ApiKeys.LIST_CONFIG_RESOURCES, new ListConfigResourcesHandler(metadata))
                .put(ApiKeys.INCREMENTAL_ALTER_CONFIGS, alter)
                .put(ApiKeys.ALTER_CONFIGS, new AlterConfigsHandler(loop, metadata, alter));
    }

    // ---- consumer groups and their offsets ----

    /** The parts of the group coordinator that transactions and share groups use; {@code state} replays the log. */
    private record Groups(CoordinatorLog log, CoordinatorLog.State state, GroupCoordinator coordinator, PendingOffsets pending,
            OffsetCoordinator offsets, OffsetsHandler commits) {}

    private Groups putGroups(LeaderAppend leader, AutoTopicCreation creation) {
        var nodes = config.mostBrokers();
        var log = new CoordinatorLog(OffsetSettings.TOPIC, loop, metadata::image, partitions, leader,
                settings.get(OffsetSettings.OFFSETS_COMMIT_TIMEOUT_MS));
        var offsets = new OffsetCoordinator(env.clock(), log);
        var groups = new GroupCoordinator(loop, env, settings, offsets);
        offsets.begin(groups, loop, settings);
        var pending = new PendingOffsets(log, offsets, groups);
        var modern = new ConsumerGroupCoordinator(loop, env.clock(), config.configuration(), metadata::image,
                new ConsumerGroupCoordinator.Below(log, pending, groups, offsets));
        metadata.addPartitionListener(log);
        metadata.addPartitionListener(offsets);
        GroupMetrics.addTo(metrics, groups, modern);

        var members = new ClassicMemberHandler(modern, env.random(), new MembershipHandler(groups, settings));
        var admin = new GroupAdminHandler(groups);
        var commits = new OffsetsHandler(env.clock(), metadata::image, groups, offsets,
                settings.get(OffsetSettings.OFFSET_METADATA_MAX_BYTES));
        table.put(ApiKeys.FIND_COORDINATOR, new FindCoordinatorHandler(metadata, creation,
                        Map.of(CoordinatorType.GROUP, OffsetSettings.topic(settings, nodes),
                                CoordinatorType.TRANSACTION, TransactionSettings.topic(settings, nodes))))
                .put(ApiKeys.CONSUMER_GROUP_HEARTBEAT, new ConsumerGroupHeartbeatHandler(modern, env.random()))
                .put(ApiKeys.CONSUMER_GROUP_DESCRIBE, new ConsumerGroupDescribeHandler(modern))
                .put(ApiKeys.JOIN_GROUP, members::join)
                .put(ApiKeys.SYNC_GROUP, members::sync)
                .put(ApiKeys.HEARTBEAT, members::heartbeat)
                .put(ApiKeys.LEAVE_GROUP, members::leave)
                .put(ApiKeys.LIST_GROUPS, admin::list)
                .put(ApiKeys.DESCRIBE_GROUPS, admin::describe)
                .put(ApiKeys.DELETE_GROUPS, admin::delete)
                .put(ApiKeys.OFFSET_COMMIT, commits::commit)
                .put(ApiKeys.OFFSET_FETCH, commits::fetch)
                .put(ApiKeys.OFFSET_DELETE, commits::delete);
        security.queued().add(groups.pacer()::run, ApiKeys.JOIN_GROUP, ApiKeys.SYNC_GROUP, ApiKeys.HEARTBEAT,
                ApiKeys.LEAVE_GROUP, ApiKeys.CONSUMER_GROUP_HEARTBEAT, ApiKeys.SHARE_GROUP_HEARTBEAT, ApiKeys.LIST_GROUPS,
                ApiKeys.DESCRIBE_GROUPS, ApiKeys.CONSUMER_GROUP_DESCRIBE, ApiKeys.SHARE_GROUP_DESCRIBE);
        security.queued().add(offsets::pace, ApiKeys.OFFSET_COMMIT, ApiKeys.TXN_OFFSET_COMMIT, ApiKeys.OFFSET_FETCH,
                ApiKeys.OFFSET_DELETE);
        return new Groups(log, modern, groups, pending, offsets, commits);
    }

    // ---- producer ids and transactions ----

    private void putTransactions(LeaderAppend leader, TransactionalProduce transactional, Groups groups) {
        var ids = new ProducerIds(metadata);
        var log = new CoordinatorLog(TransactionSettings.TOPIC, loop, metadata::image, partitions, leader,
                TransactionSettings.WRITE_TIMEOUT_MS);
        var markers = new MarkerWriter(loop, env.clock(), metadata::image, states.transactions(), leader, groups.log());
        var coordinator = new TransactionCoordinator(loop, env.clock(), settings, log, ids,
                new MarkerSender(loop, newLeaders("transactions"), markers));
        metadata.addPartitionListener(log);

        var verification = new Verification(states.transactions(), coordinator, newLeaders("transactions"));
        var transactions = new TransactionHandler(metadata::image, coordinator,
                settings.get(OffsetSettings.OFFSETS_TOPIC_NUM_PARTITIONS));
        var admin = new TransactionAdminHandler(env.clock(), coordinator);
        table.wrap(ApiKeys.PRODUCE, produce -> transactional.around(produce, verification))
                .put(ApiKeys.INIT_PRODUCER_ID, transactions.initProducerId(new InitProducerIdHandler(metadata::image, ids)))
                .put(ApiKeys.ADD_PARTITIONS_TO_TXN, transactions::addPartitions)
                .put(ApiKeys.ADD_OFFSETS_TO_TXN, transactions::addOffsets)
                .put(ApiKeys.TXN_OFFSET_COMMIT, new TxnOffsetCommitHandler(env.clock(), metadata::image, groups.coordinator(),
                        groups.commits(), groups.pending(), verification))
                .put(ApiKeys.END_TXN, transactions::end)
                .put(ApiKeys.WRITE_TXN_MARKERS, markers)
                .put(ApiKeys.LIST_TRANSACTIONS, admin::list)
                .put(ApiKeys.DESCRIBE_TRANSACTIONS, admin::describe)
                .put(ApiKeys.DESCRIBE_PRODUCERS,
                        new DescribeProducersHandler(metadata::image, states.producers(), states.transactions()));
        security.queued().add(coordinator.pacer()::run, ApiKeys.INIT_PRODUCER_ID, ApiKeys.ADD_PARTITIONS_TO_TXN,
                ApiKeys.ADD_OFFSETS_TO_TXN, ApiKeys.END_TXN);
    }

    // ---- share groups ----

    private void putShareGroups(Groups groups) {
        var coordinator = notified(new ShareGroupCoordinator(loop, env, config.configuration(), metadata::image,
                new ShareGroupCoordinator.Below(groups.log(), groups.state(), groups.coordinator()),
                Heap.shareBytes()));
        var others = new OtherBrokers(metadata::image, newLeaders("share-groups"), coordinator, partitions);
        var leader = notified(new ShareLeader(loop, env, config.configuration(), metadata::image, partitions,
                states.epochs(), others, Heap.shareBytes()));
        security.onConnectionClosed(id -> leader.pacer().run(() -> leader.sessions().connectionClosed(id)));
        security.queued().add(leader.pacer()::run, ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE);

        var measured = new ShareMetrics(metrics, states.traffic(), coordinator, leader.sessions());
        var records = new ShareFetchHandler(leader, measured, settings.get(FetchSettings.FETCH_MAX_BYTES));
        table.put(ApiKeys.SHARE_FETCH, records::fetch).put(ApiKeys.SHARE_ACKNOWLEDGE, records::acknowledge);
        new ShareGroupHandler(coordinator, others).addTo(table);
        new ShareOffsetsHandler(coordinator, others).addTo(table);
        new ShareStateHandler(coordinator).addTo(table);
    }

    private Leaders newLeaders(String purpose) {
        return new Leaders(loop, toBrokers, metadata, config.interBrokerListener(), purpose);
    }

    /** Returns {@code listener}, which is notified from now on when partitions change. */
    private <T extends PartitionListener> T notified(T listener) {
        metadata.addPartitionListener(listener);
        return listener;
    }
}
