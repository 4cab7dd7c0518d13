package brokerfromscratch.testkit.shell;

/**
 * Runs a command in a thread of its own, while JShell's thread only waits for it.
 *
 * <p>For Ctrl-C, JShell throws an error into its thread, between any two instructions. Of all locks, only {@code synchronized}
 * survives that: any other, in our code or in Kafka's clients, can stay locked for good. So this class turns the error into an
 * ordinary interrupt of the command, and waits until the command has ended.
 */
final class Command<T> {
    private static final long INTERRUPT_INTERVAL_MS = 500;
    private static final long WATCH_INTERVAL_MS = 100;
    /** A thread holds this monitor while it is inside a command. A flag could stay set after Ctrl-C. */
    private static final ThreadLocal<Object> INSIDE = ThreadLocal.withInitial(Object::new);
    /** The caller's last command, which may still run after a second Ctrl-C. */
    private static final ThreadLocal<Command<?>> LAST = new ThreadLocal<>();

    interface Question<T, E extends Exception> {
        T answer() throws E;
    }

    interface Action<E extends Exception> {
        void perform() throws E;
    }

    private final Thread thread;
    private final boolean isInterruptible;
    private T result;                                       // both are read after the thread has ended
    private Throwable failure;

    private Command(Question<T, ?> work, boolean isInterruptible) {
        this.isInterruptible = isInterruptible;
        thread = new Thread(() -> {
            try {
                result = inThisThread(work);
            } catch (Exception | Error e) {
                failure = e;
            }
        }, Thread.currentThread().getName());               // log lines show this name
    }

    static <T, E extends Exception> T call(Question<T, E> question) throws E {
        return execute(question, true);
    }

    static <E extends Exception> void run(Action<E> action) throws E {
        execute(withoutResult(action), true);
    }

    static <T, E extends Exception> T call(Needs needs, Question<T, E> question) throws E {
        return call(() -> {
            needs.check();
            return question.answer();
        });
    }

    static <E extends Exception> void run(Needs needs, Action<E> action) throws E {
        call(needs, withoutResult(action));
    }

    /** Runs an action that must not stay half done, such as the start of a broker. Ctrl-C takes effect after it. */
    static <E extends Exception> void runToEnd(Action<E> action) throws E {
        execute(withoutResult(action), false);
    }

    /** Does the work, and all commands that it calls, in the caller's thread. */
    static <T, E extends Exception> T inThisThread(Question<T, E> work) throws E {
        synchronized (INSIDE.get()) {
            return work.answer();
        }
    }

    static boolean isInside() {
        return Thread.holdsLock(INSIDE.get());
    }

    private static <E extends Exception> Question<Void, E> withoutResult(Action<E> action) {
        return () -> {
            action.perform();
            return null;
        };
    }

    @SuppressWarnings("unchecked")                          // a failure is an E, or needs no declaration
    private static <T, E extends Exception> T execute(Question<T, E> work, boolean isInterruptible) throws E {
        if (isInside()) {
            return work.answer();
        }
        var command = new Command<>(work, isInterruptible);
        try {
            command.startAndJoin();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted", e);
        }
        if (command.failure instanceof Error error) {
            throw Slips.shorten(error);
        } else if (command.failure != null) {
            throw (E) Slips.shorten(command.failure);
        }
        return command.result;
    }

    private void startAndJoin() throws InterruptedException {
        Thread.interrupted();                               // an earlier Ctrl-C may have left the flag set
        if (LAST.get() != null) {
            LAST.get().end();
        }
        LAST.set(this);
        if (OwnBroker.runsOldCode()) {
            Screen.sayOnce("your sources have changed; to run the new code, type /exit and open the shell again");
        }
        OwnBroker.watcher().beginCommand();
        StoppedBroker.beginCommand();
        try {
            thread.start();
            for (long waitedMs = 0; isInterruptible && thread.isAlive(); waitedMs += WATCH_INTERVAL_MS) {
                OwnBroker.watcher().requireNoFailure();
                StoppedBroker.requireNone(waitedMs);
                thread.join(WATCH_INTERVAL_MS);
            }
            thread.join();
        } finally {
            end();
        }
    }

    /** Waits until the thread has ended. It repeats the interrupt, because a library may swallow one. */
    private void end() throws InterruptedException {
        while (thread.isAlive()) {
            if (isInterruptible) {
                thread.interrupt();
            }
            Thread.interrupted();
            thread.join(INTERRUPT_INTERVAL_MS);
            Screen.status(thread.isAlive() ? "the last command is still ending; if it hangs, type Ctrl-C and /reset" : "");
        }
    }
}
