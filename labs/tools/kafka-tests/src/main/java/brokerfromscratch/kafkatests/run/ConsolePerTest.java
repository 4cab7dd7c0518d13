package brokerfromscratch.kafkatests.run;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.instrument.ClassFileTransformer;
import java.nio.charset.Charset;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Lets the tests of Kafka's tools run at the same time. They replace {@code System.out}, {@code System.err} and Kafka's
 * {@code Exit} for the whole JVM. Those calls are redirected to the public methods here, which affect only one test's threads.
 */
public final class ConsolePerTest {
    private static final List<String> REDIRECTED = List.of("setOut", "setErr", "setExitProcedure", "resetExitProcedure");
    private static final ThreadLocal<PrintStream> OUT = new InheritableThreadLocal<>();
    private static final ThreadLocal<PrintStream> ERR = new InheritableThreadLocal<>();
    private static final ThreadLocal<Exit.Procedure> EXIT = new InheritableThreadLocal<>();

    private ConsolePerTest() {}

    /** @param rest gets the output that no test reads */
    static void install(PrintStream rest) {
        System.setOut(forwardingTo(() -> Objects.requireNonNullElse(OUT.get(), rest)));
        System.setErr(forwardingTo(() -> Objects.requireNonNullElse(ERR.get(), rest)));
        Exit.setExitProcedure((status, message) -> Optional.ofNullable(EXIT.get())
                .orElseThrow(() -> new AssertionError("exit " + status + ": " + message)).execute(status, message));
        ByteBuddyAgent.install().addTransformer(new ClassFileTransformer() {
            @Override
            public byte[] transform(ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
                return name != null && name.contains("kafka/") && name.contains("Test") ? redirected(bytes) : null;
            }
        });
    }

    private static byte[] redirected(byte[] classFile) {
        var writer = new ClassWriter(0);
        new ClassReader(classFile).accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] exceptions) {
                return redirecting(super.visitMethod(access, name, type, signature, exceptions));
            }
        }, 0);
        return writer.toByteArray();
    }

    private static MethodVisitor redirecting(MethodVisitor next) {
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
                var isOurs = opcode == Opcodes.INVOKESTATIC && REDIRECTED.contains(name);
                var target = isOurs ? Type.getInternalName(ConsolePerTest.class) : owner;
                super.visitMethodInsn(opcode, target, name, type, isInterface);
            }
        };
    }

    private static PrintStream forwardingTo(Supplier<PrintStream> target) {
        return new PrintStream(new OutputStream() {
            @Override
            public void write(int oneByte) {
                target.get().write(oneByte);
            }

            @Override
            public void write(byte[] bytes, int from, int length) {
                target.get().write(bytes, from, length);
            }
        }, false, Charset.defaultCharset());        // Kafka's tests decode what they capture with the default
    }

    public static void setOut(PrintStream stream) {
        OUT.set(stream == System.out ? null : stream);
    }

    public static void setErr(PrintStream stream) {
        ERR.set(stream == System.err ? null : stream);
    }

    public static void setExitProcedure(Exit.Procedure procedure) {
        EXIT.set(procedure);
    }

    public static void resetExitProcedure() {
        EXIT.remove();
    }
}
