package minibroker.metadata;

/**
 * Where the log of a replica ends.
 *
 * @param epoch  the leader epoch of its last record; -1 if it has none
 * @param offset the first offset after that record
 */
public record LogEnd(int epoch, long offset) {}
