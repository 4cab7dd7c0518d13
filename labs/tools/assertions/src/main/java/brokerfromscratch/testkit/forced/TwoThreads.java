package brokerfromscratch.testkit.forced;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import brokerfromscratch.testkit.check.CheckFailure;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Forces an order on two threads, so that a race is found in each run, and not only with luck.
 *
 * <p>A class is rewritten so that it reports each of its <em>points</em>: before it uses a field, and before it calls a method
 * of the JDK. The first thread stops at a chosen point. Then the second one runs until it ends or waits for a lock. If it uses a
 * collection that is not made for threads, and the first one has stopped directly before using the same, nothing keeps them
 * from doing so at the same time. That is reported even if the result happens to be right.
 */
public final class TwoThreads {
    private static final int MOST_POINTS = 10_000;          // a thread that passes more of them spins, and waits for the other
    private static final Set<String> ONLY_LOOK = Set.of("size", "isEmpty");
    private static volatile TwoThreads current;

    private final Thread first = Thread.currentThread();
    private final Thread second;
    private final FutureTask<Void> secondTask;
    private final AtomicInteger pointsOfSecond = new AtomicInteger();
    private int pointsLeft;
    private volatile Point stoppedAt;
    private volatile boolean isStopped;
    private volatile Point collision;

    /** @param receiver null before a field is used */
    private record Point(Object receiver, String member, String line) {
        boolean changesPlainCollection() {
            return (receiver instanceof Collection<?> || receiver instanceof Map<?, ?>) && !ONLY_LOOK.contains(member)
                && receiver.getClass().getName().matches("java\\.util\\.(Array|Linked|Hash|Tree|Priority)\\w+");
        }

        @Override
        public String toString() {
            var what = receiver == null ? "the field " : receiver.getClass().getSimpleName() + ".";
            return what + member + " in " + line;
        }
    }

    private TwoThreads(int point, Runnable secondAction) {
        pointsLeft = point;
        secondTask = new FutureTask<>(secondAction, null);
        second = new Thread(secondTask, "second thread");
        second.setDaemon(true);
    }

    /** Runs a new object of this class. In it, {@link #interrupt} can stop those classes of its package that are accepted. */
    public static void run(Class<? extends Runnable> scenario, Predicate<String> simpleNames) {
        RewrittenClasses.ofPackage(scenario, simpleNames, type -> ClassTransform.transformingMethodBodies(new Points(type)))
            .run(scenario);
    }

    /**
     * Runs the first action, and the second one in another thread while the first stands at one of its points.
     *
     * @param point counted from 0
     * @return where the first action was stopped; empty if it has fewer points, and the second one has not run
     */
    public static Optional<String> interrupt(Runnable firstAction, int point, Runnable secondAction) {
        var threads = new TwoThreads(point, secondAction);
        current = threads;
        try {
            firstAction.run();
        } finally {
            current = null;
            threads.finish();
        }
        return Optional.ofNullable(threads.stoppedAt).map(Point::toString);
    }

    private void finish() {
        if (collision != null) {
            throw new CheckFailure("two threads that use the same " + collision.receiver().getClass().getSimpleName(),
                "one after the other", "one calls " + stoppedAt + ",\nwhile the other calls " + collision,
                CheckFailure.FITS + "this collection is not made for several threads. A lock only helps if all threads take it, "
                    + "also the one that reads.");
        }
        try {
            if (stoppedAt != null) {
                secondTask.get();
                second.join();
            }
        } catch (ExecutionException | InterruptedException e) {
            throw new IllegalStateException("one thread was stopped before " + stoppedAt + ", and the call of the other one has "
                + "failed: " + e.getCause(), e.getCause());
        }
    }

    /** The rewritten classes call this at each point. */
    public static void reached(Object receiver, String member, String line) {
        var threads = current;
        if (threads != null) {
            threads.at(new Point(receiver, member, line));
        }
    }

    private void at(Point point) {
        if (Thread.currentThread() == first && pointsLeft-- == 0) {
            stoppedAt = point;
            isStopped = true;
            second.start();
            while (second.getState() == Thread.State.RUNNABLE && pointsOfSecond.get() < MOST_POINTS) {
                Thread.yield();
            }
            isStopped = false;
        } else if (Thread.currentThread() == second && isStopped) {
            pointsOfSecond.incrementAndGet();
            if (isStopped && point.receiver() == stoppedAt.receiver() && point.changesPlainCollection()
                    && stoppedAt.changesPlainCollection()) {
                collision = point;
            }
        }
    }

    /** Inserts the calls of {@link #reached}. */
    private static final class Points implements CodeTransform {
        private final String file;
        private int line;

        Points(ClassModel type) {
            file = type.thisClass().asSymbol().displayName().replaceFirst("\\$.*", "") + ".java";
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            switch (element) {
                case LineNumber number -> line = number.line();
                case FieldInstruction field -> report(code.aconst_null(), field.name().stringValue());
                case InvokeInstruction call when call.owner().asInternalName().startsWith("java/util/")
                    && (call.opcode() == Opcode.INVOKEVIRTUAL || call.opcode() == Opcode.INVOKEINTERFACE) -> report(code, call);
                default -> {}
            }
            code.with(element);
        }

        /** The receiver is below the arguments on the stack, so they are put aside for a moment. */
        private void report(CodeBuilder code, InvokeInstruction call) {
            var kinds = call.typeSymbol().parameterList().stream().map(TypeKind::from).toList();
            var slots = kinds.stream().mapToInt(code::allocateLocal).toArray();
            for (var i = slots.length - 1; i >= 0; i--) {
                code.storeLocal(kinds.get(i), slots[i]);
            }
            report(code.dup(), call.name().stringValue());
            for (var i = 0; i < slots.length; i++) {
                code.loadLocal(kinds.get(i), slots[i]);
            }
        }

        private void report(CodeBuilder code, String member) {
            code.ldc(member).ldc(file + ":" + line).invokestatic(ClassDesc.of(TwoThreads.class.getName()), "reached",
                MethodTypeDesc.of(CD_void, CD_Object, CD_String, CD_String));
        }
    }
}
