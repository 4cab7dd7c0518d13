package brokerfromscratch.playground.replication;

import static brokerfromscratch.playground.replication.NodeIds.BROKERS;
import static brokerfromscratch.playground.replication.NodeIds.CONSUMER;
import static brokerfromscratch.playground.replication.NodeIds.PRODUCER;

import brokerfromscratch.playground.replication.ClusterScene.State;
import brokerfromscratch.playground.replication.ClusterSetup.Option;
import brokerfromscratch.testkit.SimClient;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import minibroker.simulator.SimNode;
import minibroker.simulator.Simulation;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.CreateTopicsResponse;
import org.apache.kafka.common.requests.InitProducerIdResponse;

/** Three brokers with one partition, its producer and its consumer, on a simulated network. */
final class Cluster {
    private static final int LONGEST_START_MS = 30_000;

    final Simulation simulation;
    private final ClusterSetup setup;
    private final List<Machine> machines;
    private final SimNode producerNode;
    private final SimNode consumerNode;
    private final List<Link> cuts = new ArrayList<>();
    private final Traffic traffic = new Traffic(this);
    private final SceneBuilder scenes;
    private ClusterProducer producer;
    private ClusterConsumer consumer;

    /** Starts the brokers, creates the topic, and returns when broker 1 leads it. */
    Cluster(long seed, ClusterSetup setup) {
        this.simulation = new Simulation(seed);
        this.setup = setup;
        this.machines = BROKERS.stream().map(id -> new Machine(id, simulation.addNode("broker-" + id))).toList();
        this.producerNode = simulation.addNode("producer");
        this.consumerNode = simulation.addNode("consumer");
        machines.forEach(Machine::start);
        await(() -> machines.stream().allMatch(machine -> machine.state() == State.RUNNING), "the brokers did not start");
        producerNode.boot(node -> createTopic(Route.clients(node, machines, Route.REQUEST_TIMEOUT_MS).get(2)));
        await(() -> producer != null, "the topic was not created");
        simulation.runFor(200);                            // the followers connect
        machines.forEach(Machine::forceFolders);
        consumerNode.boot(node -> {
            consumer = new ClusterConsumer(new Route(node, machines));
            consumer.poll();
        });
        simulation.network().loseFrames(traffic);
        scenes = new SceneBuilder(machines, setup, new LossDetector(consumerNode, machines));
    }

    private void await(BooleanSupplier isDone, String failure) {
        if (!simulation.runUntil(isDone, LONGEST_START_MS)) {
            throw new IllegalStateException(failure + " within " + LONGEST_START_MS + " virtual ms");
        }
    }

    private void createTopic(SimClient client) {
        var topic = new CreatableTopic().setName(Readings.PARTITION.topic()).setNumPartitions(-1)
            .setReplicationFactor((short) -1);
        topic.assignments().add(new CreatableReplicaAssignment().setBrokerIds(BROKERS.subList(0, setup.number(Option.REPLICAS))));
        configure(topic, "min.insync.replicas", setup.get(Option.MINIMUM));
        configure(topic, "unclean.leader.election.enable", Boolean.toString(setup.isOn(Option.UNCLEAN)));
        if (setup.isOn(Option.FLUSH)) {
            configure(topic, "flush.messages", "1");
        }
        var request = new CreateTopicsRequestData().setTimeoutMs(3_000);
        request.topics().add(topic);
        client.askUntil(ApiKeys.CREATE_TOPICS, (short) 7, request, CreateTopicsResponse.class::cast,
            response -> response.errorCounts().containsKey(Errors.NONE), created -> createProducer(client));
    }

    private static void configure(CreatableTopic topic, String name, String value) {
        topic.configs().add(new CreatableTopicConfig().setName(name).setValue(value));
    }

    private void createProducer(SimClient client) {
        var request = new InitProducerIdRequestData().setTransactionalId(null).setTransactionTimeoutMs(60_000);
        client.askUntil(ApiKeys.INIT_PRODUCER_ID, (short) 4, request, InitProducerIdResponse.class::cast,
            response -> response.error() == Errors.NONE, response -> {
                var route = new Route(producerNode, machines);
                producer = new ClusterProducer(producerNode, route, setup, response.data().producerId());
            });
    }

    /** Makes a move that is possible in the current scene. */
    void make(Move move) {
        switch (move.action()) {
            case SEND -> producer.send();
            case LOSE_RECORD, LOSE_COPY, LOSE_RESPONSE -> traffic.plan(move.action());
            case KILL -> machine(move.first()).kill();
            case POWER -> machine(move.first()).losePower();
            case START -> machine(move.first()).start();
            case PAUSE -> machine(move.first()).pause();
            case RESUME -> machine(move.first()).resume();
            case ISOLATE -> Link.toOtherBrokers(move.first()).forEach(this::cut);
            case REJOIN -> Link.toOtherBrokers(move.first()).forEach(this::heal);
            case CUT -> cut(move.link());
            case HEAL -> heal(move.link());
            case DROP -> traffic.drop(move.first(), move.second());
        }
    }

    private void cut(Link link) {
        if (!isCut(link)) {
            cuts.add(link);
            simulation.network().cut(nodeOf(link.first()), nodeOf(link.second()));
        }
    }

    private void heal(Link link) {
        cuts.remove(link);
        simulation.network().heal(nodeOf(link.first()), nodeOf(link.second()));
    }

    boolean isCut(Link link) {
        return cuts.contains(link);
    }

    ClusterScene look() {
        return scenes.scene(producer.look(), consumer.look(), traffic.look(List.copyOf(cuts)));
    }

    ClusterProducer producer() {
        return producer;
    }

    Machine machine(int id) {
        return machines.get(id - 1);
    }

    private SimNode nodeOf(int id) {
        return id == PRODUCER ? producerNode : machine(id).node;
    }

    int idOf(SimNode node) {
        for (var machine : machines) {
            if (machine.node == node) {
                return machine.id;
            }
        }
        return node == producerNode ? PRODUCER : CONSUMER;
    }
}
