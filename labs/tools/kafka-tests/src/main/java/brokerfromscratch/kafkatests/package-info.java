/**
 * Runs Apache Kafka's integration tests on our broker.
 *
 * <pre>
 *   run.KafkaTests ──▶ Kafka's test ──▶ KafkaClusterTestKit ──▶ cluster.TestCluster ──▶ OurServer, or ApacheServer
 *                            │          or QuorumTestHarness             ▲
 *                            └────────▶ cluster.ServerObjects ───────────┘
 * </pre>
 *
 * <p>Our classes in Kafka's packages hide those of its test kit, because they come first on the class path.
 *
 * <p>The fakes of Kafka's broker objects know ports, settings, metadata, and where logs start and end. {@code LogContext} is also
 * available at its 4.3.1 location. These settings differ from our defaults:
 *
 * <ul>
 *   <li>{@code controller.quorum.first.election.unanimous} is false, because a test may start only some of its brokers.
 *   <li>Unless a test says otherwise, internal topics have three partitions, which saves time, and nodes have Kafka's longer
 *       session timeout.
 *   <li>{@code group.consumer.assignment.interval.ms} is 0, because tests read it to learn whether assignments are immediate, as
 *       ours are.
 * </ul>
 */
package brokerfromscratch.kafkatests;
