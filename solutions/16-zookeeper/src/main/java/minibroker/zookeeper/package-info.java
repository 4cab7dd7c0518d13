/**
 * Layer 16: the controller and the metadata on Apache ZooKeeper. It is an alternative to layers 17 and 18.
 *
 * <pre>
 *   ZooKeeperCoordination ─┬─▶ BrokerRegistration   creates /brokers/ids/1 ───────────┐
 *                          ├─▶ ControllerElection   creates /controller ──────────────┤
 *                          ├─▶ BrokerWatch          watches /brokers/ids ─────────────┼─▶ ZooKeeperClient ─▶ ZooKeeperSession
 *                          └─▶ ZooKeeperJournal ──▶ ControllerFence   sets /metadata ─┘
 * </pre>
 *
 * <p>{@link minibroker.zookeeper.ControllerElection} contains the idea, and {@link minibroker.zookeeper.Nodes} lists what is
 * stored where.
 */
package minibroker.zookeeper;
