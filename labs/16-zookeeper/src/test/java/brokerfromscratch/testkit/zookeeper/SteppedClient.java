package brokerfromscratch.testkit.zookeeper;

import brokerfromscratch.testkit.check.CheckFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import minibroker.runtime.EventLoop;
import minibroker.runtime.SocketTransport;
import minibroker.runtime.SystemClock;
import minibroker.zookeeper.Node;
import minibroker.zookeeper.Op;
import minibroker.zookeeper.WriteResult;
import minibroker.zookeeper.ZooKeeperClient;
import minibroker.zookeeper.ZooKeeperConfig;

/**
 * A client of ZooKeeper whose event loop runs only during the calls of this class, on the caller's thread. Between them it is
 * paused. Its session ends only with {@link #expire}, so no check depends on the speed of the computer.
 */
public final class SteppedClient implements AutoCloseable {
    private static final int A_DAY_MS = 86_400_000;
    private static final int TIMEOUT_MS = 60_000;
    private static final int MOST_STEPS = 50;

    private final TappedTransport transport;
    private final EventLoop loop;
    private final ZooKeeperClient zooKeeper;
    private int responses;                      // counted in the turn in which the client handles them

    /** Returns when it has a session. */
    public SteppedClient(String connect) {
        var clock = new SystemClock();
        try {
            transport = new TappedTransport(new SocketTransport(clock), () -> loop().submit(() -> responses++));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        loop = new EventLoop(clock, transport);
        zooKeeper = new ZooKeeperClient(loop, transport, ZooKeeperConfig.of(connect, A_DAY_MS));
        zooKeeper.createRoot();
        step();
    }

    public ZooKeeperClient zooKeeper() {
        return zooKeeper;
    }

    public EventLoop loop() {
        return loop;
    }

    public Node read(String path) {
        return resultOf(then -> zooKeeper.read(path, then));
    }

    public WriteResult write(Op... ops) {
        return resultOf(then -> zooKeeper.write(List.of(ops), then));
    }

    /** Makes a call, and runs until it has passed on its result. */
    public <T> T resultOf(Consumer<Consumer<T>> call) {
        var results = new ArrayList<T>();
        var timeout = loop.schedule(TIMEOUT_MS, () -> {
            throw new IllegalStateException("there was no result within " + TIMEOUT_MS + " ms");
        });
        call.accept(result -> {
            results.add(result);
            transport.wakeup();
        });
        while (results.isEmpty()) {
            loop.runOnce();
        }
        timeout.cancel();
        return results.get(0);
    }

    /** Handles the watches and responses that are due, which arrive before that of one more read. False if there were none. */
    public boolean step() {
        var before = responses;
        read("/nothing");
        return responses > before + 1;
    }

    /** Runs until it has nothing left to do. */
    public void settle() {
        race(List.of(this));
    }

    /** Lets these clients take turns, one round trip each, until none has anything left to do. */
    public static void race(List<SteppedClient> clients) {
        for (int steps = 0; steps < MOST_STEPS; steps++) {
            if (!clients.stream().map(SteppedClient::step).toList().contains(true)) {
                return;
            }
        }
        throw new CheckFailure("the requests to ZooKeeper", "a few", "more than " + MOST_STEPS + " in a row",
                "No other client has changed a node meanwhile, so a few requests are enough.");
    }

    /** Ends the session, and with it its ephemeral nodes. The client finds out when it runs again. */
    public void expire() {
        try {
            transport.endSession();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** ZooKeeper receives the next transaction, but the connection fails before the result arrives. */
    public void loseNextResult() {
        transport.loseNextResult();
    }

    @Override
    public void close() {
        transport.close();
    }
}
