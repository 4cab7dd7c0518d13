/**
 * The board with three complete brokers, one partition, a producer and a consumer.
 *
 * <pre>
 *   ClusterBoard ──Move──▶ Cluster: Machines, ClusterProducer, ClusterConsumer, LossDetector, Traffic
 *     │ ◀──ClusterScene──────┘                 after each event of the simulation
 *     ├─▶ GameHistory                          what has happened to each record, and each election
 *     ├─▶ MoveNews, BrokerNews, ClientNews     a sentence if two scenes differ, and then time stops
 *     ├─▶ LossGoals, WriteGoals, ...           is the goal reached, and why or why not?
 *     └─▶ ClusterPicture, ClusterControls      what the reader sees, and can click
 * </pre>
 */
package brokerfromscratch.playground.replication;
