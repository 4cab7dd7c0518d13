/**
 * Layer 18: the metadata log on several nodes. A record is committed when a majority has it on disk.
 *
 * <pre>
 *   Proposer ──▶ Leader ◀────────────── fetch ────────────── Follower, on the other nodes
 *                  ├──▶ LogMatch: what does it need?            └──▶ FollowerRules: append, truncate, or load a snapshot
 *                  └──▶ LeaderState: what does a majority have?
 *                            │ high watermark
 *                            ▼
 *                       QuorumLog ──▶ CommittedMetadata ──▶ ClusterMetadata, and snapshots
 * </pre>
 *
 * <p>{@link minibroker.quorum.LeaderState}, {@link minibroker.quorum.LogMatch} and {@link minibroker.quorum.FollowerRules} are
 * the rules of Raft. {@code RaftNode} connects them, and the election of layer 17, with disk, clock and network.
 * {@code VotingRights} keeps a node that has lost its disk out of all majorities until it has caught up.
 * {@code ReadIndex} tells a node when it has all that is committed, without a write.
 * {@code QuorumRequests} and {@code QuorumHandler} translate to and from Kafka's protocol. Source: Ongaro and
 * Ousterhout, <i>In Search of an Understandable Consensus Algorithm</i>, sections 5.3, 5.4 and 7; KIP-595 and KIP-630, in which
 * the followers fetch, as with any other partition.
 */
package minibroker.quorum;
