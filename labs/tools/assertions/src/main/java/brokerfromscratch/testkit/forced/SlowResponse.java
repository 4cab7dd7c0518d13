package brokerfromscratch.testkit.forced;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Runs code that waits for a slow response, although no real time passes. Sleeps and waits with a timeout, for a latch for
 * example, end immediately until their times add up to the delay. The clock of the code shows this time, too. All later waits are
 * real, so a mock that responds when its caller waits does so only then.
 */
public final class SlowResponse {
    private static final ThreadLocal<SlowResponse> CURRENT = new ThreadLocal<>();
    private static final Set<String> WAITS = Set.of("await", "get", "poll", "tryAcquire", "orTimeout", "completeOnTimeout");

    private final long delayNanos;
    private long skippedNanos;

    private SlowResponse(Duration delay) {
        delayNanos = delay.toNanos();
    }

    /** Runs a new object of this class, with a copy of its package. */
    public static void run(Duration delay, Class<? extends Runnable> scenario) {
        CURRENT.set(new SlowResponse(delay));
        try {
            new RewrittenPackage(scenario, any -> true, (type, next) -> new Waits(new FastClock.ReadsFastClock(next))).run();
        } finally {
            CURRENT.remove();
        }
    }

    /** Returns the time that this thread has skipped; empty unless it is in {@link #run}. */
    static OptionalLong skippedMs() {
        var current = CURRENT.get();
        return current == null ? OptionalLong.empty() : OptionalLong.of(TimeUnit.NANOSECONDS.toMillis(current.skippedNanos));
    }

    /** Called by rewritten code. Returns how many nanoseconds to wait in place of this timeout. */
    public static long realNanos(long timeout, TimeUnit unit) {
        var current = CURRENT.get();
        var nanos = unit.toNanos(timeout);
        if (current == null || nanos <= 0) {
            return nanos;
        }
        var remaining = current.delayNanos - current.skippedNanos;
        current.skippedNanos += Math.min(nanos, remaining);
        return nanos < remaining ? 0 : nanos;
    }

    private static final class Waits extends ShortSleeps.Sleeps {
        private static final String TIMEOUT = "JL" + UNIT + ";)";

        Waits(MethodVisitor next) {
            super(next);
        }

        @Override
        void changeNanos() {
            pushNanoseconds();
            callRealNanos();
        }

        /** The future of a mock has to count its timeouts itself, because a call of its {@code get} makes it respond. */
        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (WAITS.contains(name) && descriptor.contains(TIMEOUT) && !owner.equals("java/util/concurrent/Future")) {
                callRealNanos();
                pushNanoseconds();
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        private void pushNanoseconds() {
            visitFieldInsn(Opcodes.GETSTATIC, UNIT, "NANOSECONDS", "L" + UNIT + ";");
        }

        private void callRealNanos() {
            mv.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(SlowResponse.class), "realNanos", "(" + TIMEOUT + "J",
                false);
        }
    }
}
