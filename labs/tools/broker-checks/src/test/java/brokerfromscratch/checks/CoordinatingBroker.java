package brokerfromscratch.checks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;
import minibroker.group.GroupCoordinator;
import minibroker.group.GroupSettings;
import minibroker.idempotence.ProducerIds;
import minibroker.log.LogDirectory;
import minibroker.log.LogDirectorySettings;
import minibroker.log.LogSettings;
import minibroker.metadata.ClusterMetadata;
import minibroker.metadata.MetadataJournal;
import minibroker.metadata.MetadataRecord;
import minibroker.metadata.MetadataRecord.PartitionRecord;
import minibroker.metadata.MetadataRecord.RemoveTopicRecord;
import minibroker.metadata.MetadataRecord.TopicRecord;
import minibroker.offset.CoordinatorLog;
import minibroker.offset.OffsetCoordinator;
import minibroker.offset.OffsetSettings;
import minibroker.offset.OffsetsHandler;
import minibroker.produce.HighWatermarkRule;
import minibroker.produce.LeaderAppend;
import minibroker.produce.Partitions;
import minibroker.runtime.Settings;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import minibroker.transaction.Leaders;
import minibroker.transaction.MarkerSender;
import minibroker.transaction.MarkerWriter;
import minibroker.transaction.PendingOffsets;
import minibroker.transaction.TransactionCoordinator;
import minibroker.transaction.TransactionHandler;
import minibroker.transaction.TransactionSettings;
import minibroker.transaction.TransactionalPartitions;
import minibroker.transaction.TxnOffsetCommitHandler;
import minibroker.transaction.Verification;
import minibroker.wire.ApiHandler;
import minibroker.wire.testkit.CapturedResponse;
import minibroker.wire.testkit.TestApiContext;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/**
 * The coordinators of transactions and offsets, without the rest of a broker. So a test decides whether their writes are
 * committed, and takes only milliseconds. This broker leads all partitions, and each topic has one.
 */
final class CoordinatingBroker implements MetadataJournal {
    private static final List<Integer> US = List.of(1);
    private static final int STEP_MS = 200;

    private final ClusterMetadata metadata = new ClusterMetadata(1, this);
    private final Map<ApiKeys, ApiHandler> handlers = new EnumMap<>(ApiKeys.class);
    private final Simulation simulation = new Simulation(1);
    private final SimNode node = simulation.addNode("broker");
    private BiConsumer<MetadataRecord, Long> apply;
    private Errors admitted = Errors.NONE;
    private Errors replicated = Errors.NONE;
    private long topics;

    CoordinatingBroker() {
        node.boot(here -> {
            try {
                start();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        create(TransactionSettings.TOPIC);
        create(OffsetSettings.TOPIC);
    }

    private void start() throws IOException {
        var loop = node.loop();
        var clock = node.env().clock();
        var known = Stream.of(GroupSettings.ALL, OffsetSettings.ALL, TransactionSettings.ALL).flatMap(List::stream).toList();
        var settings = Settings.of(known, Map.of());
        var states = new TransactionalPartitions();
        var partitions = new Partitions(LogDirectory.open(node.env(), loop, LogDirectorySettings.defaults(1), states),
                topic -> LogSettings.DEFAULT, HighWatermarkRule.ALONE);
        states.begin(partitions);
        var leader = new LeaderAppend(clock, partitions, (partition, batch, origin, acks, then) -> then.accept(admitted),
                (partition, requiredOffset, acks, deadlineMs, then) -> then.accept(replicated));

        var offsetsLog = new CoordinatorLog(OffsetSettings.TOPIC, loop, metadata::image, partitions, leader, 5_000);
        var offsets = new OffsetCoordinator(clock, offsetsLog);
        var groups = new GroupCoordinator(loop, node.env(), settings, offsets);
        offsets.begin(groups, loop, settings);
        var commits = new OffsetsHandler(clock, metadata::image, groups, offsets, 100);

        var log = new CoordinatorLog(TransactionSettings.TOPIC, loop, metadata::image, partitions, leader, 5_000);
        var leaders = new Leaders(loop, node.env().transport(), metadata, "PLAINTEXT", "test");
        var markers = new MarkerWriter(loop, clock, metadata::image, states, leader, offsetsLog);
        var coordinator = new TransactionCoordinator(loop, clock, settings, log, new ProducerIds(metadata),
                new MarkerSender(loop, leaders, markers));
        var transactions = new TransactionHandler(metadata::image, coordinator, 1);

        handlers.putAll(Map.of(ApiKeys.INIT_PRODUCER_ID, transactions.initProducerId(null),
                ApiKeys.ADD_PARTITIONS_TO_TXN, transactions::addPartitions, ApiKeys.ADD_OFFSETS_TO_TXN, transactions::addOffsets,
                ApiKeys.END_TXN, transactions::end, ApiKeys.WRITE_TXN_MARKERS, markers, ApiKeys.OFFSET_FETCH, commits::fetch));
        handlers.put(ApiKeys.TXN_OFFSET_COMMIT, new TxnOffsetCommitHandler(clock, metadata::image, groups, commits,
                new PendingOffsets(offsetsLog, offsets, groups), new Verification(states, coordinator, leaders)));
        List.of(partitions, states, offsetsLog, offsets, log).forEach(metadata::addPartitionListener);
        metadata.start();
    }

    /** From now on, no follower fetches, so each write times out. That is all that a replaced coordinator notices. */
    void cutOff() {
        replicated = Errors.REQUEST_TIMED_OUT;
    }

    /** Sets whether enough replicas are in sync. Otherwise, nothing is appended to the logs. */
    void acceptWrites(boolean accepts) {
        admitted = accepts ? Errors.NONE : Errors.NOT_ENOUGH_REPLICAS;
    }

    void create(String topic) {
        var id = new Uuid(7, ++topics);
        propose(0, List.of(new TopicRecord(topic, id), new PartitionRecord(id, 0, US, US, 1, 0, 0)), error -> {});
        simulation.runFor(STEP_MS);
    }

    void delete(String topic) {
        propose(0, List.of(new RemoveTopicRecord(metadata.image().topic(topic).orElseThrow().id())), error -> {});
        simulation.runFor(STEP_MS);
    }

    /** Lets the request arrive before anything else happens. The result has the response after the next call of this object. */
    CapturedResponse send(int version, ApiMessage message) {
        var api = ApiKeys.forId(message.apiKey());
        var request = AbstractRequest.parseRequest(api, (short) version,
                MessageUtil.toByteBufferAccessor(message, (short) version)).request;
        var reply = new CapturedResponse();
        node.loop().submit(() -> handlers.get(api).handle(TestApiContext.of(api, version), request, reply));
        return reply;
    }

    <R extends AbstractResponse> R ask(int version, ApiMessage message) {
        var reply = send(version, message);
        simulation.runFor(STEP_MS);
        return reply.response();
    }

    Errors error(int version, ApiMessage message) {
        return TransactionRequests.errorOf(ask(version, message));
    }

    @Override
    public void propose(int controllerEpoch, List<MetadataRecord> records, Consumer<Errors> whenCommitted) {
        node.loop().submit(() -> {
            records.forEach(record -> apply.accept(record, 0L));
            whenCommitted.accept(Errors.NONE);
        });
    }

    @Override
    public void onCommitted(BiConsumer<MetadataRecord, Long> listener) {
        apply = listener;
    }

    @Override
    public int epoch() {
        return 0;
    }
}
