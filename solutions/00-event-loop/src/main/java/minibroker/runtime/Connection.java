package minibroker.runtime;

import java.net.InetSocketAddress;
import java.util.Optional;

/** An open connection to a peer. Loop thread only. */
public interface Connection {
    /** Unique while the broker runs: {@code localHost:port-remoteHost:port-n}, the format that Kafka uses. */
    String id();

    InetSocketAddress remoteAddress();

    /** Sends a frame; frames are sent in the order of the calls. If the connection is closed, the frame is only released. */
    void send(OutgoingFrame frame);

    /**
     * Ends the handling of the frame that was delivered last, and asks for the next one. Until then no other frame is delivered,
     * and the bytes of this one stay valid. So a peer that sends requests faster than they are handled is slowed down by its own
     * socket. Does nothing if the connection is closed.
     */
    void resume();

    /**
     * Gives back the buffer of the frame that was delivered last: its bytes may be overwritten. The next frame still waits for
     * {@link #resume}. For handlers that wait long before they reply, because other connections need the memory.
     */
    default void release() {}

    /**
     * Reads nothing until {@link #resume}. So if the peer closes the connection meanwhile, this frame stays valid, and those that
     * follow it are still delivered.
     */
    default void pauseReading() {}

    /**
     * Closes immediately; frames that were not sent are dropped. The handler's {@code closed} is called once, in a later
     * poll.
     */
    void close(String why);

    /** Like {@link #close}, but without a line in the log. */
    default void end(String why) {
        close(why);
    }

    /** Returns false if the log should leave out this failure of a handler, because a peer can cause it again and again. */
    default boolean mayLog(Throwable failure) {
        return true;
    }

    /** Lowers the listener's limit for the next frames, for example until the peer has logged in; a larger value restores it. */
    default void limitFrames(int maxFrameBytes) {}

    /** False while the socket connects, and during the handshake of TLS. No frame is delivered or sent before. */
    default boolean isEstablished() {
        return true;
    }

    /** Returns how long ago this side last computed for the handshake of TLS: 0 while it does, the maximum if it never has. */
    default long nanosSinceHandshakeStep() {
        return Long.MAX_VALUE;
    }

    /** Returns the subject of the peer's TLS certificate, such as {@code CN=alice,O=harbour}, if it has shown a trusted one. */
    default Optional<String> certificateName() {
        return Optional.empty();
    }
}
