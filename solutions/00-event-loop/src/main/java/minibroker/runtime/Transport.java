package minibroker.runtime;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Access to the network: receives and sends frames, each with its length before it. Belongs to one {@link EventLoop}: all methods
 * except {@link #wakeup} are called on its thread, and every {@link FrameHandler} is called from inside {@link #poll}.
 */
public interface Transport extends Closeable {
    /** Returns the handler for a connection that a peer has opened. Called before its first frame. */
    interface Acceptor {
        FrameHandler accept(Connection connection);

        /**
         * Called when a peer waits to be accepted. Returns false if it must wait longer; then the question is repeated a few
         * milliseconds later. Only the real network asks.
         */
        default boolean makeRoom() {
            return true;
        }

        /** Returns an acceptor that gives the handler of each new connection to {@code wrapper}, and uses the result instead. */
        default Acceptor wrapping(UnaryOperator<FrameHandler> wrapper) {
            var accepting = this;
            return new Acceptor() {
                @Override
                public FrameHandler accept(Connection connection) {
                    return wrapper.apply(accepting.accept(connection));
                }

                @Override
                public boolean makeRoom() {
                    return accepting.makeRoom();
                }
            };
        }

        /** Returns an acceptor that also calls {@code listener} when one of its connections is closed. */
        default Acceptor onClosed(Consumer<Connection> listener) {
            return wrapping(handler -> new FrameHandler() {
                @Override
                public void frame(Connection from, ByteBuffer frame) {
                    handler.frame(from, frame);
                }

                @Override
                public void closed(Connection gone, String why) {
                    handler.closed(gone, why);
                    listener.accept(gone);
                }
            });
        }
    }

    /** An address on which connections are accepted. */
    interface Listening extends Closeable {
        /** The address with its real port, also if port 0 was asked for. */
        InetSocketAddress address();

        @Override
        void close();
    }

    /**
     * Accepts connections.
     *
     * @param maxFrameBytes a frame that announces more than this, or a negative length, closes its connection
     * @throws IOException if the address cannot be bound; the message names it
     */
    Listening listen(InetSocketAddress address, int maxFrameBytes, Acceptor acceptor) throws IOException;

    /**
     * Opens a connection. The address may be unresolved; then its name is resolved first. Never throws: if the connection fails,
     * the handler's {@code closed} is called in a later turn.
     */
    Connection connect(InetSocketAddress address, int maxFrameBytes, FrameHandler handler);

    /**
     * Returns a view of this network whose {@link #listen} and {@link #connect} use TLS. Frames are the same as without it.
     *
     * @param settings Kafka's {@code ssl.*}
     * @throws IOException if the keys cannot be used, or if this network is a simulated one
     */
    default Transport withTls(Map<String, String> settings) throws IOException {
        throw new IOException("only the real network has TLS");
    }

    /**
     * Tries in memory whether a peer with the same settings of TLS could connect to this view under the name {@code host}.
     *
     * @return the subject of the certificate that such a peer would show; empty if it shows none, and without TLS
     * @throws IOException if the handshake fails; the message says why
     */
    default Optional<String> tryTlsWithItself(String host) throws IOException {
        return Optional.empty();
    }

    /**
     * Waits until a frame, a connection or a {@link #wakeup} comes, at most {@code timeoutNanos} (0: does not wait), and delivers
     * what has come. This is the only method in which a loop waits. It may return early.
     *
     * @return the nanoseconds spent waiting, so that the loop can tell how long it has worked
     */
    long poll(long timeoutNanos) throws IOException;

    /** Returns the sum of what {@link #poll} has returned so far, for metrics; 0 if this transport does not keep it. */
    default long waitedNanos() {
        return 0;
    }

    /** Returns how long ago the last {@link #poll} has stopped waiting, for metrics; 0 if this transport does not keep that. */
    default long nanosSinceWaiting(long nowNanos) {
        return 0;
    }

    /** Ends a {@link #poll} that waits; if none does, the next one will not wait. Any thread. */
    void wakeup();

    @Override
    void close();
}
