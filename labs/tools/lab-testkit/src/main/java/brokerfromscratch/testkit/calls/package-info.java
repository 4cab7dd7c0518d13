/** Records the calls of a learner's methods in a running broker, for {@code lab demo --mine --brokers 3}. */
package brokerfromscratch.testkit.calls;
