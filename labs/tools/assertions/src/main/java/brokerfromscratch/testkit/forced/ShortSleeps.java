package brokerfromscratch.testkit.forced;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;

/**
 * Runs each check of a class with a copy of its package in which sleeps end immediately. A correct client may sleep after a
 * failure or an empty poll, and a check has hundreds of these. The class must not have {@code @BeforeEach} or {@code @AfterEach}.
 */
public final class ShortSleeps implements InvocationInterceptor {
    private static final ThreadLocal<List<Runnable>> EVENTS = ThreadLocal.withInitial(ArrayList::new);

    @Override
    public void interceptTestMethod(Invocation<Void> original, ReflectiveInvocationContext<Method> call, ExtensionContext context)
            throws ReflectiveOperationException {
        original.skip();
        var checks = call.getTargetClass();
        var copies = context.getParent().orElseThrow().getStore(ExtensionContext.Namespace.create(ShortSleeps.class));
        if (copies.get(checks) == null) {
            copies.put(checks,
                RewrittenClasses.ofPackage(checks, _ -> true, new TimedCalls(ShortSleeps.class, null, Set.of())::in));
        }
        try {
            copies.get(checks, RewrittenClasses.class).invoke(checks, call.getExecutable());
        } finally {
            EVENTS.remove();
        }
    }

    /** Lets the next skipped sleep of this thread run something that would have happened in the meantime. */
    public static void duringNext(Runnable event) {
        EVENTS.get().add(event);
    }

    /** Returns how long to sleep: 0 ns, or 1 ns if the sleep has to notice an interrupt. */
    public static long realNanos(long requested) {
        var events = EVENTS.get();
        EVENTS.remove();
        events.forEach(Runnable::run);
        return Thread.currentThread().isInterrupted() ? 1 : 0;
    }

    /** Called by rewritten code. */
    static Object timed(TimedCall call) throws Throwable {
        return call.kind() == TimedCall.Kind.SLEEP ? call.proceedWith(realNanos(call.nanos())) : call.proceed();
    }
}
