package minibroker.runtime;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ByteChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;

/**
 * Encrypts what is written to a socket, and decrypts what is read from it. The JDK's {@link SSLEngine} does the cryptography;
 * this class moves the bytes. TLS sends them in records of at most 16 KiB, and only a complete record can be decrypted.
 *
 * <pre>
 *   socket ──▶ undecrypted ──▶ engine ──▶ decrypted ──▶ read()          a record:   type  version  length  content
 *   socket ◀── unsent      ◀── engine ◀──────────────── write()                     1     2        2       length
 * </pre>
 *
 * <p>All connections work in the same {@link Buffers}. <b>Invariant:</b> between two calls, this object refers to none of them,
 * and has a copy of what was left over. So an idle connection has no buffer. The selector does not know about these copies: see
 * {@link #hasUnread} and {@link #hasUnsent}. Loop thread only. Kafka: {@code SslTransportLayer}.
 */
final class TlsChannel implements ByteChannel, GatheringByteChannel {
    private static final int HEADER_BYTES = 5;
    private static final int LARGEST_RECORD_BYTES = HEADER_BYTES + (16 << 10) + 2048;          // RFC 5246, section 6.2.3
    private static final int FIRST_TYPE = 20;
    private static final int LAST_TYPE = 23;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /** On the heap, because the JDK's ciphers work on arrays. Each system call moves several records. */
    record Buffers(ByteBuffer received, ByteBuffer decrypted, ByteBuffer fromFile, ByteBuffer encrypted) {
        Buffers() {
            this(ByteBuffer.allocate(128 << 10), ByteBuffer.allocate(LARGEST_RECORD_BYTES), ByteBuffer.allocate(64 << 10),
                    ByteBuffer.allocate(5 * LARGEST_RECORD_BYTES));
        }
    }

    private final SocketChannel socket;
    private final SSLEngine engine;
    private final SocketTransport transport;
    private final Buffers shared;
    private ByteBuffer undecrypted = NOTHING;
    private ByteBuffer decrypted = NOTHING;
    private ByteBuffer unsent = NOTHING;
    private boolean ended;                 // the peer sends no more

    TlsChannel(SocketChannel socket, SSLEngine engine, SocketTransport transport) {
        this.socket = socket;
        this.engine = engine;
        this.transport = transport;
        this.shared = transport.tlsBuffers();
    }

    // ---- reading ----

    @Override
    public int read(ByteBuffer into) throws IOException {
        var start = into.position();
        try {
            if (!hasUnread()) {
                receive(into.remaining());
            }
            while (into.hasRemaining() && (decrypted.hasRemaining() || hasRecord())) {
                if (!decrypted.hasRemaining()) {
                    decryptRecord();
                    answerKeyUpdate();
                }
                var count = Math.min(into.remaining(), decrypted.remaining());
                into.put(decrypted.slice(decrypted.position(), count));
                decrypted.position(decrypted.position() + count);
            }
        } finally {
            keepLeftovers();
        }
        return into.position() == start && ended ? -1 : into.position() - start;
    }

    /** True if {@link #read} has something to return, even if the socket has not. */
    boolean hasUnread() throws SSLException {
        return decrypted.hasRemaining() || hasRecord() || ended;
    }

    /** Gives the engine the next record of the handshake; returns false if that has not arrived yet. */
    boolean readHandshake() throws IOException {
        try {
            if (!hasUnread()) {
                receive(0);
            }
            if (hasRecord()) {
                decryptRecord();
                return true;
            }
            if (ended) {
                throw new EOFException("the peer closed the connection");
            }
            return false;
        } finally {
            keepLeftovers();
        }
    }

    /** Reads little more than is wanted, because the rest has to be copied. */
    private void receive(int wantedBytes) throws IOException {
        var in = shared.received().clear().put(undecrypted);
        undecrypted = NOTHING;
        ended = socket.read(in.limit((int) Math.min(in.capacity(), (long) wantedBytes + LARGEST_RECORD_BYTES))) < 0;
        undecrypted = in.flip();
    }

    private boolean hasRecord() throws SSLException {
        if (undecrypted.remaining() < HEADER_BYTES) {
            return false;
        }
        var type = undecrypted.get(undecrypted.position());
        var bytes = HEADER_BYTES + Short.toUnsignedInt(undecrypted.getShort(undecrypted.position() + 3));
        if (type < FIRST_TYPE || type > LAST_TYPE || bytes > LARGEST_RECORD_BYTES) {
            throw new SSLException("the peer sends plain text where TLS is expected; it needs security.protocol=SSL or SASL_SSL");
        }
        return undecrypted.remaining() >= bytes;
    }

