package workbook.availability;

import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCleanup;
import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.brokers.Pause;
import brokerfromscratch.testkit.Clients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * Plays one row. Both values are tried at the same time, with a topic and a producer each. If the brokers have the setting, there
 * are two clusters, one after the other.
 */
record FailureRun(Failure failure) {
    /** How many records are acknowledged before the fault. */
    private static final int BEFORE = 10;

    /** Prints what happens. Returns true if the setting has made a difference. */
    boolean play() throws Exception {
        System.out.printf("%s: %s%n%n", failure.name(), failure.what());
        var seen = new ArrayList<Observation>();
        if (failure.with().where() == Setting.Where.BROKER) {
            for (var value : failure.values()) {
                System.out.printf("  with %s%n", value);
                seen.addAll(play(List.of(value)));
            }
        } else {
            seen.addAll(play(failure.values()));
        }
        return report(seen.get(0), seen.get(1));
    }

    private List<Observation> play(List<Setting> values) throws Exception {
        var folder = Files.createTempDirectory(Path.of(System.getProperty("lab.folder")), "brokers-");
        var plain = BrokerJar.of(Path.of(System.getProperty("mini-broker.jar")));
        var command = failure.fault() instanceof Failure.WithPause ? Pause.allowedIn(plain) : plain;
        var plan = ClusterPlan.processes(3, command).in(folder).with(failure.settings(Setting.Where.BROKER, values.get(0)));
        var cluster = (failure.fault() instanceof Failure.BehindProxies ? plan.link(Listener.QUORUM) : plan).build();
        BrokerCleanup.stopping(cluster.brokers());                  // after Ctrl-C
        try {
            cluster.start();
            cluster.awaitAllBrokers();
            try (var clients = Clients.of(cluster.bootstrapServers())) {
                return observe(cluster, clients, values);
            }
        } finally {
            cluster.close();                                // kills the brokers, because nobody needs their data
        }
    }

    private List<Observation> observe(BrokerCluster cluster, Clients clients, List<Setting> values) throws Exception {
        var replicas = replicas(clients);
        var writers = new ArrayList<Writer>();
        for (var value : values) {
            var topic = "records-" + (writers.size() + 1);
            clients.createTopic(topic(topic, value, replicas));
            writers.add(new Writer(cluster.bootstrapServers(), value, topic, failure.settings(Setting.Where.PRODUCER, value)));
        }
        for (var writer : writers) {
            writer.start();
            writer.awaitMore(BEFORE);
        }
        var stage = new Stage(cluster, clients, replicas, writers);
        try {
            failure.fault().strike(stage);
            stage.awaitWrites();
            var seen = new ArrayList<Observation>();
            for (var writer : writers) {
                seen.add(writer.end());
            }
            return seen;
        } finally {
            cluster.brokers().forEach(Broker::resume);      // the clients would wait for a paused one when they close
        }
    }

    /** Returns the three brokers. The controller is the last one. */
    private static List<Integer> replicas(Clients clients) throws Exception {
        var controller = clients.controller();
        return Stream.of(1, 2, 3).sorted(Comparator.comparing(id -> id == controller)).toList();
    }

    private NewTopic topic(String name, Setting value, List<Integer> replicas) {
        var settings = failure.settings(Setting.Where.TOPIC, value);
        var count = Integer.parseInt(Optional.ofNullable(settings.remove(Setting.REPLICATION_FACTOR)).orElse("3"));
        return new NewTopic(name, Map.of(0, replicas.subList(0, count))).configs(settings);
    }

    private boolean report(Observation without, Observation with) {
        var names = "  %-" + Math.max(without.setting().toString().length(), with.setting().toString().length()) + "s";
        System.out.printf("%n" + names + "  acknowledged  missing  stored twice  given up  no write for%n", "");
        for (var seen : List.of(without, with)) {
            System.out.printf(names + "  %12d  %7d  %12d  %8d  %10.1f s%n", seen.setting(), seen.acknowledged(), seen.missing(),
                seen.twice(), seen.givenUp(), seen.stoppedSeconds());
        }
        var differs = failure.effect().differs(without, with);
        if (!differs) {
            System.out.printf("%nThis time, %s did not make the difference that the book describes.%n", with.setting());
        }
        return differs;
    }
}
