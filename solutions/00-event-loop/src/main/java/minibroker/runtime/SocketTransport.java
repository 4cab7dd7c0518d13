package minibroker.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The real network: one java.nio selector, on the loop's own thread. No other thread uses a socket, so a request goes from the
 * socket to its handler, and the response back, without a queue in between.
 *
 * <pre>
 *   one poll:   wait for ready sockets ──▶ read, deliver, write ──▶ connections that were paused ──▶ tell handlers what closed
 * </pre>
 *
 * <p>Peers cannot fill the memory. A request that does not fit into a small buffer needs a large one, and those share a
 * limit: when it is reached, connections wait in the order of arrival, and one that has held a large buffer for ten seconds
 * without finishing a request is closed. Responses that their peers do not read have a limit, too: beyond it, the connection
 * that has read nothing for the longest time is closed.
 *
 * <p>Kafka's counterpart is {@code SocketServer}: an acceptor, three network threads and eight request handlers.
 */
public final class SocketTransport implements Transport {
    private static final Logger LOG = LoggerFactory.getLogger(SocketTransport.class);
    private static final long LONG_TURN_MS = 10;
    private static final long CHORES_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_HOLD_NANOS = TimeUnit.SECONDS.toNanos(10);     // a request of 100 MB needs 10 MB/s

    private final Clock clock;
    private final Selector selector;
    private final BufferPool buffers;
    private final BufferPool buffersForResponses = new BufferPool(Long.MAX_VALUE);
    private final WriteCoalescer coalescer = new WriteCoalescer();
    private final ClosingLog log;
    private final FailureLimit failures = new FailureLimit();
    private final RefusalLog refusals = new RefusalLog(LOG::warn);
    private final long maxUnsentBytes;
    private final long maxIdleNanos;
    private final ArrayDeque<SelectionKey> ready = new ArrayDeque<>();
    private final ArrayDeque<SocketConnection> paused = new ArrayDeque<>();
    private final ArrayDeque<SocketConnection> waitingForBuffer = new ArrayDeque<>();
    private final ArrayDeque<SocketConnection> closed = new ArrayDeque<>();
    private final List<SocketListener> pausedListeners = new ArrayList<>();
    private final ExecutorService resolver = Executors.newCachedThreadPool(daemons("minibroker-resolver"));
    private final ExecutorService handshakes = Executors.newSingleThreadExecutor(daemons("minibroker-tls"));
    private final ConcurrentLinkedQueue<Runnable> results = new ConcurrentLinkedQueue<>();     // of these two
    private final HostAddresses hostAddresses = new HostAddresses();
    private TlsChannel.Buffers tlsBuffers;     // null until a connection uses TLS
    private long unsentBytes;          // of all connections
    private long connectionsOpened;    // makes ids unique
    private long nowNanos;             // read once in each poll, which is precise enough here
    private long nextChoresNanos;
    private long acceptAgainNanos;     // counts only while a listener is paused
    private long waitedNanos;

    // A wake-up costs a system call. It is made only when the loop is waiting, or about to.
    private final AtomicBoolean wakeupPending = new AtomicBoolean();
    private volatile boolean waiting;

    /** A transport with plenty of memory that never closes an idle connection. */
    public SocketTransport(Clock clock) throws IOException {
        this(clock, 64 << 20, Long.MAX_VALUE, 0);
    }

    /**
     * @param maxLargeBufferBytes direct memory for requests that do not fit into a small buffer; a request that is larger
     *                            than this closes its connection
     * @param maxUnsentBytes      heap memory for responses that were not sent yet
     * @param maxIdleNanos        a connection that is idle for this long is closed ({@code connections.max.idle.ms}); 0: never
     */
    public SocketTransport(Clock clock, long maxLargeBufferBytes, long maxUnsentBytes, long maxIdleNanos) throws IOException {
        this.clock = clock;
        this.selector = Selector.open();
        this.buffers = new BufferPool(maxLargeBufferBytes);
        this.maxUnsentBytes = maxUnsentBytes;
        this.maxIdleNanos = maxIdleNanos;
        this.nowNanos = clock.nanos();
        this.nextChoresNanos = nowNanos;
        this.log = new ClosingLog(nowNanos, LOG::warn);
    }

    private static ThreadFactory daemons(String name) {
        return Thread.ofPlatform().name(name).daemon().factory();
    }

    // ---- opening ----

