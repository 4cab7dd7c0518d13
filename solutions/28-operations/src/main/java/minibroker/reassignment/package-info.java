/**
 * Layer 28: moves the replicas of a partition to other brokers while clients use it (KIP-455).
 *
 * <pre>
 *   ReassignmentHandler   a person starts or cancels ──┐
 *   ReassignmentWatch     the controller completes ────┴──▶ PartitionMove ──▶ PartitionRecord, ReassignmentRecord
 *
 *   ReplicationThrottle   how fast the new replicas copy; LeaderThrottle and FollowerThrottle attach it
 *   RackAwarePlacer       where the replicas of a new partition go
 * </pre>
 *
 * <p>{@link minibroker.reassignment.PartitionMove} contains the idea: a move is two changes of the list of replicas. Nothing in
 * this package copies records, because a new replica is an ordinary follower that is far behind.
 */
package minibroker.reassignment;
