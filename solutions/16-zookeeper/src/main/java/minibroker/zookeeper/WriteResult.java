package minibroker.zookeeper;

import java.util.List;

/**
 * The result of a transaction.
 *
 * @param failedPath the path of the first operation that has failed; "" unless the transaction was rejected
 * @param errorCode  ZooKeeper's number for the reason of that failure; 0 unless the transaction was rejected
 */
public record WriteResult(Outcome outcome, String failedPath, int errorCode) {
    // the errors with which a client loses a race against another one. ZooKeeper: KeeperException.Code
    private static final int NO_NODE = -101;
    private static final int BAD_VERSION = -103;
    private static final int NODE_EXISTS = -110;
    private static final int NOT_EMPTY = -111;

    public WriteResult(Outcome outcome, String failedPath) {
        this(outcome, failedPath, 0);
    }

    /** Returns ZooKeeper's name for the error, such as {@code NoAuth}, or its number. */
    public String error() {
        return switch (errorCode) {
            case NO_NODE -> "NoNode";
            case BAD_VERSION -> "BadVersion";
            case NODE_EXISTS -> "NodeExists";
            case NOT_EMPTY -> "NotEmpty";
            case -102 -> "NoAuth";
            case -108 -> "NoChildrenForEphemerals";
            case -112 -> "SessionExpired";
            case -125 -> "QuotaExceeded";
            default -> "error " + errorCode;
        };
    }

    /** Returns true if the transaction was rejected for another reason than the state of a node, such as a missing permission. */
    boolean isRefusal() {
        return outcome == Outcome.REJECTED && !List.of(NO_NODE, BAD_VERSION, NODE_EXISTS, NOT_EMPTY).contains(errorCode);
    }

    /** Whether the nodes have changed. */
    public enum Outcome {
        /** All operations were carried out. */
        DONE,
        /** An operation has failed, so none was carried out. */
        REJECTED,
        /** There was no response, so the transaction may be done or not. */
        CONNECTION_LOST
    }
}
