package brokerfromscratch.testkit.check;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Fails a {@link Moment} as soon as a broker has died, with the broker's exception. A stock client would retry for a minute or
 * two, and then report only a timeout, so the check's thread is interrupted.
 *
 * <p>It also fails if the code for a request has thrown, although the broker survives that. A broker in this JVM is noticed by
 * its uncaught exception and its log. A process must be added with {@link #watch}.
 */
public final class ProgramWatch implements InvocationInterceptor {
    private static final long PERIOD_MS = 500;
    private static final int LINES_SHOWN = 8;

    /** Lets the check of this context fail when {@code death} returns a failure. Another thread calls it. */
    public static void watch(ExtensionContext context, Supplier<Optional<AssertionError>> death) {
        of(context).programs.add(death);
    }

    /** Returns the failure for a process that has died. It quotes the last exception in the output, or else the last lines. */
    public static AssertionError died(String program, List<String> output) {
        var exception = IntStream.range(0, output.size() - 1)
            .filter(line -> !output.get(line).startsWith("\t") && output.get(line + 1).startsWith("\tat ")).max();
        var quoted = output.stream().skip(exception.orElse(Math.max(0, output.size() - LINES_SHOWN))).limit(LINES_SHOWN)
            .collect(Collectors.joining("\n"));
        return new AssertionError(program + " has died: " + quoted.replaceFirst("^Caused by: ", "").replace("\t", "  "));
    }

    /** Returns the failure for a broker that has logged an exception in a request. */
    public static Optional<AssertionError> failedRequest(List<String> output) {
        return FailedRequests.in(output);
    }

    private static WatchedCheck of(ExtensionContext context) {
        return context.getStore(ExtensionContext.Namespace.create(ProgramWatch.class))
            .computeIfAbsent(WatchedCheck.class, any -> new WatchedCheck(), WatchedCheck.class);
    }

    @Override
    public void interceptTestMethod(Invocation<Void> check, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        of(context).run(check);
    }

    @Override
    public void interceptTestTemplateMethod(Invocation<Void> check, ReflectiveInvocationContext<Method> method,
            ExtensionContext context) throws Throwable {
        of(context).run(check);
    }

    private static final class WatchedCheck {
        private final List<Supplier<Optional<AssertionError>>> programs = new CopyOnWriteArrayList<>();
        private AssertionError death;           // the first one, or null; guarded by this
        private boolean isOver;                 // guarded by this

        void run(Invocation<Void> check) throws Throwable {
            var waiting = Thread.currentThread();
            var handler = Thread.getDefaultUncaughtExceptionHandler();
            var timer = Executors.newSingleThreadScheduledExecutor();
            Thread.UncaughtExceptionHandler ours = (thread, failure) -> threadDied(thread, failure, handler);
            Thread.setDefaultUncaughtExceptionHandler(ours);
            timer.scheduleWithFixedDelay(() -> interruptIfDead(waiting, ours), PERIOD_MS, PERIOD_MS, TimeUnit.MILLISECONDS);
            var errors = System.err;
            var logged = new FailedRequests(errors);
            programs.add(logged::first);
            System.setErr(logged);
            try {
                check.proceed();
            } finally {
                System.setErr(errors);
                timer.shutdown();
                end(handler);
            }
        }

        /** A broker that cannot start has not reached its event loop. Its caller gets that exception, and may try again. */
        private void threadDied(Thread thread, Throwable failure, Thread.UncaughtExceptionHandler nextOrNull) {
            if (failure instanceof Error || Stream.of(failure.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals("minibroker.runtime.EventLoop"))) {
                var died = new AssertionError("the thread %s has died: %s".formatted(thread.getName(), failure), failure);
                programs.add(() -> Optional.of(died));
            }
            if (nextOrNull == null) {
                failure.printStackTrace();
            } else {
                nextOrNull.uncaughtException(thread, failure);
            }
        }

        /**
         * Interrupts again in each period, because closing a client can wait for the broker, too.
         *
         * <p>Awaitility polls in its own thread, which our interrupt doesn't reach. To stop that thread, we pass the failure to
         * the handler that Awaitility has installed. We do that only from the second period on, because it can cancel a queued
         * poll, and Awaitility then waits for that poll until its timeout.
         */
        private synchronized void interruptIfDead(Thread waiting, Thread.UncaughtExceptionHandler ours) {
            var wasInterrupted = death != null;
            if (!isOver && hasDied()) {
                waiting.interrupt();
                Optional.ofNullable(Thread.getDefaultUncaughtExceptionHandler())
                    .filter(handler -> wasInterrupted && handler != ours)
                    .ifPresent(handler -> handler.uncaughtException(waiting, death));
            }
        }

        private boolean hasDied() {
            if (death == null) {
                death = programs.stream().map(Supplier::get).flatMap(Optional::stream).findFirst().orElse(null);
            }
            return death != null;
        }

        /** A death replaces whatever the check has thrown, because it is the cause. */
        private synchronized void end(Thread.UncaughtExceptionHandler earlier) {
            isOver = true;
            Thread.setDefaultUncaughtExceptionHandler(earlier);
            if (hasDied()) {
                Thread.interrupted();
                throw death;
            }
        }
    }
}
