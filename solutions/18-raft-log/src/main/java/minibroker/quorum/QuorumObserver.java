package minibroker.quorum;

/** Is told what one node of the quorum does, so that a later layer can measure it. Loop thread only. */
public interface QuorumObserver {
    QuorumObserver NONE = new QuorumObserver() {};

    /** The leader has appended the records from {@code offset} to {@code endOffset}. */
    default void appended(long offset, long endOffset) {}

    /** A follower has copied records from the leader. */
    default void fetched(long records) {}

    /** The records before {@code endOffset} are committed. May be called again with the same offset. */
    default void committed(long endOffset) {}

    /** A request was sent to another node. The size is without its header. */
    default void sent(int bytes) {}

    /** A response has arrived. The size is without its header. */
    default void received(int bytes) {}
}
