/**
 * Layer 15: decides which brokers are available, and which of them lead partitions.
 *
 * <pre>
 *   BrokerLifecycle ──▶ BrokerRegistration   this broker joins or leaves ──┐
 *   Controller ───────▶ BrokerSessions       broker 2 is silent ───────────┴──▶ LeaderElection      all partitions
 *                                                                                     ▼
 *   ElectLeadersHandler                      a person asks ───────────────────▶ PartitionElection   one partition
 * </pre>
 *
 * <p>{@link minibroker.controller.PartitionElection} contains the idea: which replica should lead follows from the metadata
 * alone. The three classes on the left propose the resulting records to the metadata journal. The others only decide.
 *
 * <p>While too few replicas are in sync, {@link minibroker.controller.EligibleLeaders} remembers which others have all committed
 * records, so that a broker that has lost its power does not lead with a shorter log. If no replica is certain to have
 * them, {@link minibroker.controller.LogComparison} finds the best log.
 *
 * <p>Before a broker joins, {@link minibroker.controller.IdOwnership} makes sure that its id belongs to its data directory.
 *
 * <p>Code in lower layers: layer 05 stores the eligible leader replicas ({@code EligibleReplicas}), and layer 13 holds back the
 * high watermark while there are any.
 */
package minibroker.controller;
