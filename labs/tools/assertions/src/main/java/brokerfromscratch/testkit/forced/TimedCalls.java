package brokerfromscratch.testkit.forced;

import static java.lang.constant.ConstantDescs.CD_CallSite;
import static java.lang.constant.ConstantDescs.CD_Class;
import static java.lang.constant.ConstantDescs.CD_MethodHandle;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_long;

import brokerfromscratch.testkit.forced.TimedCall.Kind;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.time.Clock;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rewrites a class so that other code controls its time. This is the one place that knows how Java code can sleep, wait, set a
 * timer, or read the clock.
 *
 * @param waits       has {@code static Object timed(TimedCall)}, which is called in place of each call that takes time
 * @param clockOrNull has the five static methods by which {@link FastClock} replaces the clock; null for the real clock
 * @param others      further methods for {@code timed}, such as {@code java/net/Socket.connect}
 */
public record TimedCalls(Class<?> waits, Class<?> clockOrNull, Set<String> others) {
    private static final Pattern SLEEP =
        Pattern.compile("java/.*/(Thread|TimeUnit|LockSupport)\\.(sleep|park(Nanos|Until))\\(.*");
    private static final Pattern TIMEOUT = Pattern.compile("""
        (java|org/apache/kafka)/.*\\.(await|awaitTermination|get|offer|poll|tryAcquire|tryLock)\\(.*/TimeUnit;\\).*
        | java/util/concurrent/.*\\.(awaitNanos|timedWait|timedJoin)\\(.*
        | java/lang/Thread\\.join\\([^)].*
        | .*\\.wait\\(JI?\\)V""", Pattern.COMMENTS);
    private static final Pattern TIMER = Pattern.compile("""
        java/util/concurrent/.*\\.(schedule(AtFixedRate|WithFixedDelay)?|orTimeout|completeOnTimeout|delayedExecutor)\\(.*
        | java/util/Timer\\.schedule\\(Ljava/util/TimerTask;J\\)V""", Pattern.COMMENTS);
    private static final Set<String> READINGS = Set.of("java/lang/System.nanoTime()J", "java/lang/System.currentTimeMillis()J",
        "java/time/Clock.millis()J", "java/time/Clock.instant()Ljava/time/Instant;");
    private static final ClassDesc CLOCK = descriptionOf(Clock.class);
    private static final DirectMethodHandleDesc LINK = ConstantDescs.ofCallsiteBootstrap(descriptionOf(TimedCalls.class), "link",
        CD_CallSite, CD_Class, CD_String, CD_String, CD_MethodHandle);

    /** Returns the change for one class. */
    public ClassTransform in(ClassModel type) {
        return new ReplacedCalls(type, call -> call.opcode() != Opcode.INVOKESPECIAL && kindOf(call).isPresent()
            || clockOrNull != null && readsClock(call), this::replace);
    }

    private Optional<Kind> kindOf(InvokeInstruction call) {
        if (others.contains(call.owner().asInternalName() + "." + call.name())) {
            return Optional.of(Kind.OTHER);
        }
        var parameters = call.type().stringValue().substring(0, call.type().stringValue().indexOf(')'));
        if (!parameters.contains("J") && !parameters.contains("Duration")) {             // most calls; this saves time
            return Optional.empty();
        }
        var method = signatureOf(call);
        return SLEEP.matcher(method).matches() ? Optional.of(Kind.SLEEP)
            : TIMEOUT.matcher(method).matches() ? Optional.of(Kind.TIMEOUT)
            : TIMER.matcher(method).matches() ? Optional.of(Kind.TIMER) : Optional.empty();
    }

    private static boolean readsClock(InvokeInstruction call) {
        var method = signatureOf(call);
        return READINGS.contains(method) || method.startsWith("java/time/") && method.contains(".now()")
            || method.equals("java/util/Date.<init>()V");
    }

    private static String signatureOf(InvokeInstruction call) {
        return call.owner().asInternalName() + "." + call.name() + call.type();
    }

    private void replace(CodeBuilder code, InvokeInstruction call) {
        var owner = call.owner().asSymbol();
        var name = call.name().stringValue();
        var type = call.typeSymbol();
        var original = MethodHandleDesc.ofMethod(ReplacedCalls.kindOf(call), owner, name, type);
        var kind = kindOf(call);
        if (kind.isPresent()) {
            code.invokedynamic(DynamicCallSiteDesc.of(LINK, name, original.invocationType(), descriptionOf(waits),
                kind.get().name(), call.owner().asInternalName(), original));
        } else if (READINGS.contains(signatureOf(call))) {
            code.invokestatic(descriptionOf(clockOrNull), name, original.invocationType());
        } else if (name.equals("now")) {
            code.invokestatic(descriptionOf(clockOrNull), "clock", MethodTypeDesc.of(CLOCK))
                .invokestatic(owner, name, type.insertParameterTypes(0, CLOCK));
        } else {
            code.invokestatic(descriptionOf(clockOrNull), "currentTimeMillis", MethodTypeDesc.of(CD_long))
                .invokespecial(owner, name, type.insertParameterTypes(0, CD_long));
        }
    }

    /** The JVM calls this when rewritten code first reaches a replaced call. */
    public static CallSite link(MethodHandles.Lookup caller, String name, MethodType type, Class<?> waits, String kind,
            String owner, MethodHandle original) throws ReflectiveOperationException {
        var lookup = MethodHandles.privateLookupIn(waits, MethodHandles.lookup());
        var timed = lookup.findStatic(waits, "timed", MethodType.methodType(Object.class, TimedCall.class));
        var describe = MethodHandles.lookup().findStatic(TimedCalls.class, "describe",
            MethodType.methodType(TimedCall.class, Kind.class, String.class, String.class, MethodHandle.class, Object[].class));
        var ofArguments = MethodHandles.insertArguments(describe, 0, Kind.valueOf(kind), owner, name, original);
        return new ConstantCallSite(MethodHandles.filterReturnValue(ofArguments, timed)
            .asCollector(Object[].class, type.parameterCount()).asType(type));
    }

    private static TimedCall describe(Kind kind, String owner, String name, MethodHandle original, Object[] arguments) {
        return new TimedCall(kind, owner, name, original, Arrays.asList(arguments));
    }

    private static ClassDesc descriptionOf(Class<?> type) {
        return ClassDesc.of(type.getName());
    }
}
