/**
 * Layer 14: after a change of the leader, a follower removes exactly those records that the new leader does not have.
 *
 * <pre>
 *   batch headers ──▶ LeaderEpochState ──▶ LeaderEpochs: where each epoch begins in this log
 *
 *   follower                                              leader
 *   Fetch(offset, last epoch) ──────────────────────────▶ EpochComparison ──▶ equal: records
 *   EpochTruncation ◀──────────────────────────────────── or the point where the logs diverge
 * </pre>
 *
 * <p>{@link minibroker.epoch.LeaderEpochs} contains the idea. Layer 13 works without it, but then a follower that truncates to
 * its high watermark can remove acknowledged records; {@code TwoLeadersFailCheck} shows how.
 *
 * <p>Code in lower layers: {@code ReplicaFetcher} in layer 13 sends the last epoch, and reads the diverging one.
 */
package minibroker.epoch;
