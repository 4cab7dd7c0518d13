/**
 * Read committed: a consumer waits for open transactions, and skips aborted ones.
 *
 * <pre>
 *   batches and markers ──▶ IsolationState ──▶ TransactionIndex ──▶ last stable offset ──▶ Fetch, ListOffsets, compaction
 *                                 │                    └──▶ the latest aborted transactions ──┐
 *                                 └──▶ AbortFiles ────────▶ all earlier ones ─────────────────┴─▶ ReadCommitted ──▶ Fetch
 * </pre>
 *
 * <p>The broker does not remove aborted records from a response, because the kernel copies them from the file to the socket. It
 * adds a list of the aborted transactions, and the consumer skips them. Begin with {@link minibroker.isolation.TransactionIndex}.
 * {@link minibroker.isolation.LostMarkers} is needed only when a log has lost records.
 */
package minibroker.isolation;
