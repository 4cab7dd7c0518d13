package minibroker.runtime;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static java.nio.channels.SelectionKey.OP_CONNECT;
import static java.nio.channels.SelectionKey.OP_READ;
import static java.nio.channels.SelectionKey.OP_WRITE;

/**
 * One socket. It avoids system calls: frames are written immediately, and the selector is asked for help only when the socket is
 * full; small responses to requests that came together are written together.
 *
 * <p>Invariants: at most one frame is being handled; frames are sent in the order of {@link #send}; each is released exactly
 * once; the handler is never called from inside one of its own calls to this class. Loop thread only.
 */
final class SocketConnection implements Connection, ReadyHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SocketConnection.class);
    private static final int FRAMES_PER_TURN = 16;     // then the other connections have their turn
    private static final long NANOS_PER_TURN = TimeUnit.MILLISECONDS.toNanos(10);      // the same, if the frames take long

    private final SocketTransport transport;
    private InetSocketAddress remoteAddress;
    private List<InetSocketAddress> otherAddresses = List.of();        // of the same host name; tried after a refusal
    private final FrameReader reader;
    private final ConnectionChannel.Opener opener;
    private final boolean sharesBuffers;   // with other connections that may have to wait
    private final ArrayDeque<OutgoingFrame> outgoing = new ArrayDeque<>();
    private FrameHandler handler = (connection, frame) -> {};
    private String id;
    private SocketChannel channel;     // null, like key, until attached
    private SelectionKey key;
    private ConnectionChannel bytes = new ConnectionChannel.Plain(null);       // reads and writes the socket, once attached
    private boolean connecting;        // until the end of the handshake, if there is one
    private boolean untried;           // the address comes from a host name, and no frame has come from it yet
    private boolean handling;          // a frame was delivered, and resume() was not called yet
    private boolean released;          // the bytes of that frame are no longer needed
    private boolean readingPaused;     // until that frame is handled
    private boolean delivering;        // inside handler.frame(), or writing what it has sent
    private boolean coalescing;        // the transport's WriteCoalescer holds responses of this connection, until its turn ends
    private boolean waitingForBuffer;  // the next frame needs a large buffer, and there is no room for one
    private String closedBecause;      // null while open
    private long lastActiveNanos;
    private long lastFrameNanos;       // when the last frame was finished, or when the buffer was taken, if that was later

    SocketConnection(SocketTransport transport, InetSocketAddress remoteAddress, BufferPool buffers, int maxFrameBytes,
            ConnectionChannel.Opener opener) {
        this.opener = opener;
        this.transport = transport;
        this.sharesBuffers = buffers == transport.buffers();
        this.remoteAddress = remoteAddress;
        this.reader = new FrameReader(buffers, maxFrameBytes);
        this.lastActiveNanos = transport.nowNanos();
    }

    /** Takes over a socket that the peer opened. */
    void accepted(SocketChannel channel, Transport.Acceptor acceptor) throws IOException {
        configure(channel);
        attach(channel, null);
        guarded(() -> handler = acceptor.accept(this));
    }

    /** Opens a socket. If that fails, the handler's {@code closed} is called in a later turn. */
    void connect(FrameHandler handler) {
        this.handler = handler;
        id = transport.newId(null, remoteAddress);         // if there will never be a socket
        if (remoteAddress.isUnresolved()) {
            connecting = true;
            untried = true;
            transport.resolve(remoteAddress, this::open);
        } else {
            open(List.of(remoteAddress));
        }
    }

    /** Connects to the first of these addresses that does not refuse. */
    void open(List<InetSocketAddress> addresses) {
        if (!isOpen()) {
            return;                                        // closed while its name was being resolved
        }
        var address = addresses.get(0);
        remoteAddress = address;
        otherAddresses = addresses.subList(1, addresses.size());
        guarded(() -> {
            if (address.isUnresolved()) {
                throw new IOException("unknown host " + address.getHostString());
            }
            channel = SocketChannel.open();                // assigned first, so that close() finds it whatever fails now
            configure(channel);
            connecting = true;
            channel.connect(address);
            attach(channel, address);
            establish();
        });
    }

    /** A peer may listen on only one address of its name, such as localhost. So one refusal does not show that it is gone. */
    private void refused() throws IOException {
        if (otherAddresses.isEmpty()) {
            end(FrameHandler.REFUSED);
        } else {
            transport.hostAddresses().failed(remoteAddress);
            channel.close();
            open(otherAddresses);
        }
    }

    /** Call this before connecting: macOS rejects options once a connection is refused, which would hide the refusal. */
    private static void configure(SocketChannel channel) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);     // a response must not wait for the next one
        channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    }

    /** @param server null if the peer has opened the socket */
    private void attach(SocketChannel channel, InetSocketAddress server) throws IOException {
        this.channel = channel;
        id = transport.newId((InetSocketAddress) channel.getLocalAddress(), remoteAddress);
        key = transport.register(channel, connecting ? OP_CONNECT : OP_READ, this);
        bytes = opener.open(channel, server, () -> guarded(this::establish));
        connecting |= bytes.hasHandshake();
    }

    /** Continues to connect. When that is done, sends the frames that have waited. */
    private void establish() throws IOException {
        if (!isOpen() || !channel.finishConnect()) {
            return;
        }
        var awaited = bytes.advanceHandshake();
        connecting = awaited != ConnectionChannel.DONE;
        key.interestOps(connecting ? awaited : OP_READ);
        if (!connecting) {
            flush();
            if (bytes.hasUnread()) {
                transport.continueLater(this);
            }
        }
    }

    // ---- called by the handler ----

    @Override
    public String id() {
        return id;
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return remoteAddress;
    }

    @Override
    public boolean isEstablished() {
        return !connecting;
    }

    @Override
    public long nanosSinceHandshakeStep() {
        return bytes.nanosSinceHandshakeStep();
    }

    @Override
    public Optional<String> certificateName() {
        return connecting ? Optional.empty() : bytes.certificateName();
    }

    @Override
    public boolean mayLog(Throwable failure) {
        return transport.failures().admits(failure, transport.nowNanos());
    }

    @Override
    public void limitFrames(int maxFrameBytes) {
        reader.limit(maxFrameBytes);
    }

    @Override
    public void send(OutgoingFrame frame) {
        if (!isOpen()) {
            frame.release();
            return;
        }
        outgoing.add(frame);
        transport.addUnsentBytes(frame.heapBytes());
        if (outgoing.size() == 1 && !connecting) {
            lastActiveNanos = transport.nowNanos();        // from now on we wait for the peer to read
            if (!delivering) {
                guarded(this::flush);
            }
        }
    }

    @Override
    public void resume() {
        if (!isOpen()) {
            return;
        }
        if (!handling) {
            throw new IllegalStateException("broken invariant: " + id + " was resumed, but no frame is being handled");
        }
        release();
        handling = false;
        released = false;
        readingPaused = false;
        lastActiveNanos = transport.nowNanos();
        if (!delivering) {
            transport.continueLater(this);
        }
    }

    @Override
    public void release() {
        if (isOpen() && handling && !released) {
            released = true;
            lastFrameNanos = transport.nowNanos();
            reader.done();
        }
    }

    @Override
    public void pauseReading() {
        readingPaused = handling;
    }

    @Override
    public void close(String why) {
        if (isOpen()) {
            transport.log().closed(id, why, transport.nowNanos());
            end(why);
        }
    }

    @Override
    public void end(String why) {
        if (!isOpen()) {
            return;
        }
        closedBecause = why;
        if (untried) {
            transport.hostAddresses().failed(remoteAddress);
        }
        try (var socket = channel; var output = bytes.output()) {      // closing it cancels the key, too
            writeCoalesced();              // responses to earlier requests are still sent
        } catch (IOException e) {
            LOG.debug("{}: closing the socket failed", id, e);
        }
        while (!outgoing.isEmpty()) {
            releaseFirst();
        }
        transport.tellClosedLater(this);
    }

    // ---- called by the transport ----

    @Override
    public void selected(SelectionKey key) {
        if (isOpen()) {
            if (!handling || key.isWritable()) {           // a peer that sends requests but reads no response counts as idle
                lastActiveNanos = transport.nowNanos();
            }
            guarded(() -> react(key.readyOps()));
        }
    }

    /** Continues after {@link SocketTransport#continueLater}: delivers the frames that are in the buffer, and reads again. */
    void goOn() {
        if (isOpen() && !handling) {
            want(OP_READ, true);
            guarded(() -> deliverAndRead(bytes.hasUnread()));
        }
    }

    /** Tries again to get a large buffer; returns true if this connection need not wait for one any longer. */
    boolean stopsWaiting() {
        if (isOpen()) {
            guarded(() -> waitingForBuffer = !reader.makeRoom(true));
        }
        if (isOpen() && waitingForBuffer) {
            return false;
        }
        lastFrameNanos = transport.nowNanos();
        transport.continueLater(this);
        return true;
    }

    /** The last call: the buffer is released after it, and with it the frame that the handler may still be working on. */
    void tellClosed() {
        try {
            handler.closed(this, closedBecause);
        } catch (RuntimeException e) {
            LOG.error("{}: the handler failed when it was told that the connection is closed", id, e);
        } finally {
            reader.release();
        }
    }

    boolean isOpen() {
        return closedBecause == null;
    }

    /** When this connection was last active. A peer that waits for a response, or for memory, counts as active. */
    long lastActiveNanos() {
        return outgoing.isEmpty() && (handling || waitingForBuffer) ? transport.nowNanos() : lastActiveNanos;
    }

    /** True if the peer has not read all that was sent to it. */
    boolean hasUnsent() {
        return !outgoing.isEmpty() || bytes.hasUnsent();
    }

    /** True if this connection has held a large buffer for {@code nanos} without finishing a frame. */
    boolean holdsLargeBufferFor(long nanos) {
        return reader.holdsLargeBuffer() && transport.nowNanos() - lastFrameNanos >= nanos;
    }

    // ---- inside ----

    private void react(int readyOps) throws IOException {
        if (connecting) {
            establish();
            return;
        }
        if ((readyOps & OP_WRITE) != 0) {
            flush();
        }
        if ((readyOps & OP_READ) != 0) {
            if (handling) {
                readAhead();
            } else {
                deliverAndRead(true);
            }
        }
    }

    /** Delivers complete frames and reads more, until there is nothing left or the other connections should have their turn. */
    private void deliverAndRead(boolean readable) throws IOException {
        var mayRead = readable;
        var frames = 0;
        var beganNanos = transport.exactNanos();
        while (isOpen() && !handling) {
            var frame = reader.next();
            if (frame == null && !mayRead) {
                break;
            } else if (frame == null) {
                mayRead = read();
            } else if (mayGoOn(frames++, beganNanos)) {
                deliver(frame);
            } else {
                transport.continueLater(this);
                break;
            }
        }
        writeCoalesced();
        if (bytes.hasUnsent()) {
            want(OP_WRITE, true);
        }
    }

    private boolean mayGoOn(int frames, long beganNanos) {
        if (frames == 0) {
            return true;
        }
        return frames < FRAMES_PER_TURN && transport.exactNanos() - beganNanos < NANOS_PER_TURN;
    }

    private void deliver(ByteBuffer frame) throws IOException {
        untried = false;
        handling = true;
        delivering = true;
        try {
            handler.frame(this, frame);
            if (!outgoing.isEmpty()) {
                flushOrCoalesce();
            }
        } finally {
            delivering = false;
        }
    }

    /** If more requests have come already, their responses are written together with this one. */
    private void flushOrCoalesce() throws IOException {
        if ((coalescing || reader.hasMore()) && outgoing.size() == 1) {
            coalescing = true;
            if (outgoing.peek().writeTo(transport.coalescer())) {
                releaseFirst();
                return;
            }
        }
        writeCoalesced();
        flush();
    }

    /** Writes the responses that were collected. If the socket does not take all of them, the rest is sent before all else. */
    private void writeCoalesced() throws IOException {
        if (coalescing) {
            coalescing = false;
            var rest = transport.coalescer().drainTo(bytes.output());
            if (rest != null) {
                outgoing.addFirst(socket -> {
                    socket.write(rest);
                    return !rest.hasRemaining();
                });
                want(OP_WRITE, true);
            }
        }
    }

    /** Reads once; returns true if the socket probably holds more bytes. */
    private boolean read() throws IOException {
        if (!reader.holdsLargeBuffer()) {
            lastFrameNanos = transport.nowNanos();
        }
        if (!reader.makeRoom(!sharesBuffers || !transport.someWaitForBuffers())) {
            waitingForBuffer = true;
            want(OP_READ, false);
            transport.waitForBuffer(this);
            return false;
        }
        if (!reader.read(bytes.input())) {
            end("the peer closed the connection");
        }
        return reader.isFull() || bytes.hasUnread();
    }

    /** Reads while a frame is being handled, as far as there is room: this is how we notice that the peer has gone. */
    private void readAhead() throws IOException {
        var mayRead = !released && !readingPaused;
        var open = !mayRead || reader.isFull() || reader.read(bytes.input());
        if (!open && !hasUnsent()) {
            end("the peer closed the connection");
        } else if (!open || !mayRead || reader.isFull()) {
            want(OP_READ, false);          // until resume(); the peer may still read the response that is being sent
        }
    }

    private void flush() throws IOException {
        bytes.flush();
        while (!outgoing.isEmpty() && outgoing.peek().writeTo(bytes.output())) {
            releaseFirst();
        }
        want(OP_WRITE, hasUnsent());
        if (hasUnsent()) {
            transport.limitUnsentBytes(this);
        }
    }

    private void releaseFirst() {
        var frame = outgoing.remove();
        transport.addUnsentBytes(-frame.heapBytes());
        frame.release();
    }

    private void want(int operation, boolean wanted) {
        if (isOpen() && !connecting) {     // while it connects, establish() decides what the key waits for
            key.interestOps(wanted ? key.interestOps() | operation : key.interestOps() & ~operation);
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /**
     * Whatever goes wrong with one connection closes only that connection. This includes a lack of memory: what the handler of
     * this connection has created can be collected afterwards. Any other {@code Error} ends the loop.
     */
    private void guarded(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            if (ConnectionChannel.isProtocolError(e)) {
                ConnectionChannel.answerTo(e).ifPresent(this::send);
                close(e.getMessage());
            } else if (connecting && e instanceof ConnectException && !e.toString().contains("timed out")) {
                guarded(this::refused);                    // its message differs between systems and languages
            } else {
                end(e.getMessage() != null ? e.getMessage() : e.toString());
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            if (mayLog(e)) {
                LOG.error("{}: closing the connection, because its handler failed", id, e);
            }
            end("the handler failed: " + e);
        }
    }
}
