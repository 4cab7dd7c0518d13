/**
 * Layer 05, produce: writes the batches of producers into partitions. A batch is written, then committed, then acknowledged.
 *
 * <pre>
 *   ProduceHandler ──▶ LeaderAppend ──▶ ClientBatchValidator ─▶ AppendGate ─▶ PartitionLog ─▶ HighWatermarkRule ─▶ AckGate
 *                      (one by one)      ClientRules               13, 21        layer 03       13                    13
 *                                                                                                                     │
 *   ProduceResponder ◀── ProduceResults ◀──────────────────────── AppendOutcome ◀─────────────────────────────────────┘
 * </pre>
 *
 * <p>{@link minibroker.produce.Partitions} knows for each partition on this broker the log, the leader epoch, and whether this
 * broker is the leader. The gates admit everything until a later lab replaces them. Topics and settings come from
 * {@link minibroker.metadata} and {@link minibroker.topics}.
 *
 * <p>Extension points: layer 13 waits for replicas with an {@code AppendGate}, a {@code HighWatermarkRule}, an {@code AckGate}
 * and a {@code DeletionGate}. Layer 21 admits transactional batches with another {@code AppendGate}.
 */
package minibroker.produce;
