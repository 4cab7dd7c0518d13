/**
 * Judges the failure tests of {@code labs/failure-tests} and its Spring edition. A {@code Trial} is one test with one kind of
 * monitor, on a broker of its own.
 *
 * <pre>
 *   TestJudge   the learner's test          x  the monitor as shipped, and each correct one
 *   FixJudge    our Situations and Outages  x  the learner's monitor
 * </pre>
 *
 * No verdict depends on who is faster. A learner's test and the monitors take {@code Turns}: in one run the monitors get as far
 * as they can after each line of the test, and in another a {@code Gate} holds them until the test waits.
 *
 * <p>No verdict depends on real time either. The {@code Ledger} knows from the requests what has become of each reading, and
 * {@code Stillness} knows when nothing else will happen. Only then does the {@code TrialClock} end a sleep or a timeout.
 */
package brokerfromscratch.testkit.trial;
