package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Link;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import minibroker.BrokerConfig;
import minibroker.EmbeddedBroker;

/**
 * One mini-broker or three in threads of this JVM. Three reach each other only through links, which can be cut.
 *
 * <p>All ports that anybody is told belong to links, and stay open. The ports behind them are chosen again at each start, so it
 * does no harm if another program takes the port of a broker that is down.
 */
final class BrokersInThisJvm implements LinkedBrokers {
    private static final int START_ATTEMPTS = 3;

    private final List<Node> nodes;
    private final Map<String, String> settings;
    private final Path folder;
    private final Set<Set<Integer>> cuts = ConcurrentHashMap.newKeySet();

    BrokersInThisJvm(int count, Map<String, String> settings) {
        this.settings = Map.copyOf(settings);
        this.nodes = IntStream.rangeClosed(1, count).mapToObj(Node::new).toList();
        try {
            this.folder = Files.createTempDirectory("broker-");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void start(List<Integer> advertisedPorts) {
        for (var node : nodes) {
            node.advertisedPort = advertisedPorts.get(node.id - 1);
            if (nodes.size() > 1) {
                node.links.add(node.linkTo(0));
                node.links.add(node.linkTo(1));
            }
        }
        nodes.forEach(Node::launch);
        nodes.forEach(Node::awaitReady);
    }

    @Override
    public int port(int brokerId) {
        var broker = node(brokerId).broker;
        return broker == null ? 0 : broker.port();
    }

    @Override
    public String bootstrapServers() {
        return nodes.stream().map(node -> "127.0.0.1:" + node.advertisedPort).collect(Collectors.joining(","));
    }

    @Override
    public List<Integer> brokerIds() {
        return nodes.stream().map(node -> node.id).toList();
    }

    @Override
    public Path dataOf(int brokerId) {
        return folder.resolve("data-" + brokerId);
    }

    @Override
    public void kill(int brokerId) {
        node(brokerId).end(EmbeddedBroker::kill);
    }

    @Override
    public void stop(int brokerId) {
        node(brokerId).end(EmbeddedBroker::close);
    }

    @Override
    public void restart(int brokerId) {
        stop(brokerId);
        node(brokerId).launch();
        nodes.stream().filter(this::canBecomeReady).forEach(Node::awaitReady);
    }

    private boolean canBecomeReady(Node node) {
        return node.isWorking() && cuts.stream().noneMatch(pair -> pair.contains(node.id))
            && nodes.stream().filter(Node::isWorking).count() > nodes.size() / 2;
    }

    @Override
    public void pause(int brokerId) {
        node(brokerId).broker.pause();
        node(brokerId).isPaused = true;
    }

    @Override
    public void resume(int brokerId) {
        node(brokerId).broker.resume();
        node(brokerId).isPaused = false;
    }

    @Override
    public void cut(int oneBrokerId, int otherBrokerId) {
        cuts.add(Set.of(oneBrokerId, otherBrokerId));
    }

    @Override
    public void heal() {
        cuts.clear();
        nodes.forEach(node -> node.links.forEach(Link::heal));
    }

    @Override
    public Map<String, Map<String, Number>> metrics(int brokerId) {
        return node(brokerId).isWorking() && port(brokerId) != 0 ? node(brokerId).broker.metrics() : Map.of();
    }

    @Override
    public void close() {
        brokerIds().forEach(this::kill);
        nodes.forEach(node -> node.links.forEach(Link::close));
        delete(folder.toFile());
    }

    private static void delete(File file) {
        var entries = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        Stream.ofNullable(entries).flatMap(Stream::of).forEach(BrokersInThisJvm::delete);
        file.delete();
    }

    private Node node(int brokerId) {
        return nodes.get(brokerId - 1);
    }

    /** One broker, through all of its starts. */
    private final class Node {
        private final int id;
        private final List<Link> links = new ArrayList<>();             // for followers, and for the quorum
        private volatile List<Integer> portsForPeers = List.of(0, 0);   // behind those links
        private volatile EmbeddedBroker broker;                         // null while it is down
        private int advertisedPort;
        private boolean isPaused;

        Node(int id) {
            this.id = id;
        }

        Link linkTo(int index) {
            return new Link(0, () -> portsForPeers.get(index),
                () -> new PeerTap(sender -> sender != id && cuts.contains(Set.of(sender, id))));
        }

        boolean isWorking() {
            return broker != null && !isPaused;
        }

        void launch() {
            try {
                portsForPeers = links.isEmpty() ? portsForPeers : BrokerCluster.freePorts(links.size());
                broker = EmbeddedBroker.launch(BrokerConfig.of(links.isEmpty() ? settingsAlone() : settingsInCluster()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Another program can take a free port before the broker has opened it. Then the broker gets other ones. */
        void awaitReady() {
            for (int attempt = 1; ; attempt++) {
                try {
                    broker.awaitReady();
                    return;
                } catch (IOException e) {
                    end(EmbeddedBroker::kill);
                    var causes = Stream.<Throwable>iterate(e, cause -> cause != null, Throwable::getCause);
                    if (attempt == START_ATTEMPTS || causes.noneMatch(BindException.class::isInstance)) {
                        throw new UncheckedIOException(e.getMessage(), e);
                    }
                    launch();
                }
            }
        }

        void end(Consumer<EmbeddedBroker> how) {
            if (broker != null) {
                how.accept(broker);
            }
            broker = null;
            portsForPeers = List.of(0, 0);
            isPaused = false;
        }

        /** The user may choose other listeners. The link is in front of the first one. */
        private Map<String, String> settingsAlone() {
            var listeners = settings.getOrDefault("listeners", "PLAINTEXT://127.0.0.1:0");
            var all = new HashMap<>(Map.of("node.id", "" + id, "log.dirs", dataOf(id).toString(), "listeners", listeners,
                "advertised.listeners", listeners.split(":")[0].strip() + "://127.0.0.1:" + advertisedPort));
            all.putAll(settings);
            return all;
        }

        private Map<String, String> settingsInCluster() {
            var linkPorts = nodes.stream().flatMap(node -> node.links.stream()).map(Link::port).toList();
            var all = BrokerCluster.settings(id, linkPorts, Map.of(
                "log.dirs", dataOf(id).toString(),
                "listeners", "PLAINTEXT://127.0.0.1:0,BROKERS://127.0.0.1:" + portsForPeers.get(0)
                    + ",CONTROLLER://127.0.0.1:" + portsForPeers.get(1),
                "advertised.listeners", "PLAINTEXT://127.0.0.1:" + advertisedPort + ",BROKERS://127.0.0.1:" + links.get(0).port(),
                "listener.security.protocol.map", "PLAINTEXT:PLAINTEXT,BROKERS:PLAINTEXT",
                "inter.broker.listener.name", "BROKERS"));
            all.putAll(settings);
            return all;
        }
    }
}
