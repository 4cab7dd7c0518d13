/**
 * Tries a learner's class with inputs that nobody chose. A step describes its calls as a small public class, and
 * {@link brokerfromscratch.testkit.random.RandomCalls} does the rest:
 *
 * <pre>
 *   Cases          lists of calls from fixed seeds, with awkward values, on one or two objects
 *   Playback       runs a list on the learner's classes, and on the finished ones (FreshClassLoader)
 *   Reduction      makes a list with a difference as short, and its numbers as small, as possible
 *   Replay         plays that list with new classes, whose methods are rewritten (LoggedMethod) to fill a CallLog
 *   FailedCase     writes the failure from that log, and looks for StaticFields if the list passes with new classes
 * </pre>
 */
package brokerfromscratch.testkit.random;
