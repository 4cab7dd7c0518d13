package minibroker.isolation;

/** Where a transaction lies in one log: from its first record to its marker. Records of other producers may be in between. */
public record TransactionRange(long producerId, long firstOffset, long markerOffset) {}
