package brokerfromscratch.testkit.forced;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Runs code whose clock jumps by ten minutes each time it is read. So code that gives up after some time does so immediately,
 * and the check need not wait. Code that only reads the clock, for example for its log, works as before.
 */
public final class FastClock {
    private static final AtomicLong NOW_MS = new AtomicLong();
    private static final long JUMP_MS = 600_000;
    private static final Set<String> READINGS = Set.of("java/lang/System.nanoTime()J", "java/lang/System.currentTimeMillis()J",
        "java/time/Instant.now()Ljava/time/Instant;", "java/time/LocalDateTime.now()Ljava/time/LocalDateTime;");

    private FastClock() {}

    /** Runs a new object of this class. All classes of its package read this clock in place of the system's. */
    public static void run(Class<? extends Runnable> scenario) {
        new RewrittenPackage(scenario, any -> true, (type, next) -> new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                if (READINGS.contains(owner + "." + name + descriptor)) {
                    super.visitMethodInsn(opcode, Type.getInternalName(FastClock.class),
                        owner.endsWith("LocalDateTime") ? "localNow" : name, descriptor, false);
                } else {
                    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                }
            }
        }).run();
    }

    /** Takes the place of {@link System#currentTimeMillis}. */
    public static long currentTimeMillis() {
        return NOW_MS.addAndGet(JUMP_MS);
    }

    /** Takes the place of {@link System#nanoTime}. */
    public static long nanoTime() {
        return TimeUnit.MILLISECONDS.toNanos(currentTimeMillis());
    }

    /** Takes the place of {@link Instant#now()}. */
    public static Instant now() {
        return Instant.ofEpochMilli(currentTimeMillis());
    }

    /** Takes the place of {@link LocalDateTime#now()}. */
    public static LocalDateTime localNow() {
        return LocalDateTime.ofInstant(now(), ZoneOffset.UTC);
    }
}
