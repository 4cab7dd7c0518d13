package brokerfromscratch.testkit.forced;

import java.lang.invoke.MethodHandle;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A call that takes time, which rewritten code is about to make. {@link TimedCalls} hands it to a method that decides how long
 * it really takes.
 *
 * @param owner     the class that the code names, with slashes
 * @param arguments begin with the receiver, if there is one
 */
public record TimedCall(Kind kind, String owner, String name, MethodHandle method, List<Object> arguments) {
    private static final long SLICE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    public enum Kind {
        /** Waits for the given time. */
        SLEEP,
        /** Waits for something else, but at most for the given time. */
        TIMEOUT,
        /** Returns immediately, and does something after the given time. */
        TIMER,
        /** A method that the rewriter's user has named. */
        OTHER
    }

    public boolean hasTime() {
        return indexOfTime() >= 0;
    }

    /** Returns the time among the arguments. Of two, it's the later one. */
    public long nanos() {
        var time = arguments.get(indexOfTime());
        return time instanceof Duration duration ? TimeUnit.NANOSECONDS.convert(duration) : unit().toNanos((Long) time);
    }

    /** Makes the call as it's written. */
    public Object proceed() throws Throwable {
        return method.invokeWithArguments(arguments);
    }

    /** Makes the call with another time. It's rounded up to the call's unit, because 0 means "forever" for some. */
    public Object proceedWith(long nanos) throws Throwable {
        var changed = arguments.toArray();
        var time = indexOfTime();
        if (changed[time] instanceof Duration) {
            changed[time] = Duration.ofNanos(nanos);
        } else if (indexOfUnit() >= 0) {
            changed[time] = nanos;
            changed[indexOfUnit()] = TimeUnit.NANOSECONDS;
        } else {
            changed[time] = Math.ceilDiv(nanos, unit().toNanos(1));
        }
        return method.invokeWithArguments(changed);
    }

    /** Repeats a {@link Kind#TIMEOUT} call with short timeouts, until it succeeds or its time is up. */
    public Object proceedUntil(BooleanSupplier isTimeUp) throws Throwable {
        while (!isTimeUp.getAsBoolean()) {
            try {
                var result = proceedWith(SLICE_NANOS);
                if (hasSucceeded(result)) {
                    return result;
                }
            } catch (TimeoutException _) {
                // the next slice follows
            }
        }
        return proceedWith(1);
    }

    /** {@code Object.wait} doesn't tell whether it was notified, so it always takes its full time. */
    private boolean hasSucceeded(Object result) {
        return switch (name) {
            case "get" -> true;
            case "poll" -> result != null;
            case "join" -> !((Thread) arguments.getFirst()).isAlive();
            case "awaitNanos" -> (Long) result > 0;
            default -> Boolean.TRUE.equals(result);
        };
    }

    private TimeUnit unit() {
        if (indexOfUnit() >= 0) {
            return (TimeUnit) arguments.get(indexOfUnit());
        }
        return name.endsWith("Nanos") ? TimeUnit.NANOSECONDS : TimeUnit.MILLISECONDS;
    }

    private int indexOfTime() {
        var types = method.type().parameterList();
        return Math.max(types.lastIndexOf(long.class), types.lastIndexOf(Duration.class));
    }

    private int indexOfUnit() {
        return method.type().parameterList().indexOf(TimeUnit.class);
    }
}
