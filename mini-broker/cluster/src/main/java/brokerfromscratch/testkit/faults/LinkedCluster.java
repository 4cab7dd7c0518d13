package brokerfromscratch.testkit.faults;

import brokerfromscratch.brokers.BrokerCluster;
import brokerfromscratch.brokers.Link;
import brokerfromscratch.testkit.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import minibroker.testing.Fault;
import minibroker.testing.NextRequests;
import minibroker.testing.TestCluster;

/**
 * A cluster with a link in front of each broker, on which rules and observers see the requests of clients. The brokers advertise
 * the ports of the links, so a client never finds a way around them. It is closed at the latest when the JVM ends.
 * Any thread may call it.
 */
public final class LinkedCluster implements Cluster, TestCluster {
    private static final int BETWEEN_PORTS = 100;                   // as with lab run

    private final LinkedBrokers brokers;
    private final Topics topics;
    private final List<Link> links = new CopyOnWriteArrayList<>();
    private final List<Rule> rules = new CopyOnWriteArrayList<>();
    private final List<Observer> observers = new CopyOnWriteArrayList<>();
    private final Set<Integer> paused = ConcurrentHashMap.newKeySet();
    private final Set<Integer> down = ConcurrentHashMap.newKeySet();
    private final Thread atExit = new Thread(this::end, "close a cluster");
    private boolean needsRepair;                                    // guarded by this
    private volatile boolean isClosed;

    private LinkedCluster(LinkedBrokers brokers) {
        this.brokers = brokers;
        this.topics = new Topics(brokers.brokerIds(), id -> paused.contains(id) ? 0 : brokers.port(id));
    }

    /**
     * Starts one mini-broker or three in this JVM, with these settings of server.properties.
     *
     * @param port that of the first broker; the others add 100 and 200. With 0, all get free ports
     */
    public static LinkedCluster inThisJvm(int count, int port, Map<String, String> settings) {
        if (count != 1 && count != BrokerCluster.THREE) {
            throw new IllegalArgumentException("a cluster has one broker or three, not " + count);
        }
        return start(new BrokersInThisJvm(count, settings), port);
    }

    /** Starts these brokers behind links. */
    public static LinkedCluster start(LinkedBrokers brokers, int port) {
        var cluster = new LinkedCluster(brokers);
        Runtime.getRuntime().addShutdownHook(cluster.atExit);
        try {
            for (var id : brokers.brokerIds()) {
                cluster.links.add(new Link(port == 0 ? 0 : port + BETWEEN_PORTS * (id - 1), () -> brokers.port(id),
                    () -> new RuleTap(id, cluster.rules, cluster.observers)));
            }
            brokers.start(cluster.links.stream().map(Link::port).toList());
            cluster.awaitAllBrokers();
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private void awaitAllBrokers() {
        if (brokerIds().size() > 1) {
            topics.awaitAllBrokers();
        }
    }

    @Override
    public String bootstrapServers() {
        return String.join(",", links.stream().map(link -> "127.0.0.1:" + link.port()).toList());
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
        return brokers.metrics(existing(brokerId));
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
        brokers.restart(brokerId);
        down.remove(brokerId);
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
            brokers.resume(brokerId);
        }
    }

    @Override
    public synchronized void cut(int oneBrokerId, int otherBrokerId) {
        if (existing(oneBrokerId) == existing(otherBrokerId)) {
            throw new IllegalArgumentException("a cut is between two different brokers");
        }
        brokers.cut(oneBrokerId, otherBrokerId);
        needsRepair = true;
    }

    @Override
    public synchronized void heal() {
        brokers.heal();
    }

    @Override
    public synchronized void repair() {
        rules.forEach(Rule::cancel);
        if (needsRepair && !isClosed) {
            heal();
            paused.forEach(this::resume);
            down.forEach(this::restart);
            awaitAllBrokers();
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
            links.forEach(Link::close);
            brokers.close();
        }
    }

    @Override
    public String toString() {
        return "the cluster at " + bootstrapServers();
    }
}
