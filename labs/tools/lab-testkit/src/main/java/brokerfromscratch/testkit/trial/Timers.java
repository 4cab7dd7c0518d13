package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.forced.TimedCall;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.function.Executable;

/** Holds what a monitor has scheduled for later, until the trial's clock lets that time pass. Thread-safe. */
final class Timers {
    private record Timer(long nanos, Stillness.Mark began, Executable action) {}

    private final TrialClock clock;
    private final List<Timer> timers = new CopyOnWriteArrayList<>();

    Timers(TrialClock clock) {
        this.clock = clock;
    }

    /** Returns what the call would return. */
    Object set(TimedCall call) throws Throwable {
        if (call.name().equals("delayedExecutor")) {
            var undelayed = (Executor) call.proceedWith(0);
            return (Executor) task -> add(call.nanos(), () -> undelayed.execute(task));
        }
        return switch (call.arguments().getFirst()) {
            case Executor executor -> new Task(executor, call).schedule();
            case CompletableFuture<?> future -> {
                add(0, () -> {
                    if (!future.isDone()) {
                        clock.timeOut(call.nanos());
                        call.proceedWith(0);
                    }
                });
                yield future;
            }
            default -> {
                add(call.nanos(), () -> call.proceedWith(0));
                yield null;
            }
        };
    }

    private void add(long nanos, Executable action) {
        timers.add(new Timer(nanos, clock.mark(), action));
    }

    void runDue() {
        var due = timers.stream().filter(timer -> clock.hasWaited(TrialClock.BEFORE_TIMEOUT, timer.began()))
            .sorted(Comparator.comparingLong(Timer::nanos)).toList();
        timers.removeAll(due);
        for (var timer : due) {
            clock.pass(timer.nanos());
            try {
                timer.action().execute();
            } catch (Throwable _) {
                // its executor has been shut down
            }
        }
    }

    /** A task of a {@code ScheduledExecutorService}. */
    private final class Task extends FutureTask<Object> implements ScheduledFuture<Object> {
        private final Executor executor;
        private final TimedCall call;

        Task(Executor executor, TimedCall call) {
            super(call.method().type().parameterType(1) == Callable.class ? ((Callable<?>) call.arguments().get(1))::call
                : Executors.callable((Runnable) call.arguments().get(1)));
            this.executor = executor;
            this.call = call;
        }

        Task schedule() {
            add(call.nanos(), () -> executor.execute(this));
            return this;
        }

        @Override
        public void run() {
            if (call.name().equals("schedule")) {
                super.run();
            } else if (runAndReset()) {
                schedule();
            }
        }

        @Override
        public long getDelay(TimeUnit unit) {
            return isDone() ? 0 : unit.convert(call.nanos(), TimeUnit.NANOSECONDS);
        }

        @Override
        public int compareTo(Delayed other) {
            return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
        }
    }
}
