package ownbroker;

import java.util.List;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.protocol.ApiMessage;

/** The nodes that share one {@link State}. One of them leads. All methods need the lock. */
interface Cluster {
    int NOBODY = -1;

    /** Applies a request that changes the state when that is safe, and returns its response. */
    ApiMessage commit(Request request);

    /** Returns the ids of all nodes, whether they are running or not. */
    List<Integer> nodeIds();

    /** Returns the nodes that clients should try, with their addresses. */
    List<Node> nodes();

    /** Returns the node that serves the clients, or {@link #NOBODY}. */
    int leaderId();

    /** Returns the number of the latest election that this node knows. */
    int term();

    /** Returns how many entries a node has, as far as this node knows, or -1. */
    int journalSize(int nodeId);

    /** Returns how many entries are committed. */
    int committed();

    /** Returns true if this node serves the clients. */
    boolean isLeader();
}
