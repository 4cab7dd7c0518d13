package brokerfromscratch.testkit.outside;

import brokerfromscratch.brokers.Link;
import brokerfromscratch.brokers.machine.Ports;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/**
 * The network between the nodes in the {@link Examination}. It knows nothing of their protocol: each node has its own list of
 * voters, in which the others are behind {@link Link}s that only this node uses.
 *
 * <pre>
 *   node 1 ──▶ port(1, 2) ══▶ node 2's own address among the voters ◀══ port(3, 2) ◀── node 3
 * </pre>
 *
 * A cut is silence: nothing is refused or closed. Its bytes wait, and arrive when it ends, even if their sender has given up and
 * closed the connection, as with TCP. Only a node that is down refuses connections. One thread at a time may change it.
 */
final class Network {
    /** The caller of a connection that no cut affects. */
    static final int A_CLIENT = -1;
    /** The caller of a connection that a node has opened, if it is not known which. */
    static final int SOME_NODE = 0;

    private final int nodes;
    private final List<Integer> ports;
    private final Map<Integer, List<Link>> linksTo = new HashMap<>();
    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private Set<Integer> mute = Set.of();
    private Set<Integer> deaf = Set.of();
    private volatile Duration delay = Duration.ZERO;

    Network(int nodes) throws IOException {
        this.nodes = nodes;
        this.ports = Ports.take(nodes * nodes);
    }

    /** Returns the port that one node has for another one in its list of voters. */
    int port(int caller, int node) {
        return ports.get((caller - 1) * nodes + node - 1);
    }

    /** Opens the links to a node that starts. */
    void open(int node, int voterPort) {
        var links = linksTo.computeIfAbsent(node, first -> new ArrayList<>());
        for (int other = 1; other <= nodes; other++) {
            var caller = other;
            if (caller != node) {
                links.add(new Link(port(caller, node), () -> {
                    waitWhile(() -> isHeld(caller, node));       // the node must not see a new connection through a cut
                    return voterPort;
                }, () -> tap(() -> caller, node, Link.Tap.NONE)));
            }
        }
    }

    /** Closes the links to a node that is down. */
    void close(int node) {
        linksTo.getOrDefault(node, List.of()).forEach(Link::close);
        linksTo.remove(node);
    }

    /** Replaces all cuts. What the {@code mute} nodes send is held, and so is what is sent to the {@code deaf} ones. */
    void cut(Set<Integer> mute, Set<Integer> deaf) {
        lock.lock();
        try {
            this.mute = Set.copyOf(mute);
            this.deaf = Set.copyOf(deaf);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Delays all that nodes send to each other from now on. */
    void delay(Duration oneWay) {
        delay = oneWay;
    }

    /** Ends all cuts, so that no thread waits any longer, and closes all links. */
    void close() {
        List.copyOf(linksTo.keySet()).forEach(this::close);
        cut(Set.of(), Set.of());
    }

    /**
     * Returns a tap that applies the cuts and the delay to one connection. Kafka and the finished broker need it also on the
     * links of the clients, because they replicate there.
     *
     * @param caller returns who has opened the connection, as far as {@code watcher} has found out
     */
    Link.Tap tap(IntSupplier caller, int node, Link.Tap watcher) {
        return new Link.Tap() {
            @Override
            public void passToBroker(byte[] bytes, Link.Lane lane) throws InterruptedException {
                watcher.fromClient(bytes);
                pass(bytes, caller.getAsInt(), node, lane);
            }

            @Override
            public void passToClient(byte[] bytes, Link.Lane lane) throws InterruptedException {
                watcher.fromBroker(bytes);
                pass(bytes, node, caller.getAsInt(), lane);
            }

            @Override
            public void closedByBroker() {
                watcher.closedByBroker();
            }

            @Override
            public void closed() {
                var other = caller.getAsInt();
                waitWhile(() -> isHeld(other, node) || isHeld(node, other));
            }
        };
    }

    private void pass(byte[] bytes, int from, int to, Link.Lane lane) throws InterruptedException {
        waitWhile(() -> isHeld(from, to));
        lane.pass(bytes, isBetweenNodes(from, to) ? delay : Duration.ZERO);
    }

    private boolean isHeld(int from, int to) {
        return isBetweenNodes(from, to) && (mute.contains(from) || deaf.contains(to));
    }

    private static boolean isBetweenNodes(int from, int to) {
        return from != to && from != A_CLIENT && to != A_CLIENT;
    }

    private void waitWhile(BooleanSupplier isCut) {
        lock.lock();
        try {
            while (isCut.getAsBoolean()) {
                changed.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }
}
