package brokerfromscratch.checks.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.simulator.SeededRuns.Run;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsResponse;

/** One broker or three in virtual time, which measure their requests, and clients that send them {@link OddRequests}. */
final class OddSession {
    private static final int KINDS_IN_A_BURST = 6;
    private static final int REQUESTS_IN_A_BURST = 40;
    private static final int MOMENT_MS = 100;
    private static final int SETTLING_MS = 15_000;
    private static final int PATIENCE_MS = 60_000;
    private static final List<String> FAMILIES = List.of(".*CONFIGS|.*TOPICS|CREATE_PARTITIONS|PRODUCE|FETCH|DELETE_RECORDS",
            "(JOIN|SYNC|LEAVE)_GROUP|OFFSET_COMMIT", "JOIN_GROUP|.*HEARTBEAT|OFFSET_(COMMIT|DELETE)|.*_GROUPS",
            ".*TXN.*|INIT_PRODUCER_ID|PRODUCE", "SHARE_(FETCH|ACKNOWLEDGE|GROUP_HEARTBEAT)|PRODUCE", ".*SHARE.*");

    private final Run run;
    private final Simulation simulation;
    private final List<ClusterNode> nodes;
    private final SimNode clients;
    private final OddValues values;
    private final OddRequests requests;
    private final PlantedFailures failures;
    private final List<ApiKeys> kinds;
    private final Map<Integer, SimClient> idle = new TreeMap<>();       // by broker; a share session needs its connection
    private int plainRequests;

    OddSession(Run run, int brokers) {
        this.run = run;
        this.simulation = run.simulation();
        this.nodes = IntStream.rangeClosed(1, brokers)
                .mapToObj(id -> new ClusterNode(id, simulation.addNode("broker-" + id))).toList();
        this.clients = simulation.addNode("clients");
        this.values = new OddValues(run.random(), () -> anyBroker().broker().image());
        this.requests = new OddRequests(run.random(), values);
        this.failures = new PlantedFailures(run.random());
        nodes.forEach(node -> node.set("group.initial.rebalance.delay.ms", "0"));
        nodes.forEach(node -> node.wrapClock(failures::around));
        if (brokers == 1) {
            configureSingleBroker(nodes.get(0));
        }
        clients.boot(node -> {});
        startAll();
        createTopic();
        createCoordinators();
        var versions = ask(new ApiVersionsRequestData().setClientSoftwareName("odd").setClientSoftwareVersion("1"));
        this.kinds = ((ApiVersionsResponse) versions).data().apiKeys().stream().map(line -> ApiKeys.forId(line.apiKey()))
                .toList();
    }

    /** Only a single broker gets an authorizer, because the nodes of a cluster would lock each other out. */
    private void configureSingleBroker(ClusterNode broker) {
        broker.standAlone();
        if (run.seed() % 2 == 0) {
            broker.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
            broker.set("allow.everyone.if.no.acl.found", "true");
        }
    }

    private void startAll() {
        nodes.forEach(ClusterNode::bootIfDown);
        assertThat(simulation.runUntil(() -> nodes.stream().allMatch(ClusterNode::isReady), PATIENCE_MS))
                .as("all brokers start").isTrue();
        nodes.forEach(node -> node.broker().metrics());     // from now on, they measure their requests
        simulation.runFor(1_000);
    }

    private void createTopic() {
        var request = new CreateTopicsRequestData().setTimeoutMs(PATIENCE_MS);
        request.topics().add(new CreatableTopic().setName(OddValues.TOPIC).setNumPartitions(2)
                .setReplicationFactor((short) nodes.size()));
        ask(request);
    }

    private void createCoordinators() {
        Stream.of((byte) 0, (byte) 1)
                .forEach(type -> ask(new FindCoordinatorRequestData().setKeyType(type).setCoordinatorKeys(List.of("any"))));
        simulation.runFor(1_000);
    }

    /** Sends each kind once, and then bursts of related kinds, which build on each other's state. */
    void sendOddRequests() {
        values.chooseNames();
        kinds.forEach(this::sendOddRequest);
        FAMILIES.forEach(family -> sendBurst(kinds.stream().filter(api -> api.name().matches(family)).toList()));
        sendBurst(Stream.generate(() -> any(kinds)).limit(KINDS_IN_A_BURST).toList());
        simulation.runFor(SETTLING_MS);                     // the timers of requests that still wait
        assertPlainRequestIsAnswered(anyBroker());
    }

