/**
 * Clusters on one machine, for JUnit, JShell, the checks, incidents, the console, two sites and Part VIII.
 *
 * <pre>
 *   ClusterPlan ──▶ BrokerCluster ──▶ Node: ThreadNode, Broker (a process), ContainerNode, a learner's Program
 *        │                │
 *        │                └─────────▶ Link: a piece of network in front of a Listener, if the plan asks for it
 *        └────────▶ NodeSettings ◀─── Security, if the plan asks for it
 * </pre>
 *
 * <ul>
 *   <li>The command line of a process: {@code BrokerJar}, {@code ApacheKafka}. Its signals: {@code CleanStop}, {@code Pause}.
 *   <li>Programs beside a cluster: {@code ZooKeeperEnsemble}, {@code ConnectWorker}, and MirrorMaker in {@code TwoSites}.
 *   <li>Its metrics: {@code Exporter}, {@code Samples}.
 *   <li>Faults of requests: the package {@code brokerfromscratch.testkit.faults}.
 * </ul>
 */
package brokerfromscratch.brokers;