    private void decryptRecord() throws SSLException {
        var result = engine.unwrap(undecrypted, shared.decrypted().clear());
        decrypted = shared.decrypted().flip();
        if (result.getStatus() == SSLEngineResult.Status.CLOSED) {
            ended = true;
            undecrypted = NOTHING;
        } else if (result.bytesConsumed() == 0) {
            throw new SSLException("a record cannot be decrypted: " + result.getStatus());
        }
    }

    /** TLS 1.3 changes its keys now and then. A second handshake, which TLS 1.2 allows, could change the user. */
    private void answerKeyUpdate() throws IOException {
        var status = engine.getHandshakeStatus();
        if (status == HandshakeStatus.NEED_TASK) {
            throw new SSLException("the peer begins a second TLS handshake, which is not allowed");
        }
        if (status == HandshakeStatus.NEED_WRAP && !ended) {
            writeHandshake();
        }
    }

    private void keepLeftovers() {
        undecrypted = undecrypted == shared.received() ? joined(NOTHING, undecrypted) : orNothing(undecrypted);
        decrypted = decrypted == shared.decrypted() ? joined(NOTHING, decrypted) : orNothing(decrypted);
    }

    // ---- writing ----

    /** Takes bytes only while the socket does. Some of those that it has taken may be {@linkplain #hasUnsent unsent}. */
    @Override
    public long write(ByteBuffer[] sources, int offset, int length) throws IOException {
        var wanted = 0L;
        for (int i = offset; i < offset + length; i++) {
            wanted += sources[i].remaining();
        }
        var taken = 0L;
        while (taken < wanted && flush()) {
            var out = shared.encrypted().clear();
            while (taken < wanted && out.remaining() >= LARGEST_RECORD_BYTES) {
                var result = engine.wrap(sources, offset, length, out);
                if (result.bytesProduced() == 0) {
                    throw new EOFException("the peer has ended TLS");
                }
                taken += result.bytesConsumed();
            }
            send(out.flip());
        }
        return taken;
    }

    @Override
    public long write(ByteBuffer[] sources) throws IOException {
        return write(sources, 0, sources.length);
    }

    @Override
    public int write(ByteBuffer source) throws IOException {
        return (int) write(new ByteBuffer[] {source});
    }

    /** Sends a part of a file. The kernel cannot do that alone, and {@link FileChannel#transferTo} would copy 8 KiB at a time. */
    long transferFrom(FileChannel file, long position, long count) throws IOException {
        if (!flush()) {
            return 0;
        }
        var bytes = shared.fromFile().clear();
        if (file.read(bytes.limit((int) Math.min(count, bytes.capacity())), position) < 0) {
            throw new EOFException("a file ends before position " + position);
        }
        return write(bytes.flip());
    }

    /** Sends what the engine itself has for the peer: a part of the handshake, new keys, or an alert. */
    void writeHandshake() throws IOException {
        engine.wrap(NOTHING, shared.encrypted().clear());
        send(shared.encrypted().flip());
    }

    private void send(ByteBuffer records) throws IOException {
        if (!hasUnsent()) {
            socket.write(records);
        }
        if (unsent.remaining() > shared.encrypted().capacity()) {
            throw new SSLException("the peer asks for new keys, but does not read them");
        }
        transport.addUnsentBytes(records.remaining());
        unsent = joined(unsent, records);
    }

    /** Sends what the socket did not take before; returns true if nothing is left. */
    boolean flush() throws IOException {
        if (hasUnsent()) {
            transport.addUnsentBytes(-socket.write(unsent));
            unsent = orNothing(unsent);
        }
        return !hasUnsent();
    }

    boolean hasUnsent() {
        return unsent.hasRemaining();
    }

    @Override
    public boolean isOpen() {
        return socket.isOpen();
    }

    /** Drops what is unsent. Kafka's protocol has a length before each frame, so it needs no alert to mark the end. */
    @Override
    public void close() throws IOException {
        transport.addUnsentBytes(-unsent.remaining());
        unsent = NOTHING;
        socket.close();
    }

    private static ByteBuffer joined(ByteBuffer first, ByteBuffer second) {
        var bytes = first.remaining() + second.remaining();
        return bytes == 0 ? NOTHING : ByteBuffer.allocate(bytes).put(first).put(second).flip();
    }

    private static ByteBuffer orNothing(ByteBuffer bytes) {
        return bytes.hasRemaining() ? bytes : NOTHING;
    }
}
