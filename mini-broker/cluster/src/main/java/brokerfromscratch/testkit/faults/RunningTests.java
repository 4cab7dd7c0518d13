package brokerfromscratch.testkit.faults;

import java.util.Optional;

/**
 * Knows which of a cluster's tests the calling thread works for. That is the test it has begun, or else the one that has started
 * the thread: with a timeout, JUnit may run a test's method on a thread of its own. Thread-safe.
 */
final class RunningTests {
    private static final class Test {
        private final Thread thread = Thread.currentThread();
        private final LogEnds beginning;
        private volatile boolean isOver;

        private Test(LogEnds beginning) {
            this.beginning = beginning;
        }
    }

    private final InheritableThreadLocal<Test> ofThread = new InheritableThreadLocal<>();
    private volatile LogEnds lastBeginning = LogEnds.NONE;

    void begin(LogEnds ends) {
        end();
        ofThread.set(new Test(ends));
        lastBeginning = ends;
    }

    /** Ends the test that the calling thread has begun, if there is one. */
    void end() {
        current().filter(test -> test.thread == Thread.currentThread()).ifPresent(test -> test.isOver = true);
    }

    /** Returns where the logs ended when the caller's test began. A thread without a test gets those of the latest one. */
    LogEnds beginning() {
        return current().map(test -> test.beginning).orElse(lastBeginning);
    }

    /** Returns the thread that has begun the caller's test and will end it, or else the caller's own. */
    Thread thread() {
        return current().map(test -> test.thread).orElse(Thread.currentThread());
    }

    /** A thread of a pool outlives the test that has started it, and may then work for others. */
    private Optional<Test> current() {
        return Optional.ofNullable(ofThread.get()).filter(test -> !test.isOver);
    }
}
