package minibroker.simulator;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.SplittableRandom;
import java.util.TreeMap;
import minibroker.runtime.Connection;
import minibroker.runtime.FrameHandler;
import minibroker.runtime.Transport;

/**
 * The network of one simulated process. A poll never waits; it delivers what the current event has brought. The real
 * transport catches exceptions from a handler to protect the other connections. This one does not, because a simulation
 * should make such bugs visible.
 */
final class SimTransport implements Transport {
    private final SimProcess process;
    private final SimNetwork network;
    private final SplittableRandom random;
    private final TreeMap<Integer, SimListener> listeners = new TreeMap<>();       // by port
    private final ArrayDeque<SimConnection> ready = new ArrayDeque<>();
    private final ArrayDeque<SimConnection> closed = new ArrayDeque<>();

    SimTransport(SimProcess process, SimNetwork network, SplittableRandom random) {
        this.process = process;
        this.network = network;
        this.random = random;
    }

    @Override
    public Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) throws IOException {
        var port = address.getPort() != 0 ? address.getPort() : network.newPort();
        var listener = new SimListener(process.node().address(port), maxFrameBytes, acceptor);
        if (listeners.putIfAbsent(port, listener) != null) {
            throw new IOException("cannot listen on " + address + ": Address already in use");
        }
        return listener;
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler) {
        var connection = newConnection(network.newPort(), address, maxFrameBytes);
        connection.handledBy(handler);
        network.connect(connection, address);
        return connection;
    }

    @Override
    public long poll(long timeoutNanos) {
        for (int left = ready.size(); left > 0; left--) {
            ready.remove().deliver();
        }
        for (int left = closed.size(); left > 0; left--) {
            closed.remove().notifyClosed();
        }
        return 0;
    }

    @Override
    public void wakeup() {
        process.wakeup();
    }

    @Override
    public void close() {
        listeners.clear();
        network.closeAll(process);
        while (!closed.isEmpty()) {
            closed.remove().notifyClosed();
        }
    }

    // ---- for the network and the connections ----

    boolean hasArrivals() {
        return !ready.isEmpty() || !closed.isEmpty();
    }

    void ready(SimConnection connection) {
        ready.add(connection);
        process.wakeup();
    }

    void notifyClosedLater(SimConnection connection) {
        closed.add(connection);
        process.wakeup();
    }

    /** Returns the listener on {@code port}, or null. */
    SimListener listener(int port) {
        return listeners.get(port);
    }

    SimConnection newConnection(int localPort, InetSocketAddress remote, int maxFrameBytes) {
        return new SimConnection(process, network, random.split(), localPort, remote, maxFrameBytes);
    }

    /** A port on which a process accepts connections. */
    final class SimListener implements Listening {
        private final InetSocketAddress address;
        private final int maxFrameBytes;
        private final Acceptor acceptor;

        private SimListener(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) {
            this.address = address;
            this.maxFrameBytes = maxFrameBytes;
            this.acceptor = acceptor;
        }

        /** Creates this side's end of a connection from {@code client}. */
        SimConnection accept(InetSocketAddress client) {
            var connection = newConnection(address.getPort(), client, maxFrameBytes);
            process.trace("accept", connection.id(), 0, 0);
            connection.handledBy(acceptor.accept(connection));
            return connection;
        }

        @Override
        public InetSocketAddress address() {
            return address;
        }

        @Override
        public void close() {
            listeners.remove(address.getPort(), this);
        }
    }
}
