/**
 * Quick tests of the guided way, without sockets or timers. Run them in your IDE, where you can set breakpoints in your own code,
 * or with {@code ./lab check 36 --rules}. Their tags name the lab and the task.
 *
 * <p>Each class named {@code ...Test} begins with examples, and ends with generated situations. The classes named
 * {@code ...Situations} and {@code ...Play} judge those, so reading them gives the answers away.
 *
 * <p>The tests find your classes by name, so they compile with any project. A test is skipped until you have the methods it
 * needs.
 *
 * <h2>For the authors of these tests</h2>
 *
 * <p>In the situations, vary everything that the method can read, and look at everything that it can change. Call it several
 * times on one object, with other events in between, because an answer may have fields of its own. Those events include later
 * terms, and what only a later lab brings about, because the answer stays in the finished broker. Build only states that the
 * broker can reach, and allow every safe choice. Take all choices from {@code dice}, whose {@code size} and {@code laterOneIn}
 * keep the first situations small.
 *
 * <p>Tests run in a {@code Sandbox}, which replaces the clock, waits and {@code force} in the reader's classes. Move the time
 * with {@code sandbox.pass}, and give a journal with many entries a {@code MemoryFile}. A task's tests should take less than half
 * a second.
 *
 * <p>Use {@code Yours.need} to skip a test until the reader has its pieces. Don't swallow a stub's exception, because its message
 * is how {@code lab} recognizes an open task. The test classes are reused for many programs, so keep none of the reader's classes
 * in a static field.
 */
package ownbroker.checks.rules;
