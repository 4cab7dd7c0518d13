package brokerfromscratch.testkit.forced;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.ReflectionSupport;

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
            copies.put(checks, new RewrittenPackage(checks, any -> true, (type, next) -> skipping(next)));
        }
        var copy = copies.get(checks, ClassLoader.class).loadClass(checks.getName());
        var check = copy.getDeclaredMethod(call.getExecutable().getName());
        try {
            ReflectionSupport.invokeMethod(check, ReflectionSupport.newInstance(copy));
        } finally {
            EVENTS.remove();
        }
    }

    /** Lets the next skipped sleep of this thread run something that would have happened in the meantime. */
    public static void duringNext(Runnable event) {
        EVENTS.get().add(event);
    }

    /** Called by rewritten code. Returns how long to sleep: 0 ns, or 1 ns if the sleep has to notice an interrupt. */
    public static long realNanos(long requested) {
        var events = EVENTS.get();
        EVENTS.remove();
        events.forEach(Runnable::run);
        return Thread.currentThread().isInterrupted() ? 1 : 0;
    }

    static MethodVisitor skipping(MethodVisitor next) {
        return new Sleeps(next) {
            @Override
            void changeNanos() {
                mv.visitMethodInsn(Opcodes.INVOKESTATIC, Type.getInternalName(ShortSleeps.class), "realNanos", "(J)J", false);
            }
        };
    }

    /** Converts the argument of each kind of sleep to nanoseconds, and lets a subclass change it. */
    abstract static class Sleeps extends MethodVisitor {
        static final String UNIT = "java/util/concurrent/TimeUnit";

        Sleeps(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        /** Writes code that replaces the long on top of the stack. */
        abstract void changeNanos();

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            switch (owner + "." + name + descriptor) {
                case "java/lang/Thread.sleep(J)V" -> {
                    putUnitBelow("MILLISECONDS");
                    sleep();
                }
                case "java/lang/Thread.sleep(Ljava/time/Duration;)V" -> {
                    visitFieldInsn(Opcodes.GETSTATIC, UNIT, "NANOSECONDS", "L" + UNIT + ";");
                    visitInsn(Opcodes.SWAP);
                    super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, UNIT, "convert", "(Ljava/time/Duration;)J", false);
                    putUnitBelow("NANOSECONDS");
                    sleep();
                }
                case UNIT + ".sleep(J)V" -> sleep();
                case "java/util/concurrent/locks/LockSupport.parkNanos(J)V" -> {
                    changeNanos();
                    super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
                }
                default -> super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }

        /** The stack has a unit, and a time on top of it. */
        private void sleep() {
            super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, UNIT, "toNanos", "(J)J", false);
            changeNanos();
            putUnitBelow("NANOSECONDS");
            super.visitMethodInsn(Opcodes.INVOKEVIRTUAL, UNIT, "sleep", "(J)V", false);
        }

        private void putUnitBelow(String unit) {
            visitFieldInsn(Opcodes.GETSTATIC, UNIT, unit, "L" + UNIT + ";");
            visitInsn(Opcodes.DUP_X2);
            visitInsn(Opcodes.POP);
        }
    }
}
