package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntBinaryOperator;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Describes a cluster, and makes it. This is the one way to get a {@link BrokerCluster}.
 *
 * <pre>
 *   try (var cluster = ClusterPlan.threads(3).with(settings).start()) { ... }
 *
 *   ClusterPlan.processes(3, BrokerJar.of(jar)).in(folder).link(Listener.REMOTE).build()
 * </pre>
 *
 * Unless the plan says otherwise, the cluster has free ports and a temporary folder, and three nodes form a quorum. Each method
 * changes the plan, and returns it. A plan makes one cluster.
 */
public final class ClusterPlan {
    /** One node with its ports, and with the links that lead to some of them. */
    record Member(Node node, Map<Listener, Integer> ports, Map<Listener, Link> links) {
        /** Returns the port that others connect to. */
        int entrance(Listener listener) {
            return links.containsKey(listener) ? links.get(listener).port() : ports.get(listener);
        }
    }

    private final int size;
    private final Node.Kind kind;
    private final Set<Listener> listeners = EnumSet.of(Listener.CLIENTS);
    private final Map<Listener, IntFunction<Link.Tap>> taps = new EnumMap<>(Listener.class);
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final List<Member> members = new ArrayList<>();
    private List<Integer> ports = List.of();
    private List<Integer> latecomers = List.of();
    private IntBinaryOperator voterPorts = (id, voter) -> members.get(voter - 1).entrance(Listener.QUORUM);
    private boolean portsMove;
    private Path folder;                                        // null for a temporary one
    private String zooKeeper;                                   // null without
    private Security security;                                  // null without

    /** Plans nodes with the ids 1 to {@code size}. */
    public ClusterPlan(int size, Node.Kind kind) {
        if (size != 1 && size != BrokerCluster.THREE) {
            throw new IllegalArgumentException("a cluster has one broker or three, not " + size);
        }
        this.size = size;
        this.kind = kind;
        if (size > 1) {
            withQuorum();
        }
    }

    /** Plans mini-brokers in this JVM. */
    public static ClusterPlan threads(int size) {
        return new ClusterPlan(size, (id, folder, settings) -> new ThreadNode(folder, settings));
    }

    /** Plans processes. {@code command} returns the command line for a server.properties; see {@link BrokerJar}. */
    public static ClusterPlan processes(int size, Function<Path, List<String>> command) {
        return new ClusterPlan(size, (id, folder, settings) -> new Broker(folder, command, settings));
    }

    /** Plans processes of Apache Kafka, whose jars are on this class path. */
    public static ClusterPlan apache(int size, String classPath) {
        return processes(size, ApacheKafka.of(classPath)).withQuorum().with(ApacheKafka.shareStateOn(size));
    }

    public int size() {
        return size;
    }

    /** Puts the files of node N into {@code folder/broker-N}, where they stay after the cluster's end. */
    public ClusterPlan in(Path folder) {
        this.folder = folder;
        return this;
    }

    /**
     * Chooses the ports. Each node gets an equal share of the list, and takes one for each {@link Listener} that it has, followed
     * by one for its link, if any. It gets a free port for a 0, and when its share is used up.
     */
    public ClusterPlan at(List<Integer> ports) {
        this.ports = List.copyOf(ports);
        return this;
    }

    /** Adds settings of server.properties for all nodes. They replace those that the plan chooses. */
    public ClusterPlan with(Map<String, String> more) {
        settings.putAll(more);
        return this;
    }

    /** Gives also a single node a quorum, which Apache Kafka needs. */
    public ClusterPlan withQuorum() {
        listeners.add(Listener.QUORUM);
        return this;
    }

    /** Lets three nodes use ZooKeeper in place of a quorum. */
    public ClusterPlan withZooKeeper(String connect) {
        listeners.remove(Listener.QUORUM);
        zooKeeper = connect;
        return this;
    }

    public ClusterPlan secured(Security security) {
        this.security = security;
        return this;
    }

    /** Gives each node this listener behind a {@link Link}, whose port it advertises. */
    public ClusterPlan link(Listener listener) {
        return link(listener, id -> Link.Tap.NONE);
    }

    /** The same. {@code tap} gets the id of the node, once for each connection. */
    public ClusterPlan link(Listener listener, IntFunction<Link.Tap> tap) {
        listeners.add(listener);
        taps.put(listener, tap);
        return this;
    }

