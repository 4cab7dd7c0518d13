package minibroker.zookeeper;

/**
 * The result of a transaction.
 *
 * @param failedPath the path of the first operation that has failed; "" unless the transaction was rejected
 */
public record WriteResult(Outcome outcome, String failedPath) {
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
