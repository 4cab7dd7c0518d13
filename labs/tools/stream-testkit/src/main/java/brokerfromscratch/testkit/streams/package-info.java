/**
 * What the labs about stream processing share. Wherever a program runs, its results become a {@code StreamOutput}, which
 * names the cause of a difference if one fits.
 *
 * <pre>
 *   StreamDriver   Kafka Streams, without a broker         ─┐
 *   MemoryTopics   the engine of lab 24, without a broker   ├─▶ StreamOutput
 *   BrokerTopics   any program, on a broker                ─┘
 * </pre>
 *
 * {@code BufferedProducer} and {@code Failures} are for code that calls the clients itself.
 */
package brokerfromscratch.testkit.streams;
