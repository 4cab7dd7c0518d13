package minibroker.runtime;

import java.io.IOException;
import java.io.StreamCorruptedException;
import java.net.InetSocketAddress;
import java.nio.channels.GatheringByteChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.SocketChannel;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * What is between a {@link SocketConnection} and its socket: nothing ({@link Plain}), or TLS ({@link SecureChannel}). The default
 * methods describe a plain socket, which needs no handshake and keeps no bytes. Loop thread only. Kafka: {@code TransportLayer}.
 */
interface ConnectionChannel {
    /** Returned by {@link #advanceHandshake} in place of operations to wait for. */
    int DONE = -1;

    /** Opens channels without TLS. */
    Opener PLAIN = (socket, server, whenReady) -> new Plain(socket);

    /** Creates the channel for a socket. */
    interface Opener {
        /**
         * Returns a channel that has not read or written anything yet.
         *
         * @param server    the address that was connected to; null if the peer has opened the socket
         * @param whenReady is run when the handshake can advance although nothing has happened on the socket
         */
        ConnectionChannel open(SocketChannel socket, InetSocketAddress server, Runnable whenReady) throws IOException;
    }

    /** Hands out the socket itself, because the kernel can send a file only to that. */
    record Plain(SocketChannel socket) implements ConnectionChannel {
        @Override
        public ReadableByteChannel input() {
            return socket;
        }

        @Override
        public GatheringByteChannel output() {
            return socket;
        }
    }

    ReadableByteChannel input();

    GatheringByteChannel output();

    /** Returns true if {@link #advanceHandshake} must be done before the first frame. */
    default boolean hasHandshake() {
        return false;
    }

    /** Continues as far as possible. Returns {@link #DONE}, or the operations of the socket that it must wait for. */
    default int advanceHandshake() throws IOException {
        return DONE;
    }

    /** See {@link Connection#nanosSinceHandshakeStep}. */
    default long nanosSinceHandshakeStep() {
        return Long.MAX_VALUE;
    }

    /** See {@link Connection#certificateName}. Only after the handshake. */
    default Optional<String> certificateName() {
        return Optional.empty();
    }

    /** Returns true if there are bytes to read for which the selector will not call. */
    default boolean hasUnread() throws IOException {
        return false;
    }

    /** Returns true if {@link #output} has taken bytes that the socket has not. */
    default boolean hasUnsent() {
        return false;
    }

    /** Tries again to send those bytes. */
    default void flush() throws IOException {
    }

    /** Returns true if the peer has sent something wrong, and false if the connection has only ended. */
    static boolean isProtocolError(IOException failure) {
        return failure instanceof StreamCorruptedException || failure instanceof SSLException;
    }

    /** Returns what the peer should be sent after such an error, so that it can name the cause. */
    static Optional<OutgoingFrame> answerTo(IOException failure) {
        return failure instanceof UnexpectedTls ? Optional.of(UnexpectedTls.answer()) : Optional.empty();
    }
}
