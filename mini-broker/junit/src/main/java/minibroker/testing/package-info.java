/**
 * Brokers for the tests of your project: put {@link minibroker.testing.WithCluster} on a class, and ask for a {@link
 * minibroker.testing.TestCluster}. {@code mini-broker/TESTING.md} is the manual.
 *
 * <pre>
 *   the class path of the test                         BrokerLoader: the jars inside of this jar
 *   ┌───────────────────────────────────┐              ┌───────────────────────────────────┐
 *   │ your test ──▶ TestCluster ────────┼── Java ─────▶│ LinkedCluster, with the rules     │
 *   │ your kafka-clients, any release ──┼── sockets ──▶│ the broker, and its kafka-clients │
 *   │ SLF4J, and your logger ◀──────────┼──────────────┤                                   │
 *   └───────────────────────────────────┘              └───────────────────────────────────┘
 * </pre>
 */
package minibroker.testing;