    @Override
    public Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) throws IOException {
        return listen(address, maxFrameBytes, acceptor, ConnectionChannel.PLAIN);
    }

    Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor, ConnectionChannel.Opener opener)
            throws IOException {
        var server = ServerSocketChannel.open();
        try {
            return new SocketListener(this, server, address, maxFrameBytes, acceptor, opener);
        } catch (IOException | UnresolvedAddressException e) {
            server.close();
            var why = address.isUnresolved() ? "unknown host" : e.getMessage();
            throw new IOException("cannot listen on " + address + ": " + why, e);
        }
    }

    @Override
    public Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler) {
        return connect(address, maxFrameBytes, handler, ConnectionChannel.PLAIN);
    }

    Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler, ConnectionChannel.Opener opener) {
        var connection = new SocketConnection(this, address, buffersForResponses, maxFrameBytes, opener);
        connection.connect(handler);
        return connection;
    }

    @Override
    public Transport withTls(Map<String, String> settings) throws IOException {
        return new TlsTransport(this, new TlsKeys(settings, clock));
    }

    /** Runs a step of a handshake on another thread, then {@code then} on the loop. No {@code force} must wait for it. */
    void computeForTls(Runnable step, Runnable then) {
        handshakes.execute(() -> {
            try {
                step.run();
            } finally {
                results.add(then);
                wakeup();
            }
        });
    }

    /** Resolves a host name on another thread, because DNS may take many seconds. Then calls {@code then} on the loop. */
    void resolve(InetSocketAddress address, Consumer<List<InetSocketAddress>> then) {
        resolver.execute(() -> {
            var found = lookUp(address);
            results.add(() -> then.accept(hostAddresses.inOrder(found)));
            wakeup();
        });
    }

    /** Returns all addresses of a name, or only the unresolved one if the name is unknown. */
    private static List<InetSocketAddress> lookUp(InetSocketAddress name) {
        try {
            return Stream.of(InetAddress.getAllByName(name.getHostString()))
                    .map(each -> new InetSocketAddress(each, name.getPort())).toList();
        } catch (UnknownHostException e) {
            return List.of(name);
        }
    }

    HostAddresses hostAddresses() {
        return hostAddresses;
    }

    /** {@code localHost:port-remoteHost:port-n}; {@code local} is null while there is no socket. */
    String newId(InetSocketAddress local, InetSocketAddress remote) {
        return "%s-%s-%d".formatted(hostAndPort(local), hostAndPort(remote), connectionsOpened++);
    }

    private static String hostAndPort(InetSocketAddress address) {
        return address == null ? "none" : address.getHostString() + ":" + address.getPort();
    }

    SelectionKey register(SelectableChannel channel, int operations, ReadyHandler attachment) throws IOException {
        channel.configureBlocking(false);
        return channel.register(selector, operations, attachment);
    }

    // ---- one poll ----

    @Override
    public long poll(long timeoutNanos) throws IOException {
        while (someWaitForBuffers() && waitingForBuffer.peek().stopsWaiting()) {
            waitingForBuffer.remove();
        }
        logLongTurn();
        var nothingPaused = paused.isEmpty() && closed.isEmpty();
        var waited = select(nothingPaused ? Math.min(timeoutNanos, nanosUntilOwnWork()) : 0);
        nowNanos = clock.nanos();
        waitedNanos += waited;
        for (var next = results.poll(); next != null; next = results.poll()) {
            next.run();
        }
        for (var key = ready.poll(); key != null; key = ready.poll()) {
            ((ReadyHandler) key.attachment()).selected(key);
        }
        for (int left = paused.size(); left > 0; left--) {         // a connection that is paused again waits for the next poll
            paused.remove().goOn();
        }
        if (!pausedListeners.isEmpty() && nowNanos - acceptAgainNanos >= 0) {
            var listeners = List.copyOf(pausedListeners);
            pausedListeners.clear();
            listeners.forEach(SocketListener::acceptAgain);
        }
        if (nowNanos - nextChoresNanos >= 0) {
            nextChoresNanos = nowNanos + CHORES_INTERVAL_NANOS;
            doChores();
        }
        tellClosed();
        return waited;
    }

    private long nanosUntilOwnWork() {
        var now = clock.nanos();
        return Math.min(nextChoresNanos - now, pausedListeners.isEmpty() ? Long.MAX_VALUE : acceptAgainNanos - now);
    }

    @Override
    public long waitedNanos() {
        return waitedNanos;
    }

    @Override
    public long nanosSinceWaiting(long laterNanos) {
        return laterNanos - nowNanos;
    }

    /** The time since the last select is one turn of the event loop. No request was noticed in that time. */
    private void logLongTurn() {
        var turnMs = TimeUnit.NANOSECONDS.toMillis(clock.nanos() - nowNanos);
        if (turnMs >= LONG_TURN_MS) {
            LOG.debug("a turn of the event loop took {} ms", turnMs);
        }
    }

    @Override
    public void wakeup() {
        if (!wakeupPending.getAndSet(true) && waiting) {
            selector.wakeup();
        }
    }

    /** Fills {@link #ready}; returns the nanoseconds spent waiting. */
    private long select(long timeoutNanos) throws IOException {
        if (timeoutNanos <= 0) {
            selector.selectNow(ready::add);
            wakeupPending.set(false);
            return 0;
        }
        var began = clock.nanos();
        waiting = true;                                    // set before wakeupPending is read; wakeup() does it in the opposite
        if (wakeupPending.get()) {                         // order, so at least one of the two sees what the other has done
            selector.selectNow(ready::add);
        } else {
            selector.select(ready::add, (timeoutNanos - 1) / 1_000_000 + 1);       // rounded up: 0 would mean "forever"
        }
        waiting = false;
        wakeupPending.set(false);
        return clock.nanos() - began;
    }

    private void tellClosed() {
        for (int left = closed.size(); left > 0; left--) {
            closed.remove().tellClosed();
        }
    }

    /** What has to be looked at once a second. */
    private void doChores() {
        for (var connection : openConnections()) {
            if (maxIdleNanos > 0 && nowNanos - connection.lastActiveNanos() >= maxIdleNanos) {
                connection.end("idle");
            } else if (someWaitForBuffers() && connection.holdsLargeBufferFor(MAX_HOLD_NANOS)) {
                connection.close("its request takes too long, and others wait for the memory");
            }
        }
    }

    private List<SocketConnection> openConnections() {
        return selector.keys().stream()
                .map(SelectionKey::attachment)
                .filter(SocketConnection.class::isInstance)
                .map(SocketConnection.class::cast)
                .filter(SocketConnection::isOpen)
                .toList();
    }

    // ---- called by connections and listeners ----

    /** The buffers for requests. Responses that we have asked for have their own, so they never wait for requests to end. */
    BufferPool buffers() {
        return buffers;
    }

    /** For the connection that has its turn. */
    WriteCoalescer coalescer() {
        return coalescer;
    }

    /** For the connection that has its turn. */
    TlsChannel.Buffers tlsBuffers() {
        if (tlsBuffers == null) {
            tlsBuffers = new TlsChannel.Buffers();
        }
        return tlsBuffers;
    }

    RefusalLog refusals() {
        return refusals;
    }

    long nowNanos() {
        return nowNanos;
    }

    /** Reads the clock, whereas {@link #nowNanos} stands still during a poll. */
    long exactNanos() {
        return clock.nanos();
    }

    ClosingLog log() {
        return log;
    }

    FailureLimit failures() {
        return failures;
    }

    boolean someWaitForBuffers() {
        return !waitingForBuffer.isEmpty();
    }

    /** {@code connection} needs a large buffer. It continues when there is one, after those that came before it. */
    void waitForBuffer(SocketConnection connection) {
        waitingForBuffer.add(connection);
    }

    /** {@code connection} has work left. It continues after the other connections have had their turn. */
    void continueLater(SocketConnection connection) {
        paused.add(connection);
    }

    void tellClosedLater(SocketConnection connection) {
        closed.add(connection);
    }

    /** The heap memory of all responses that were not sent yet. */
    long unsentBytes() {
        return unsentBytes;
    }

    void addUnsentBytes(long bytes) {
        unsentBytes += bytes;
    }

    /**
     * Closes connections that do not read their responses, if those take too much memory together. {@code latest} is not closed,
     * because a single response may be larger than the limit.
     */
    void limitUnsentBytes(SocketConnection latest) {
        while (unsentBytes > maxUnsentBytes) {
            var slowest = openConnections().stream()
                    .filter(connection -> connection != latest && connection.hasUnsent())
                    .min(Comparator.comparingLong(SocketConnection::lastActiveNanos));
            if (slowest.isEmpty()) {
                return;
            }
            slowest.get().close("it does not read its response, and others need the memory");
        }
    }

    /** Java keeps a closed socket open until its selector runs again; until then its port would still accept connections. */
    void forgetCancelled() throws IOException {
        selector.selectNow(ready::add);
    }

    /** All paused listeners continue together, when the longest of their pauses is over. */
    void acceptAgainLater(SocketListener listener, long delayMs) {
        var wantedNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(delayMs);
        if (pausedListeners.isEmpty() || wantedNanos - acceptAgainNanos > 0) {
            acceptAgainNanos = wantedNanos;
        }
        pausedListeners.add(listener);
    }

    @Override
    public void close() {
        if (!selector.isOpen()) {
            return;
        }
        for (var key : List.copyOf(selector.keys())) {
            if (key.attachment() instanceof SocketListener listener) {
                listener.close();
            }
        }
        openConnections().forEach(connection -> connection.end("the broker closes its network"));
        resolver.shutdownNow();
        handshakes.shutdownNow();
        while (!closed.isEmpty()) {
            tellClosed();
        }
        try {
            selector.close();
        } catch (IOException e) {
            throw new UncheckedIOException("closing the selector failed", e);
        }
    }
}
