/**
 * What the labs about stream processing share. Wherever a program runs, its results become a {@code StreamOutput}, which
 * explains a difference by its cause.
 *
 * <pre>
 *   StreamDriver   Kafka Streams, without a broker         ─┐
 *   MemoryTopics   the engine of lab 24, without a broker   ├─▶ StreamOutput
 *   BrokerTopics   any program, on a broker                ─┘
 * </pre>
 */
package brokerfromscratch.testkit.streams;
