/**
 * Layer 39, share groups (KIP-932): many workers take single records from the same partition. The leader of the partition locks
 * each record for one worker, who accepts, releases or rejects it. The group's coordinator stores the result.
 *
 * <pre>
 *   worker                     leader of the partition                         coordinator of the group
 *
 *   ShareGroupHeartbeat ─────────────────────────────────────────────────────▶ ShareGroup: who is a member
 *   ShareFetch ──────────────▶ ShareSessions ──▶ SharePartition ── write ────▶ ShareGroupCoordinator
 *   ShareAcknowledge                                │       ▲                        │
 *                                          InFlightRecords  └─── committed ── __consumer_offsets
 * </pre>
 *
 * <p><b>Invariant:</b> a worker gets a record, or the confirmation of an acknowledgement, only after the coordinator has stored
 * that. So the next leader knows all that was confirmed, and a leader that was replaced delivers nothing.
 *
 * <p>A group skips records only with a line in the log. {@link minibroker.share.Beginning} decides where it starts, {@link
 * minibroker.share.LeaderLog} how far it goes back after an unclean election, and {@link minibroker.share.SkippedRecords} logs.
 *
 * <p>Begin with {@link minibroker.share.InFlightRecords}, then read {@link minibroker.share.SharePartition}.
 *
 * <p>Code in lower layers: the same as for layer 30, see {@code minibroker.reconciliation}.
 */
package minibroker.share;
