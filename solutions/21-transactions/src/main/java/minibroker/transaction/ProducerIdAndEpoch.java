package minibroker.transaction;

/** What a producer writes into the headers of its batches. */
record ProducerIdAndEpoch(long producerId, short epoch) {
    /** For a response with an error. */
    static final ProducerIdAndEpoch NONE = new ProducerIdAndEpoch(-1, (short) -1);
}
