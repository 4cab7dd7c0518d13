package minibroker.runtime;

import java.nio.ByteBuffer;

/** Handles the frames of a connection. Called on the loop's thread. */
public interface FrameHandler {
    /** The reason that {@link #closed} gets if nothing listens at any address of the peer, or if a firewall pretends that. */
    String REFUSED = "Connection refused";

    /**
     * Handles one complete frame, without its length prefix. The bytes are a slice of the connection's buffer: they are valid
     * until {@link Connection#resume}, {@link Connection#release} or {@link #closed}, and are overwritten afterwards. Copy what
     * you need for longer.
     */
    void frame(Connection connection, ByteBuffer frame);

    /**
     * Called exactly once when the connection is closed, also if it could never be opened. This may happen while a frame is being
     * handled: a peer that closes the connection before the response does not want it.
     */
    default void closed(Connection connection, String why) {}
}
