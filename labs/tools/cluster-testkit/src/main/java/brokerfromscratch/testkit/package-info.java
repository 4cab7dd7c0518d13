/**
 * Kafka clusters for tests. Put {@link brokerfromscratch.testkit.ClusterTest} on a JUnit class, and use what you need as
 * parameters:
 *
 * <pre>{@code
 * @ClusterTest
 * class ReadingsTest {
 *     @Test
 *     void whatIsWrittenCanBeRead(Clients clients) throws Exception {
 *         clients.createTopic("readings", 1);
 *         clients.producer().send(new ProducerRecord<>("readings", "sensor-1", "21.5")).get();
 *         assertThat(clients.read("readings", 1)).extracting(ConsumerRecord::value).containsExactly("21.5");
 *     }
 * }
 * }</pre>
 *
 * The broker starts in this JVM in a few milliseconds. The same class can also run on a broker in a separate process, which
 * can be killed, and on Apache Kafka. {@link brokerfromscratch.testkit.ClusterKind} lists all kinds.
 *
 * <p>In virtual time, use {@link brokerfromscratch.testkit.SimClient}. Stock clients have their own threads and clocks, so
 * they cannot run in a simulation.
 */
package brokerfromscratch.testkit;
