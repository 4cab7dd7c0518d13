/**
 * Quick tests of the guided way, without sockets or timers. Run them in your IDE, where you can set breakpoints in your own code,
 * or with {@code ./lab check 36 --rules}. Their tags name the lab and the task.
 *
 * <p>Each class named {@code ...Test} begins with examples, and ends with generated situations. The classes named
 * {@code ...Situations} and {@code ...Play} judge those, so reading them gives the answers away.
 *
 * <p>The tests find your classes by name, so they compile with any project. A test is skipped until you have the methods it
 * needs.
 */
package ownbroker.checks.rules;
