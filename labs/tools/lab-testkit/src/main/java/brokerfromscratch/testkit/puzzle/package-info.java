/**
 * {@code lab diagnose}: brokers with a bug, and what happens to them before the reader examines them. {@link
 * brokerfromscratch.testkit.puzzle.FaultyBroker} is for all labs whose bug is in the log or in requests. A lab can have its own
 * program of this name beside its checks.
 */
package brokerfromscratch.testkit.puzzle;
