package minibroker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import minibroker.runtime.BackgroundWorker;
import minibroker.runtime.DirectoryStorage;
import minibroker.runtime.Environment;
import minibroker.runtime.EventLoop;
import minibroker.runtime.SocketTransport;
import minibroker.runtime.Storage;
import minibroker.runtime.SystemClock;

/**
 * Runs one broker with the real network, file system and clock of this machine. The thread that calls {@link #run} becomes
 * the event-loop thread and owns the broker. Any thread may call the other methods.
 */
final class BrokerRunner {
    private final BrokerConfig config;
    private final boolean sharesJvm;
    private final SocketTransport transport;
    private final EventLoop loop;
    private final BackgroundWorker worker;
    private final List<Storage> storages = new ArrayList<>();
    private final Environment env;
    private final CompletableFuture<Broker> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile boolean killed;
    private volatile CompletableFuture<Void> pause = CompletableFuture.completedFuture(null);       // is done when it has ended
    private JmxPublisher jmx;                            // null until the broker is ready; loop thread only

    /** @param sharesJvm true if other brokers may run in this JVM; then each name in JMX ends with this one's address */
    BrokerRunner(BrokerConfig config, boolean sharesJvm) throws IOException {
        this.config = config;
        this.sharesJvm = sharesJvm;
        var clock = new SystemClock();
        var directBytes = Runtime.getRuntime().maxMemory();        // Java allows as much direct memory as heap memory
        this.transport = new SocketTransport(clock, Math.min(config.maxBufferedBytes(), directBytes / 2),
                Heap.shareBytes(), TimeUnit.MILLISECONDS.toNanos(config.connectionsMaxIdleMs()));
        this.loop = new EventLoop(clock, transport);
        this.worker = new BackgroundWorker(loop);
        var random = new SplittableRandom(new SecureRandom().nextLong());
        for (var path : config.logDirs()) {
            storages.add(DirectoryStorage.at(Path.of(path)));
        }
        this.env = new Environment(clock, random, storages.get(0), transport, worker);
    }

    /** Returns a future that completes when the broker can answer clients, or with the exception that stopped its start. */
    CompletableFuture<Broker> ready() {
        return ready;
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    /**
     * Runs the broker until {@link #stop} or {@link #kill}. An exception that no code may catch also ends it, and is
     * rethrown.
     */
    void run() throws IOException {
        try {
            serve(Broker.start(env, storages, loop, config, this::started));
        } catch (IOException | RuntimeException | Error e) {
            ready.completeExceptionally(e);
            throw e;
        } finally {
            ready.completeExceptionally(new IOException("it was ended before it was ready"));
            if (jmx != null) {
                jmx.close();
            }
            transport.close();
            worker.close();
            storages.forEach(Storage::abandon);          // after a clean stop, segments that wait for their deletion are open
            ended.complete(null);
        }
    }

    private void started(Broker broker) {
        var address = broker.address().getHostString() + ":" + broker.address().getPort();
        jmx = new JmxPublisher(this::metrics, sharesJvm ? ",broker=\"" + address + "\"" : "");
        if (sharesJvm || JmxPublisher.hasReader()) {     // the program around an embedded broker may ask at any time
            broker.expectReaderOfMetrics();
        }
        ready.complete(broker);
        jmx.start();
    }

    /** Asks the event loop of a broker that is ready for a copy of its metrics. */
    CompletableFuture<Map<String, Map<String, Number>>> metrics() {
        return CompletableFuture.supplyAsync(() -> DiskMetrics.addedTo(ready.join().metrics()), loop::submit);
    }

    private void serve(Broker broker) throws IOException {
        var stopped = false;
        try {
            loop.run();
            stopped = !killed;
        } catch (CancellationException e) {                  // killed during a pause: the rest of that turn must not run
            if (!killed) {
                throw e;
            }
        } finally {
            if (stopped) {
                broker.shutdown();
            } else {
                broker.abandon();
            }
        }
    }

    /** Blocks the event loop until {@link #resume}. Returns when it is blocked, or has ended. */
    synchronized void pause() {
        if (pause.isDone()) {
            var blocked = new CompletableFuture<Void>();
            var end = new CompletableFuture<Void>();
            pause = end;
            loop.submit(() -> {
                blocked.complete(null);
                end.join();
            });
            await(CompletableFuture.anyOf(blocked, ended));
        }
    }

    void resume() {
        pause.complete(null);
    }

    /** Stops the broker cleanly. Returns when everything is on disk, including the marker of a clean shutdown. */
    void stop() {
        resume();
        if (ready.isDone() && !ready.isCompletedExceptionally()) {
            loop.submit(() -> ready.join().leaveCluster(loop::stop));
        } else {
            loop.stop();
        }
        await(ended);
    }

    /** Simulates SIGKILL as far as that is possible inside a process: nothing more is flushed, and no marker is written. */
    void kill() {
        killed = true;
        loop.stop();
        pause.cancel(false);
        await(ended);
    }

    private static void await(CompletableFuture<?> halted) {
        try {
            halted.get(30, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new UncheckedIOException(new IOException("the broker did not stop within 30 s"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
