package minibroker.transaction;

/** How far the current transaction of a producer has come. The ordinal is the number in {@code __transaction_state}. */
public enum TransactionState {
    /** The producer has started, and has not begun a transaction yet. */
    EMPTY("Empty"),
    /** The transaction has partitions, and can still end either way. */
    ONGOING("Ongoing"),
    /** It is committed, but some partitions may lack their marker. */
    PREPARE_COMMIT("PrepareCommit"),
    /** It is aborted, but some partitions may lack their marker. */
    PREPARE_ABORT("PrepareAbort"),
    /** It is committed, and all partitions have their marker. */
    COMPLETE_COMMIT("CompleteCommit"),
    /** It is aborted, and all partitions have their marker. */
    COMPLETE_ABORT("CompleteAbort");

    private final String protocolName;

    TransactionState(String protocolName) {
        this.protocolName = protocolName;
    }

    /** Returns the name that tools show. */
    public String protocolName() {
        return protocolName;
    }

    /** Returns true while the markers are being written. */
    public boolean isPrepared() {
        return this == PREPARE_COMMIT || this == PREPARE_ABORT;
    }

    /** Returns true if the decision was to commit, with or without all markers. */
    public boolean isCommitted() {
        return this == PREPARE_COMMIT || this == COMPLETE_COMMIT;
    }

    /** Returns true if the decision was to abort, with or without all markers. */
    public boolean isAborted() {
        return this == PREPARE_ABORT || this == COMPLETE_ABORT;
    }
}
