package brokerfromscratch.testkit.trial;

import brokerfromscratch.testkit.forced.RewrittenClasses;
import brokerfromscratch.testkit.forced.TimedCall;
import brokerfromscratch.testkit.forced.TimedCalls;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs a check with a copy of the exercise's classes, and of Spring, that get their time from the trial. That code calls the
 * static methods here in place of sleeping, waiting or reading the clock.
 */
public final class TrialTime implements InvocationInterceptor {
    private static final String SPRING = "org.springframework.";
    private static final Pattern PAUSES_OF_SPRING = Pattern.compile(SPRING + "(kafka|scheduling|resilience|core\\.retry)\\..*");
    private static final long STRAY_SLEEP_NANOS = TimeUnit.MILLISECONDS.toNanos(2);
    private static RewrittenClasses classes;                // for all checks of a run, because Spring is slow to load

    @Override
    public void interceptTestMethod(Invocation<Void> original, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws NoSuchMethodException {
        original.skip();
        var before = Thread.currentThread().getContextClassLoader();
        var loader = classesFor(call.getTargetClass());
        Thread.currentThread().setContextClassLoader(loader);
        try {
            loader.invoke(call.getTargetClass(), call.getExecutable());
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static synchronized RewrittenClasses classesFor(Class<?> checks) {
        if (classes == null) {
            var own = Stream.concat(Stream.of(checks.getName()), Verdicts.changedClasses().stream()).map(TrialTime::packageOf)
                .collect(Collectors.toSet());
            var others = Stream.concat(ConsumerCalls.METHODS.stream(), TestTime.METHODS.stream()).collect(Collectors.toSet());
            classes = new RewrittenClasses(checks.getClassLoader(),
                name -> own.contains(packageOf(name)) || name.startsWith(SPRING),
                name -> own.contains(packageOf(name)) || PAUSES_OF_SPRING.matcher(name).matches(),
                new TimedCalls(TrialTime.class, TrialTime.class, others)::in);
        }
        return classes;
    }

    private static String packageOf(String className) {
        return className.substring(0, className.lastIndexOf('.') + 1);
    }

    static Object timed(TimedCall call) throws Throwable {
        if (isOfTest()) {
            return TestRun.current().time().timed(call);
        }
        var clock = TrialClock.current();
        if (clock.isPresent()) {
            return clock.get().timed(call);
        }
        return call.kind() == TimedCall.Kind.SLEEP ? call.proceedWith(STRAY_SLEEP_NANOS) : call.proceed();
    }

    /** While a learner's test runs, all threads but the monitors' belong to it. */
    private static boolean isOfTest() {
        return TestRun.isRunning() && !TrialClock.isThreadAdopted();
    }

    public static long nanoTime() {
        return isOfTest() ? TestRun.current().time().epochNanos()
            : TrialClock.current().map(TrialClock::epochNanos).orElseGet(TrialTime::realEpochNanos);
    }

    static long realEpochNanos() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    public static long currentTimeMillis() {
        return TimeUnit.NANOSECONDS.toMillis(nanoTime());
    }

    public static long millis(Clock any) {
        return currentTimeMillis();
    }

    public static Instant instant(Clock any) {
        return Instant.EPOCH.plusNanos(nanoTime());
    }

    public static Clock clock() {
        return Clock.fixed(instant(null), ZoneOffset.UTC);
    }
}
