package brokerfromscratch.brokers.machine;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Hands out ports that stay free while they are closed: before a node starts, and while it is killed.
 *
 * <p>The system gives ports from 32768 on to clients, so these are below that. They come in blocks, and a process keeps the first
 * port of each of its blocks open until it ends. So other processes that use this class take other blocks.
 */
public final class Ports {
    private static final int LOWEST = 20_000;
    private static final int BLOCK = 100;
    private static final int BLOCKS = 100;
    private static final int MOST_KEPT = 5;                // then the oldest block is given back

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
                KEPT.add(open(first));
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

    public static boolean isFree(int port) {
        try (var probe = open(port)) {
            return probe.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    private static ServerSocket open(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"));
    }
}
