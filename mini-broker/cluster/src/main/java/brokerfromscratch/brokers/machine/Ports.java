package brokerfromscratch.brokers.machine;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Decides whether a port is free, and hands out ports that stay free while they are closed: before a node starts, and while it
 * is killed.
 *
 * <p>The system gives ports from 32768 on to clients, so these are below that. They come in blocks, and a process keeps the first
 * port of each of its blocks open until it ends. So other processes that use this class take other blocks.
 */
public final class Ports {
    private static final int LOWEST = 20_000;
    private static final int BLOCK = 100;
    private static final int BLOCKS = 100;
    private static final int MOST_KEPT = 5;                // then the oldest block is given back
    private static final int CONNECT_TIMEOUT_MS = 250;

    private static final List<ServerSocket> KEPT = new ArrayList<>();
    private static int next;                               // a multiple of BLOCK if a new block is needed

    private Ports() {}

    /** Returns free ports. A quorum needs to know its ports before the brokers start. */
    public static synchronized List<Integer> take(int count) throws IOException {
        var ports = new ArrayList<Integer>();
        while (ports.size() < count) {
            if (next % BLOCK == 0) {
                next = keepBlock() + 1;
            }
            if (isFree(next)) {
                ports.add(next);
            }
            next++;
        }
        return ports;
    }

    /** Frees all blocks. {@code RunLoaders} calls this by reflection after each run of checks. */
    static synchronized void release() throws IOException {
        while (!KEPT.isEmpty()) {
            KEPT.remove(0).close();
        }
        next = 0;
    }

    private static int keepBlock() throws IOException {
        var start = ThreadLocalRandom.current().nextInt(BLOCKS);
        for (int i = 0; i < BLOCKS; i++) {
            var first = LOWEST + (start + i) % BLOCKS * BLOCK;
            try {
                KEPT.add(listen(first, 1));
            } catch (IOException inUse) {
                continue;
            }
            if (KEPT.size() > MOST_KEPT) {
                KEPT.remove(0).close();
            }
            return first;
        }
        throw new IOException("no free ports between " + LOWEST + " and " + (LOWEST + BLOCKS * BLOCK));
    }

    /** Returns true if {@link #listen} would succeed now. */
    public static boolean isFree(int port) {
        return whyNotFree(port).isEmpty();
    }

    /** Returns the reason why {@link #listen} would fail now, for a message. */
    public static Optional<String> whyNotFree(int port) {
        try {
            listen(port, 1).close();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Opens a port of 127.0.0.1, unless a client of {@code localhost} already reaches a program there. Binding alone does not
     * show that: macOS lets us bind beside a server on all addresses, and then gives us its local clients.
     *
     * @param port 0 lets the system choose
     */
    public static ServerSocket listen(int port, int backlog) throws IOException {
        if (port != 0 && (answers("127.0.0.1", port) || answers("::1", port))) {
            throw new BindException("another program listens there");
        }
        return new ServerSocket(port, backlog, InetAddress.getByName("127.0.0.1"));
    }

    private static boolean answers(String loopback, int port) {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(loopback, port), CONNECT_TIMEOUT_MS);
            return socket.getLocalPort() != port;          // a client that is given this very port connects to itself
        } catch (IOException refused) {
            return false;
        }
    }
}
