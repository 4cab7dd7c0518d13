package minibroker.zookeeper;

import java.nio.charset.StandardCharsets;

/**
 * A node of ZooKeeper, as it was when it was read.
 *
 * @param version 0 for a new node; ZooKeeper adds 1 each time the data is set
 * @param owner   the id of the session that has created an ephemeral node; 0 for all other nodes, and if there is no node
 */
public record Node(byte[] data, int version, long owner) {
    static final Node MISSING = new Node(new byte[0], -1, 0);

    public boolean exists() {
        return this != MISSING;
    }

    /** Returns the data as text; "" if the node does not exist. */
    public String text() {
        return new String(data, StandardCharsets.UTF_8);
    }
}
