/**
 * Transactions: records in several partitions, and the offsets of a group, are committed together or not at all.
 *
 * <pre>
 *   producer              leader of a partition                       coordinator
 *
 *   InitProducerId ─────────────────────────────────────────────────▶ TransactionCoordinator
 *   Produce ────────────▶ TransactionalProduce ──┬─▶ Verification ──▶   TransactionStateMachine decides
 *   TxnOffsetCommit ────▶ TxnOffsetCommitHandler ┘                      CoordinatedTransaction writes the decision
 *   EndTxn ─────────────────────────────────────────────────────────▶   to __transaction_state
 *                                                                          │ committed
 *                         MarkerWriter ◀───── WriteTxnMarkers ─────── MarkerSender
 *                           └─▶ log ──▶ PartitionTransactions, PendingOffsets
 * </pre>
 *
 * <p>One record in {@code __transaction_state} decides a transaction. The markers only repeat that decision in each partition, so
 * any later coordinator can write them. Begin with {@link minibroker.transaction.TransactionStateMachine}. Layer 22 hides open
 * and aborted transactions from consumers.
 *
 * <p>Code in lower layers: layer 01 reads markers. Layer 03 passes them to derived states, and asks for aborted transactions.
 * Layer 09 asks for unstable offsets, and notes their topics. Layer 11 removes aborted records ({@code TransactionFilter}).
 */
package minibroker.transaction;
