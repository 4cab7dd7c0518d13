package minibroker.metadata;

/**
 * Where the log of a replica ends.
 *
 * @param epoch  the leader epoch of its last record; -1 if it has none
 * @param offset the first offset after that record
 */
public record LogEnd(int epoch, long offset) {
    /** Stands for a log that is left out of a comparison. Every real log is more recent. */
    public static final LogEnd IGNORED = new LogEnd(-1, -1);
}
