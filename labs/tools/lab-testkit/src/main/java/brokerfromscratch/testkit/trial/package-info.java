/**
 * Judges the failure tests of {@code labs/failure-tests} and its Spring edition. A {@code Trial} is one test with one kind of
 * monitor, on a broker of its own.
 *
 * <pre>
 *   TestJudge   the learner's test  x  the monitor as shipped, and each correct one
 *   FixJudge    our Situations      x  the learner's monitor
 * </pre>
 *
 * No verdict depends on who is faster. After each step of the learner's test, the monitors run as far as they can, which the
 * {@code Ledger} tells from the requests. So a wait that is in vain ends soon, and not with its timeout.
 */
package brokerfromscratch.testkit.trial;
