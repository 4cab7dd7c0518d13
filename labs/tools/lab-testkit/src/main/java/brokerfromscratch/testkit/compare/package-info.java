/**
 * {@code lab compare}: runs one short scenario on mini-broker and on Apache Kafka, and shows their responses side by side.
 * Each lab has one entry in {@link brokerfromscratch.testkit.compare.Scenario}.
 */
package brokerfromscratch.testkit.compare;