    /** The same while some replies throw, except those to plain requests. */
    void sendOddRequestsWithFailures() {
        failures.during(true, this::sendOddRequests);
        assertThat(failures.planted()).as("the number of planted failures").isPositive();
    }

    private void sendBurst(List<ApiKeys> family) {
        values.chooseNames();
        if (hasMajority()) {
            createTopic();                                  // a request may have deleted it
        }
        IntStream.range(0, REQUESTS_IN_A_BURST).forEach(i -> sendOddRequest(any(family)));
    }

    /** A request that waits longer than a moment goes on beside the next ones. */
    private void sendOddRequest(ApiKeys api) {
        var broker = anyBroker();
        var version = (short) run.random().nextInt(api.oldestVersion(), api.latestVersion(false) + 1);
        var request = requests.next(api, version);
        run.say("%6d ms  %s gets v%d of %.600s", simulation.nowMs(), broker, version,
                request.toString().replaceAll("(?<=[xy]{9})[xy]+", "…"));
        var client = Optional.ofNullable(idle.remove(broker.id)).orElseGet(() -> newClient(broker));
        ask(client, version, request, MOMENT_MS, response -> {
            response.ifPresent(values::learn);
            idle.put(broker.id, client);
        });
        assertPlainRequestIsAnswered(broker);
    }

    /** With a majority, the plain request changes the metadata, so it also shows that no change is stuck. */
    private void assertPlainRequestIsAnswered(ClusterNode broker) {
        if (!hasMajority()) {
            assertThat(ask(broker, new MetadataRequestData()).errorCounts()).isEmpty();
            return;
        }
        var change = new EntryData().setEntity(List.of(new EntityData().setEntityType("client-id").setEntityName("plain")))
                .setOps(List.of(new OpData().setKey("producer_byte_rate").setValue(++plainRequests)));
        assertThat(ask(broker, new AlterClientQuotasRequestData().setEntries(List.of(change))).errorCounts().keySet())
                .singleElement().isIn(Errors.NONE, Errors.CLUSTER_AUTHORIZATION_FAILED);
    }

    void loseMajority() {
        var survivor = anyBroker();
        run.say("%6d ms  all brokers but %s are killed", simulation.nowMs(), survivor);
        nodes.stream().filter(node -> node != survivor).forEach(node -> node.machine.kill());
    }

    /** Shows that the brokers can load whatever the requests made them store. */
    void restartAll() {
        run.say("%6d ms  all brokers are killed, and start again", simulation.nowMs());
        running().forEach(node -> node.machine.kill());
        startAll();
        simulation.runFor(SETTLING_MS);
        nodes.forEach(this::assertPlainRequestIsAnswered);
    }

    private AbstractResponse ask(ApiMessage request) {
        return ask(anyBroker(), request);
    }

    /** Uses a connection of its own, because a quota may have paused another one. */
    private AbstractResponse ask(ClusterNode broker, ApiMessage request) {
        var client = newClient(broker);
        var version = ApiKeys.forId(request.apiKey()).latestVersion(false);
        var responses = new ArrayList<AbstractResponse>();
        failures.during(false, () -> ask(client, version, request, PATIENCE_MS, response -> {
            response.ifPresent(responses::add);
            client.disconnect("it has its response");
        }));
        assertThat(responses).as("the response of %s to %s", broker, request).hasSize(1);
        return responses.get(0);
    }

    private void ask(SimClient client, short version, ApiMessage request, int waitMs, Consumer<Optional<AbstractResponse>> then) {
        var hasEnded = new AtomicBoolean();
        clients.loop().submit(() ->
                client.ask(ApiKeys.forId(request.apiKey()), version, request, then.andThen(response -> hasEnded.set(true))));
        simulation.runUntil(hasEnded::get, waitMs);
    }

    private SimClient newClient(ClusterNode broker) {
        return new SimClient(clients.env(), clients.loop(), broker.address()).waitingAtMost(SETTLING_MS);
    }

    private boolean hasMajority() {
        return running().size() > nodes.size() / 2;
    }

    private List<ClusterNode> running() {
        return nodes.stream().filter(ClusterNode::isReady).toList();
    }

    private ClusterNode anyBroker() {
        return any(running());
    }

    private <T> T any(List<T> choices) {
        return choices.get(run.random().nextInt(choices.size()));
    }
}
