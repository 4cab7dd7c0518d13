package brokerfromscratch.lab.sites;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Link;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * One cluster with a broker on each of three sites. Replication and the quorum pass a link; clients do not. The lost site is the
 * worst one: it has the controller and the leader of the partition.
 */
final class StretchedTrial implements Trial {
    private static final String TOPIC = "readings";
    private static final List<Integer> IDS = List.of(1, 2, 3);

    @Override
    public List<Cost> run(Path folder, Function<Path, List<String>> command, Duration roundTrip)
            throws IOException, InterruptedException, ExecutionException {
        var ports = BrokerCluster.freePorts(3 * IDS.size());                // three for each broker
        var links = new ArrayList<Link>();
        var toQuorum = IDS.stream().map(id -> link(ports.get(3 * id - 2), roundTrip, links)).toList();
        var voters = IDS.stream().map(id -> id + "@" + toQuorum.get(id - 1)).collect(Collectors.joining(","));
        var brokers = IDS.stream().map(id -> new Broker(folder.resolve("broker-" + id), command,
            settings(id, ports.subList(3 * id - 3, 3 * id), voters, link(ports.get(3 * id - 1), roundTrip, links)))).toList();
        var cleanup = BrokerCleanup.stopping(brokers);
        try {
            return List.of(loseOne(brokers));
        } finally {
            for (var broker : brokers) {
                broker.kill();
            }
            cleanup.now();
            links.forEach(Link::close);
        }
    }

    private static Cost loseOne(List<Broker> brokers) throws IOException, InterruptedException, ExecutionException {
        for (var broker : brokers) {
            broker.launch();
        }
        for (var broker : brokers) {
            broker.awaitReady();
        }
        var bootstrapServers = brokers.stream().map(Broker::bootstrapServers).collect(Collectors.joining(","));
        var lost = brokers.get(createTopicAtController(bootstrapServers) - 1);
        var gateway = new Gateway("gateway", TOPIC, bootstrapServers, null);
        List<Double> writesMs;
        try (gateway) {
            writesMs = gateway.timeWrites();
            gateway.start(RECORDS_PER_SECOND);
            TimeUnit.SECONDS.sleep(SECONDS_BEFORE_THE_LOSS);
            lost.kill();
            var lostNanos = System.nanoTime();
            Trial.await("a new leader", () -> gateway.hasWrittenSince(lostNanos));
        }
        var missing = gateway.missingIn(Trial.keys(bootstrapServers, TOPIC));
        return new Cost("one cluster", writesMs, missing, gateway.longestPauseSeconds(), null);
    }

    /** Returns the id of the broker that is both controller and leader. */
    private static int createTopicAtController(String bootstrapServers) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            var controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
            var replicas = IntStream.range(0, IDS.size()).mapToObj(i -> (controller - 1 + i) % IDS.size() + 1).toList();
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, replicas)))).all().get();
            return controller;
        }
    }

    /** Opens a link to this port, adds it to {@code links}, and returns its address. */
    private static String link(int port, Duration roundTrip, List<Link> links) {
        var link = new Link(0, port, () -> Link.Tap.NONE);
        link.delay(roundTrip.dividedBy(2));
        links.add(link);
        return "127.0.0.1:" + link.port();
    }

    /** @param ports for clients, for the quorum and for replication */
    private static Map<String, String> settings(int id, List<Integer> ports, String voters, String replicationLink) {
        return Map.of(
            "process.roles", "broker,controller",
            "node.id", Integer.toString(id),
            "controller.quorum.voters", voters,
            "controller.listener.names", "CONTROLLER",
            "listeners", "PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d,REMOTE://127.0.0.1:%d".formatted(ports.toArray()),
            "advertised.listeners", "REMOTE://" + replicationLink,
            "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,REMOTE:PLAINTEXT",
            "inter.broker.listener.name", "REMOTE",
            "min.insync.replicas", "2");
    }
}
