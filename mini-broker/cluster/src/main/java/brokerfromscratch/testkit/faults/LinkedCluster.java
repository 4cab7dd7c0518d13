package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.ClusterPlan;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.brokers.Listener;
import brokerfromscratch.brokers.Topics;
import brokerfromscratch.testkit.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import minibroker.testing.Fault;
import minibroker.testing.NextRequests;
import minibroker.testing.TestCluster;

/**
 * A cluster with a link in front of each broker, on which rules and observers see the requests of clients. The brokers advertise
 * the ports of the links, so a client never finds a way around them. It is closed at the latest when the JVM ends.
 * Any thread may call it.
 */
public final class LinkedCluster implements Cluster, TestCluster {
    private static final List<Listener> BETWEEN_BROKERS = List.of(Listener.QUORUM, Listener.BROKERS);

    private final BrokerCluster brokers;
    private final Set<Set<Integer>> cuts = ConcurrentHashMap.newKeySet();
    private final Topics topics;
    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final List<Observer> observers = new CopyOnWriteArrayList<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private final Set<Integer> down = ConcurrentHashMap.newKeySet();
    private final Thread atExit = new Thread(this::end, "close a cluster");
    private boolean needsRepair;                                    // guarded by this
    private volatile boolean isClosed;

    private LinkedCluster(ClusterPlan plan, int port, boolean canBeCut) {
        plan.link(Listener.CLIENTS, id -> new RuleTap(id, rules, observers)).withMovingPorts().at(IntStream
            .rangeClosed(1, plan.size()).flatMap(id -> IntStream.of(0, BrokerCluster.port(port, id))).boxed().toList());
        if (canBeCut) {
            BETWEEN_BROKERS.forEach(listener ->
                plan.link(listener, id -> new PeerTap(sender -> sender != id && cuts.contains(Set.of(sender, id)))));
        }
        brokers = plan.start();
        topics = new Topics(brokerIds(), id -> isWorking(id) ? brokers.node(id).port() : 0);
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /**
     * Starts one mini-broker or three in this JVM, with these settings of server.properties.
     *
     * @param port that of the first broker; the others add 100 and 200. With 0, all get free ports
     */
    public static LinkedCluster inThisJvm(int count, int port, Map<String, String> settings) {
        return new LinkedCluster(ClusterPlan.threads(count).with(settings), port, count > 1);
    }

    /** Starts other nodes. They reach each other directly, so {@link #cut} is not possible. */
    public static LinkedCluster start(ClusterPlan plan, int port) {
        return new LinkedCluster(plan, port, false);
    }

    private boolean isWorking(int brokerId) {
        return brokers.node(brokerId).isRunning() && !paused.contains(brokerId);
    }

    @Override
    public String bootstrapServers() {
        return brokers.bootstrapServers();
    }

    @Override
    public List<Integer> brokerIds() {
        return brokers.brokerIds();
    }

    @Override
    public Path dataOf(int brokerId) {
        return brokers.dataOf(existing(brokerId));
    }

    @Override
    public synchronized Map<String, Map<String, Number>> metrics(int brokerId) {
        return isWorking(existing(brokerId)) ? brokers.metrics(brokerId) : Map.of();
    }

    @Override
    public void createTopic(String name, int partitions, Map<String, String> settings) {
        topics.create(name, partitions, settings);
    }

    @Override
    public int leader(String topic, int partition) {
        return topics.leader(topic, partition);
    }

    // ---- faults of brokers ----

    @Override
    public synchronized void kill(int brokerId) {
        brokers.kill(existing(brokerId));
        ended(brokerId);
    }

    @Override
    public synchronized void stop(int brokerId) {
        brokers.stop(existing(brokerId));
        ended(brokerId);
    }

    private void ended(int brokerId) {
        down.add(brokerId);
        paused.remove(brokerId);
        needsRepair = true;
    }

    @Override
    public synchronized void restart(int brokerId) {
        ended(existing(brokerId));
        brokers.stop(brokerId);
        brokers.launch(brokerId);
        brokerIds().stream().filter(this::canBecomeReady).forEach(brokers::awaitReady);
        down.remove(brokerId);
    }

    private boolean canBecomeReady(int brokerId) {
        return isWorking(brokerId) && cuts.stream().noneMatch(pair -> pair.contains(brokerId))
            && brokerIds().stream().filter(this::isWorking).count() > brokerIds().size() / 2;
    }

    @Override
    public synchronized void pause(int brokerId) {
        if (down.contains(existing(brokerId))) {
            throw new IllegalStateException("broker " + brokerId + " cannot be paused, because it is down");
        }
        if (!paused.contains(brokerId)) {
            brokers.pause(brokerId);
            paused.add(brokerId);
            needsRepair = true;
        }
    }

    @Override
    public synchronized void resume(int brokerId) {
        if (paused.remove(existing(brokerId))) {
            brokers.node(brokerId).resume();
        }
    }

    @Override
    public synchronized void cut(int oneBrokerId, int otherBrokerId) {
        if (existing(oneBrokerId) == existing(otherBrokerId)) {
            throw new IllegalArgumentException("a cut is between two different brokers");
        }
        if (brokers.links(Listener.BROKERS).isEmpty()) {
            throw new UnsupportedOperationException("this cluster's network cannot be cut");
        }
        cuts.add(Set.of(oneBrokerId, otherBrokerId));
        needsRepair = true;
    }

    @Override
    public synchronized void heal() {
        cuts.clear();
        BETWEEN_BROKERS.forEach(listener -> brokers.links(listener).forEach(Link::heal));
    }

    @Override
    public synchronized void repair() {
        rules.forEach(Rule::cancel);
        if (needsRepair && !isClosed) {
            heal();
            paused.forEach(this::resume);
            down.forEach(this::restart);
            if (brokers.isReplicated()) {
                topics.awaitAllBrokers();
            }
            needsRepair = false;
        }
    }

    // ---- faults of requests ----

    @Override
    public NextRequests next(int count, String kind) {
        return Selection.of(this, count, kind);
    }

    Fault add(Rule rule) {
        rules.removeIf(Rule::isOver);
        rules.add(rule);
        return rule;
    }

    /** Shows the requests of all clients to an observer, until the returned action is run. */
    public Runnable observe(Observer observer) {
        observers.add(observer);
        return () -> observers.remove(observer);
    }

    /** Returns this id if the cluster has such a broker. */
    int existing(int brokerId) {
        if (isClosed) {
            throw new IllegalStateException("this cluster is closed");
        }
        if (!brokerIds().contains(brokerId)) {
            throw new IllegalArgumentException("there is no broker %d, only %s".formatted(brokerId, brokerIds()));
        }
        return brokerId;
    }

    @Override
    public void close() {
        end();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException exiting) {
            // the hook runs, and finds nothing to do
        }
    }

    private synchronized void end() {
        if (!isClosed) {
            isClosed = true;
            brokers.links(Listener.CLIENTS).forEach(Link::close);
            brokers.close();
        }
    }

    @Override
    public String toString() {
        return "the cluster at " + bootstrapServers();
    }
}
