package brokerfromscratch.brokers;

import brokerfromscratch.brokers.machine.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * A piece of network between clients and one broker, which can be watched, delayed and cut. Both ends are on loopback.
 *
 * <pre>
 *   client ──▶ port() ══ delay ══▶ the broker's port
 * </pre>
 *
 * A client stays on the link only if the broker advertises {@link #port()} in place of its own.
 */
public final class Link implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int MAX_CHUNKS_IN_FLIGHT = 256;
    private static final long LONGEST_PARK_NANOS = 50_000_000;      // so that a long delay does not outlast its connection

    /** Sees the bytes of one connection before they are passed on. Each direction has a thread of its own. */
    public interface Tap {
        Tap NONE = new Tap() { };

        /** Returns the socket whose streams lead to the client: by default its own, or else one with TLS on top of it. */
        default Socket open(Socket client) throws IOException {
            return client;
        }

        default void fromClient(byte[] bytes) {
        }

        default void fromBroker(byte[] bytes) {
        }

        /** Decides what the broker gets for these bytes: by default, the same ones. */
        default void passToBroker(byte[] bytes, Lane lane) throws InterruptedException {
            fromClient(bytes);
            lane.pass(bytes, Duration.ZERO);
        }

        /** Decides what the client gets for these bytes: by default, the same ones. */
        default void passToClient(byte[] bytes, Lane lane) throws InterruptedException {
            fromBroker(bytes);
            lane.pass(bytes, Duration.ZERO);
        }

        /** True while this one connection is cut. When that ends, call {@link Link#heal()}. */
        default boolean isCut() {
            return false;
        }

        /** Notes that the broker has closed the connection before the client did. */
        default void closedByBroker() {
        }

        /** Notes that one side has closed the connection. Each direction calls this once. */
        default void closed() {
        }
    }

    /** One direction of a connection. It keeps the order of its bytes. */
    public interface Lane {
        /** Passes bytes on, after the delay of the link and this one. */
        void pass(byte[] bytes, Duration delay) throws InterruptedException;

        /** Closes the connection when all earlier bytes have arrived. */
        default void hangUp() throws InterruptedException {
            pass(new byte[0], Duration.ZERO);
        }
    }

    /** Bytes on their way. An empty chunk closes the connection, and the last one is always empty. */
    private record Chunk(long dueNanos, byte[] bytes, boolean isLast) {
    }

    /** One end of a connection. Only {@code socket} is closed, because closing TLS waits for a write that is blocked. */
    private record End(Socket socket, Socket streams) {
    }

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    private final ServerSocket entrance;
    private final Thread acceptor;
    private final IntSupplier brokerPort;
    private final Supplier<Tap> taps;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private volatile long delayNanos;
    private boolean cut;

    /** Opens a link from {@code port}, or from a free port if that is 0. {@code taps} is asked once for each connection. */
    public Link(int port, int brokerPort, Supplier<Tap> taps) {
        this(port, () -> brokerPort, taps);
    }

    /** The same for a broker whose port changes. While {@code brokerPort} returns 0, each new connection is closed. */
    public Link(int port, IntSupplier brokerPort, Supplier<Tap> taps) {
        this.brokerPort = brokerPort;
        this.taps = taps;
        try {
            entrance = Ports.listen(port, 128);
        } catch (IOException e) {
            throw new UncheckedIOException("The link cannot listen on port " + port, e);
        }
        acceptor = inBackground(() -> {
            while (!entrance.isClosed()) {
                var client = entrance.accept();
                inBackground(() -> connect(client));
            }
        });
    }

    public int port() {
        return entrance.getLocalPort();
    }

    /** Delays all bytes by this time in each direction, so a round trip takes twice as long. */
    public void delay(Duration oneWay) {
        delayNanos = oneWay.toNanos();
    }

    /**
     * Lets nothing pass until {@link #heal()}. As with a broken cable, no connection is closed, and both sides just wait. If one
     * side gives up or dies in the meantime, its connection ends, and the bytes that were waiting are lost.
     */
    public synchronized void cut() {
        cut = true;
    }

    public synchronized void heal() {
        cut = false;
        notifyAll();
    }

    /** Returns when the port is free. It is in use as long as a thread is inside of {@code accept}. */
    @Override
    public void close() {
        closeQuietly(entrance);
        sockets.forEach(this::drop);
        heal();
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void connect(Socket client) throws IOException {
        sockets.add(client);
        Socket broker;
        try {
            broker = connectToBroker();
        } catch (IOException brokerIsDown) {
            drop(client);
            return;
        }
        sockets.add(broker);
        if (entrance.isClosed()) {
            close();
        }
        var tap = taps.get();
        try {
            var outer = new End(client, tap.open(client));
            var inner = new End(broker, broker);
            carry(outer, inner, tap, true);
            carry(inner, outer, tap, false);
        } catch (IOException noHandshake) {
            drop(client);
            drop(broker);
        }
    }

    private Socket connectToBroker() throws IOException {
        var port = brokerPort.getAsInt();
        if (port == 0) {
            throw new IOException("the broker has no port");
        }
        return new Socket(entrance.getInetAddress(), port);
    }

    private void carry(End from, End to, Tap tap, boolean fromClient) {
        var inFlight = new LinkedBlockingQueue<Chunk>(MAX_CHUNKS_IN_FLIGHT);
        Lane lane = (bytes, delay) -> inFlight.put(new Chunk(System.nanoTime() + delayNanos + delay.toNanos(), bytes, false));
        inBackground(() -> deliver(inFlight, from, to, tap));
        inBackground(() -> {
            var buffer = new byte[CHUNK_BYTES];
            for (int count = read(from, buffer); count > 0; count = read(from, buffer)) {
                var bytes = Arrays.copyOf(buffer, count);
                if (fromClient) {
                    tap.passToBroker(bytes, lane);
                } else {
                    tap.passToClient(bytes, lane);
                }
            }
            if (!fromClient && !from.socket().isClosed()) {
                tap.closedByBroker();
            }
            tap.closed();
            dropIfCut(from.socket(), to.socket(), tap);
            inFlight.put(new Chunk(System.nanoTime() + delayNanos, new byte[0], true));
        });
    }

    /** Takes all chunks up to the end of the stream, also after a failure, so that the reader never waits for room for ever. */
    private void deliver(BlockingQueue<Chunk> inFlight, End from, End to, Tap tap) throws InterruptedException {
        Chunk chunk;
        do {
            chunk = inFlight.take();
            while (chunk.dueNanos() - System.nanoTime() > 0 && !to.socket().isClosed()) {
                // sleep rounds up to whole milliseconds
                LockSupport.parkNanos(Math.min(chunk.dueNanos() - System.nanoTime(), LONGEST_PARK_NANOS));
            }
            waitWhileCut(to.socket(), tap);
            if (chunk.bytes().length == 0 || !write(to, chunk.bytes())) {
                drop(from.socket());
                drop(to.socket());
            }
        } while (!chunk.isLast());
    }

    private synchronized void waitWhileCut(Socket to, Tap tap) throws InterruptedException {
        while ((cut || tap.isCut()) && !to.isClosed()) {
            wait();
        }
    }

    /** Clients reconnect after each timeout, so their old connections would pile up during a long cut. */
    private synchronized void dropIfCut(Socket from, Socket to, Tap tap) {
        if (cut || tap.isCut()) {
            drop(from);
            drop(to);
            notifyAll();
        }
    }

    private static int read(End end, byte[] buffer) {
        try {
            return end.streams().getInputStream().read(buffer);
        } catch (IOException closed) {
            return -1;
        }
    }

    private static boolean write(End end, byte[] bytes) {
        try {
            end.socket().setTcpNoDelay(true);
            end.streams().getOutputStream().write(bytes);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    private void drop(Socket socket) {
        sockets.remove(socket);
        closeQuietly(socket);
    }

    private static void closeQuietly(AutoCloseable socket) {
        try {
            socket.close();
        } catch (Exception alreadyClosed) {
            // nothing is left to release
        }
    }

    private static Thread inBackground(Work work) {
        var thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException | InterruptedException linkIsClosed) {
                // the thread ends with its link
            }
        }, "link");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
