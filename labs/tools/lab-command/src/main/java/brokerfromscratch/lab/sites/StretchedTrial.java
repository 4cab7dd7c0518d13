package brokerfromscratch.lab.sites;

import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Listener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * One cluster with a broker on each of three sites. Replication and the quorum pass a link; clients do not. The lost site is the
 * worst one: it has the controller and the leader of the partition.
 */
final class StretchedTrial implements Trial {
    private static final String TOPIC = "readings";
    private static final int SITES = 3;

    @Override
    public List<Cost> run(Path folder, Function<Path, List<String>> command, Duration roundTrip)
            throws IOException, InterruptedException, ExecutionException {
        var plan = ClusterPlan.processes(SITES, command).in(folder).link(Listener.QUORUM).link(Listener.BROKERS);
        try (var cluster = plan.build()) {
            Stream.of(Listener.QUORUM, Listener.BROKERS).flatMap(listener -> cluster.links(listener).stream())
                .forEach(link -> link.delay(roundTrip.dividedBy(2)));
            var cleanup = BrokerCleanup.stopping(cluster.brokers());
            try {
                return List.of(loseOne(cluster));
            } finally {
                cleanup.cancel();
            }
        }
    }

    private static Cost loseOne(BrokerCluster cluster) throws IOException, InterruptedException, ExecutionException {
        cluster.start();
        cluster.awaitAllBrokers();
        var bootstrapServers = cluster.bootstrapServers();
        var lost = cluster.broker(createTopicAtController(bootstrapServers));
        var gateway = new Gateway("gateway", TOPIC, bootstrapServers, null);
        List<Double> writesMs;
        try (gateway) {
            writesMs = gateway.timeWrites();
            gateway.start(RECORDS_PER_SECOND);
            TimeUnit.SECONDS.sleep(SECONDS_BEFORE_THE_LOSS);
            lost.kill();
            gateway.awaitProgress("a new leader");
        }
        var missing = gateway.missingIn(Trial.keys(bootstrapServers, TOPIC));
        return new Cost("one cluster", writesMs, missing, gateway.longestPauseSeconds(), null);
    }

    /** Returns the id of the broker that is both controller and leader. */
    private static int createTopicAtController(String bootstrapServers) throws InterruptedException, ExecutionException {
        try (var admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers))) {
            var controller = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
            var replicas = IntStream.range(0, SITES).mapToObj(i -> (controller - 1 + i) % SITES + 1).toList();
            admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, replicas)))).all().get();
            return controller;
        }
    }
}
