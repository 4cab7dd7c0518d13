package brokerfromscratch.testkit.finale;

import static brokerfromscratch.testkit.finale.Trials.require;

import brokerfromscratch.testkit.SimClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import minibroker.Broker;
import minibroker.BrokerConfig;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.MetadataResponse;

/** Three complete brokers and a machine for clients, in virtual time. Broker 1 leads the one partition, and 2 is next in line. */
final class SimulatedBrokers {
    static final TopicPartition PARTITION = new TopicPartition("readings", 0);
    static final List<Integer> IDS = List.of(1, 2, 3);
    private static final long SEED = 1;
    private static final int CLIENT_PORT = 9092;
    private static final int PATIENCE_MS = 60_000;

    final Simulation simulation = new Simulation(SEED);
    /** The simulation gives the address 10.0.0.N to its N-th machine, so the brokers come first. */
    private final List<SimNode> nodes = IDS.stream().map(id -> simulation.addNode("broker-" + id)).toList();
    final SimNode clients = simulation.addNode("clients");
    private final Set<Integer> ready = new TreeSet<>();

    SimulatedBrokers() {
        IDS.forEach(this::start);
        clients.boot(node -> { });
        await(() -> ready.size() == IDS.size(), "The brokers did not start");
        var topic = new CreatableTopic().setName(PARTITION.topic()).setNumPartitions(-1).setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(IDS));
        var request = new CreateTopicsRequestData().setTimeoutMs(3_000);
        request.topics().add(topic);
        var created = new CompletableFuture<AbstractResponse>();
        client(IDS).askUntil(ApiKeys.CREATE_TOPICS, (short) 7, request, response -> response,
            response -> response.errorCounts().containsKey(Errors.NONE), created::complete);
        await(created::isDone, "The topic was not created");
        simulation.runFor(1_000);                           // the followers connect
    }

    void start(int id) {
        var config = BrokerConfig.of(Map.of("node.id", Integer.toString(id), "log.dirs", "on-a-simulated-disk",
            "controller.quorum.voters", "1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093",
            "listeners", "PLAINTEXT://10.0.0.%d:%d,CONTROLLER://10.0.0.%1$d:9093".formatted(id, CLIENT_PORT),
            "controller.listener.names", "CONTROLLER", "offsets.topic.num.partitions", "1",
            "controller.quorum.first.election.unanimous", "false"));        // the printed runs depend on the first election
        node(id).boot(node -> {
            try {
                Broker.start(node.env(), node.loop(), config, broker -> ready.add(id));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    SimNode node(int id) {
        return nodes.get(id - 1);
    }

    void await(BooleanSupplier isDone, String failure) {
        require(simulation.runUntil(isDone, PATIENCE_MS), "%s within a simulated minute.", failure);
    }

    /** Sends a request on a connection of its own. No time passes. */
    CompletableFuture<AbstractResponse> send(int id, ApiMessage request, int version) {
        var response = new CompletableFuture<AbstractResponse>();
        clients.loop().submit(() -> client(List.of(id)).waitingAtMost(PATIENCE_MS)
            .ask(ApiKeys.forId(request.apiKey()), (short) version, request, answer -> answer.ifPresent(response::complete)));
        return response;
    }

    /** Sends a request, and lets time pass until its response arrives. */
    AbstractResponse ask(int id, ApiMessage request, int version) {
        var response = send(id, request, version);
        await(response::isDone, ApiKeys.forId(request.apiKey()).name + " was not answered");
        return response.join();
    }

    SimClient client(List<Integer> ids) {
        return new SimClient(clients.env(), clients.loop(),
            ids.stream().map(id -> node(id).address(CLIENT_PORT)).toArray(InetSocketAddress[]::new));
    }

    /** Returns the in-sync replicas, as broker 1 reports them. */
    List<Integer> inSync() {
        var metadata = (MetadataResponse) ask(1, new MetadataRequestData().setTopics(null), 9);
        return metadata.data().topics().find(PARTITION.topic()).partitions().get(0).isrNodes();
    }
}
