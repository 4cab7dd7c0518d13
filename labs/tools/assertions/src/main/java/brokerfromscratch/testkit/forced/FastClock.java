package brokerfromscratch.testkit.forced;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Runs code whose clock jumps by ten minutes each time it is read, and whose sleeps end immediately. So code that gives up after
 * some time does so immediately, and the check need not wait. Code that only reads the clock, for example for its log, works as
 * before.
 */
public final class FastClock {
    private static final AtomicLong NOW_MS = new AtomicLong();
    private static final long JUMP_MS = 600_000;
    private static final String SELF = Type.getInternalName(FastClock.class);
    private static final Set<String> READINGS = Set.of("java/lang/System.nanoTime()J", "java/lang/System.currentTimeMillis()J",
        "java/time/Clock.millis()J", "java/time/Clock.instant()Ljava/time/Instant;");

    private FastClock() {}

    /** Runs a new object of this class. All classes of its package read this clock in place of the system's. */
    public static void run(Class<? extends Runnable> scenario) {
        new RewrittenPackage(scenario, any -> true, (type, next) -> ShortSleeps.skipping(new ReadsFastClock(next))).run();
    }

    /** Takes the place of {@link System#currentTimeMillis}. In a {@link SlowResponse}, only waits make it jump. */
    public static long currentTimeMillis() {
        var skippedMs = SlowResponse.skippedMs();
        return skippedMs.isPresent() ? System.currentTimeMillis() + skippedMs.getAsLong() : NOW_MS.addAndGet(JUMP_MS);
    }

    /** Takes the place of {@link System#nanoTime}. */
    public static long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(currentTimeMillis());
    }

    /** Takes the place of {@link Clock#millis}. */
    public static long millis(Clock any) {
        return currentTimeMillis();
    }

    /** Takes the place of {@link Clock#instant}. */
    public static Instant instant(Clock any) {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    /** Returns the argument for {@link Instant#now(Clock)}, and for the same method of other classes. */
    public static Clock clock() {
        return Clock.fixed(Instant.ofEpochMilli(currentTimeMillis()), ZoneOffset.UTC);
    }

    static final class ReadsFastClock extends MethodVisitor {
        ReadsFastClock(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            var method = owner + "." + name + descriptor;
            var withClock = descriptor.replace("()", "(Ljava/time/Clock;)");
            if (READINGS.contains(method)) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, SELF, name, owner.endsWith("Clock") ? withClock : descriptor, false);
            } else if (method.startsWith("java/time/") && method.contains(".now()")) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, SELF, "clock", "()Ljava/time/Clock;", false);
                super.visitMethodInsn(opcode, owner, name, withClock, false);
            } else if (method.equals("java/util/Date.<init>()V")) {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, SELF, "currentTimeMillis", "()J", false);
                super.visitMethodInsn(opcode, owner, name, "(J)V", false);
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }
    }
}