    /** Gives each node its own list of voters. {@code portOfOther} gets the node's id, and that of another voter. */
    public ClusterPlan withOwnVoters(IntBinaryOperator portOfOther) {
        var usual = voterPorts;
        voterPorts = (id, voter) -> (id == voter ? usual : portOfOther).applyAsInt(id, voter);
        return this;
    }

    /** Chooses the ports behind the links again at each start, so that another program may take those of a node that is down. */
    public ClusterPlan withMovingPorts() {
        portsMove = true;
        return this;
    }

    /** Lets the other nodes found the cluster before this one starts, so that one of them is the first controller. */
    public ClusterPlan startingLast(int id) {
        latecomers = List.of(id);
        return with(Map.of("controller.quorum.first.election.unanimous", "false"));
    }

    /** Returns the running cluster, or else leaves nothing behind. Its processes are killed at the latest when this JVM ends. */
    public BrokerCluster start() {
        return start(security == null);
    }

    /** The same without asking the nodes whether they know each other, because a half-built broker cannot answer. */
    public BrokerCluster startWithoutRequests() {
        return start(false);
    }

    private BrokerCluster start(boolean canAsk) {
        BrokerCluster cluster;
        try {
            cluster = build();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cluster.startOrClose(latecomers, canAsk);
        return cluster;
    }

    /** Returns the cluster with open links, but starts no node. */
    public BrokerCluster build() throws IOException {
        if (!members.isEmpty()) {
            throw new IllegalStateException("this plan has made its cluster already");
        }
        var root = folder == null ? Files.createTempDirectory("broker-") : folder;
        var cluster = new BrokerCluster(members, root, folder == null);
        try {
            for (int id = 1; id <= size; id++) {
                add(id, root.resolve("broker-" + id));
            }
            chooseMissingPorts();
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    private void add(int id, Path nodeFolder) {
        var node = kind.create(id, nodeFolder, lastPort -> settingsOf(id, lastPort));
        var member = new Member(node, new ConcurrentHashMap<>(), new EnumMap<>(Listener.class));
        members.add(member);
        var share = ports.subList((id - 1) * ports.size() / size, id * ports.size() / size).iterator();
        for (var listener : listeners) {
            member.ports().put(listener, share.hasNext() ? share.next() : 0);
            if (taps.containsKey(listener)) {
                member.links().put(listener, new Link(share.hasNext() ? share.next() : 0, () -> behindLink(member, listener),
                    () -> taps.get(listener).apply(id)));
            }
        }
    }

    private int behindLink(Member member, Listener listener) {
        if (portsMove && !member.node().isRunning()) {
            return 0;
        }
        return portsMove && listener == Listener.CLIENTS ? member.node().port() : member.ports().get(listener);
    }

    /** A port must be known before the start if a voter or a link needs it. Only a plain single node chooses its own. */
    private void chooseMissingPorts() throws IOException {
        if (size > 1 || listeners.size() > 1 || !taps.isEmpty()) {
            var free = Ports.take(size * listeners.size()).iterator();
            members.forEach(member -> member.ports().replaceAll((listener, port) -> port == 0 ? free.next() : port));
        }
    }

    private NodeSettings settingsOf(int id, int lastPort) {
        var member = members.get(id - 1);
        if (portsMove) {
            move(member);
        } else if (member.ports().get(Listener.CLIENTS) == 0) {
            member.ports().put(Listener.CLIENTS, lastPort);
        }
        var all = NodeSettings.of(id);
        listeners.forEach(listener -> all.listen(listener, member.ports().get(listener), member.entrance(listener)));
        if (listeners.contains(Listener.QUORUM)) {
            all.quorum(IntStream.rangeClosed(1, size).mapToObj(voter -> voterPorts.applyAsInt(id, voter)).toList());
        }
        if (zooKeeper != null) {
            all.zooKeeper(zooKeeper);
        }
        return (security == null ? all : security.applyTo(all)).with(settings);
    }

    private static void move(Member member) {
        try {
            var free = Ports.take(member.links().size()).iterator();
            member.links().keySet().forEach(linked -> member.ports().put(linked, linked == Listener.CLIENTS ? 0 : free.next()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
