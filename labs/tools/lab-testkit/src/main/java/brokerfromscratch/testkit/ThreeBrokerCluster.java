package brokerfromscratch.testkit;

import static org.awaitility.Awaitility.await;

import brokerfromscratch.brokers.ApacheKafka;
import brokerfromscratch.brokers.Broker;
import brokerfromscratch.brokers.BrokerCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.MetadataResponse;

/**
 * Three mini-brokers with the ids 1, 2 and 3. Each topic has three replicas, and {@code acks=all} needs two of them. The cluster
 * works while any one of the brokers is down.
 *
 * <p>All of them are separate processes, or all run in this JVM, or only broker 1 does. Then it uses the learner's classes, and
 * the two others use only finished code. So the learner's code must do its part in a cluster that works, and a stack trace shows
 * its lines.
 */
public final class ThreeBrokerCluster implements Cluster {
    private static final List<Integer> IDS = List.of(1, 2, 3);
    private static final Duration VIEW_INTERVAL = Duration.ofMillis(20);
    private static final short METADATA_VERSION = 12;

    private final List<DataFolder> folders = Stream.generate(DataFolder::create).limit(IDS.size()).toList();
    private final List<Integer> ports;                                     // for clients and for the quorum, broker by broker
    private final Map<Integer, RunningBroker> brokers = new TreeMap<>();

    private ThreeBrokerCluster(Map<String, String> settings, List<Integer> here, boolean isApache) {
        try {
            ports = BrokerCluster.freePorts(2 * IDS.size());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (var id : IDS) {
            var own = BrokerCluster.settings(id, ports, settings);
            var folder = folders.get(id - 1);
            brokers.put(id, here.contains(id) ? new InThisJvm(own, dataOf(id)) : new BrokerProcess(isApache
                    ? new Broker(folder.path(), ApacheKafka.of(ApacheCluster.classPath()), own)
                    : new Broker(folder.path(), ProcessCluster.command(!here.isEmpty()), own)));
        }
    }

    /** Starts three brokers in this JVM with these settings of server.properties. */
    public static ThreeBrokerCluster startHere(Map<String, String> settings) {
        return start(settings, IDS);
    }

    /** Starts three processes of Apache Kafka instead, with the jars that {@link ApacheCluster} uses. */
    public static ThreeBrokerCluster startApache(Map<String, String> settings) {
        return begin(new ThreeBrokerCluster(settings, List.of(), true), List.of());
    }

    /**
     * Starts three brokers with these settings of server.properties.
     *
     * @param here the brokers that run in this JVM. They start after the others. So if it is only broker 1, another one is the
     *     controller. If you kill that one, the next controller needs the vote of broker 1
     */
    static ThreeBrokerCluster start(Map<String, String> settings, List<Integer> here) {
        return begin(new ThreeBrokerCluster(settings, here, false), here);
    }

    private static ThreeBrokerCluster begin(ThreeBrokerCluster cluster, List<Integer> here) {
        try {
            cluster.start(IDS.stream().filter(id -> !here.contains(id)).toList());
            cluster.start(here);
            IDS.forEach(cluster::awaitView);
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void start(List<Integer> ids) {
        ids.forEach(id -> brokers.get(id).launch());
        ids.forEach(id -> brokers.get(id).awaitReady());
    }

    /** Waits until a broker knows that all three are ready. Before that, it rejects topics with a replica on each of them. */
    private void awaitView(int id) {
        await("view of broker " + id).pollDelay(Duration.ZERO).pollInterval(VIEW_INTERVAL).until(() -> {
            try (var connection = RawConnection.to(port(id))) {
                var nobody = new MetadataRequestData().setTopics(List.of());
                var metadata = (MetadataResponse) connection.ask(ApiKeys.METADATA, METADATA_VERSION, nobody);
                return metadata.brokers().size() == IDS.size();
            }
        });
    }

    private int port(int id) {
        return ports.get(2 * id - 2);
    }

    @Override
    public String bootstrapServers() {
        return IDS.stream().map(id -> "127.0.0.1:" + port(id)).collect(Collectors.joining(","));
    }

    @Override
    public List<Integer> brokerIds() {
        return IDS;
    }

    @Override
    public Path dataOf(int brokerId) {
        return folders.get(brokerId - 1).data();
    }

    @Override
    public void kill(int brokerId) {
        brokers.get(brokerId).kill();
    }

    @Override
    public void stop(int brokerId) {
        brokers.get(brokerId).stop();
    }

    @Override
    public void restart(int brokerId) {
        if (brokers.get(brokerId).isAlive()) {
            stop(brokerId);
        }
        start(List.of(brokerId));
    }

    @Override
    public Map<String, Map<String, Number>> metrics(int brokerId) {
        return brokers.get(brokerId) instanceof InThisJvm here && here.isAlive() ? here.broker.join().metrics() : Map.of();
    }

    @Override
    public String lastWords() {
        return brokers.entrySet().stream().filter(broker -> !broker.getValue().lastWords().isEmpty())
                .map(broker -> "broker " + broker.getKey() + ":\n" + broker.getValue().lastWords())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public void close() {
        brokers.values().forEach(RunningBroker::kill);
        folders.forEach(DataFolder::delete);
    }

    /** A broker in a thread of this JVM. */
    private static final class InThisJvm implements RunningBroker {
        private final Map<String, String> settings;
        private CompletableFuture<EmbeddedBroker> broker;                  // null until the first start
        private boolean isAlive;

        InThisJvm(Map<String, String> settings, Path data) {
            this.settings = settings;
            settings.put("log.dirs", data.toString());
        }

        /** The first broker of a cluster is ready only when another one runs, so its start must not block this thread. */
        @Override
        public void launch() {
            isAlive = true;
            broker = CompletableFuture.supplyAsync(() -> {
                try {
                    return EmbeddedBroker.start(BrokerConfig.of(settings));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }, start -> new Thread(start, "start a broker").start());
        }

        @Override
        public void awaitReady() {
            try {
                broker.join();
            } catch (CompletionException e) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
        }

        @Override
        public boolean isAlive() {
            return isAlive;
        }

        @Override
        public void kill() {
            end(EmbeddedBroker::kill);
        }

        @Override
        public void stop() {
            end(EmbeddedBroker::close);
        }

        /** Does nothing if the broker has ended already, or did not start. */
        private void end(Consumer<EmbeddedBroker> how) {
            if (isAlive) {
                isAlive = false;
                broker.exceptionally(failure -> null).thenAccept(started -> {
                    if (started != null) {
                        how.accept(started);
                    }
                }).join();
            }
        }

        /** Returns nothing, because this JVM has already printed it. */
        @Override
        public String lastWords() {
            return "";
        }
    }
}
