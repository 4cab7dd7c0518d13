/**
 * Layer 13: each partition has replicas on several brokers. One of them leads, the others copy its log.
 *
 * <pre>
 *   leader                                                     follower
 *   LeaderAppend ──▶ log ◀────────── Fetch from offset N ───── ReplicaFetcher ──▶ log
 *        │            │                     │
 *        │            ▼                     ▼
 *     AcksAll ◀── high watermark ◀── InSyncReplicas            "from offset N" means: I have all records before N
 * </pre>
 *
 * <p>{@link minibroker.replication.InSyncReplicas} contains the idea of this layer. {@link
 * minibroker.replication.ReplicationLeader} and {@link minibroker.replication.ReplicaFetchers} connect it with the rest of the
 * broker. {@link minibroker.replication.Truncation} decides what a follower removes when the leader changes; the simple rule of
 * this layer loses records, and layer 14 replaces it.
 *
 * <p>Extension points: {@code EpochTruncation} in layer 14 and {@code CutRecords} in layer 28 use {@code Truncation}, and
 * {@code FollowerThrottle} in layer 28 is a {@code FetchThrottle}.
 *
 * <p>Code in lower layers: the leader's side of the followers' fetch sessions is {@code FetchSessions} in layer 06.
 */
package minibroker.replication;
