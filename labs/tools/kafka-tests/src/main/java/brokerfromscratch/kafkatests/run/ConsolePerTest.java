package brokerfromscratch.kafkatests.run;

import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.instrument.ClassFileTransformer;
import java.nio.charset.Charset;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import net.bytebuddy.agent.ByteBuddyAgent;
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
                return name != null && name.contains("kafka/") && name.contains("Test") ? redirected(bytes, loader) : null;
            }
        });
    }

    private static byte[] redirected(byte[] classFile, ClassLoader loader) {
        var files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
        return files.transformClass(files.parse(classFile), ClassTransform.transformingMethodBodies(
            method -> method.code().stream().flatMap(CodeModel::elementStream).anyMatch(ConsolePerTest::isRedirected),
            (code, element) -> {
                if (element instanceof InvokeInstruction call && isRedirected(call)) {
                    code.invokestatic(ClassDesc.of(ConsolePerTest.class.getName()), call.name().stringValue(), call.typeSymbol());
                } else {
                    code.with(element);
                }
            }));
    }

    private static boolean isRedirected(CodeElement element) {
        return element instanceof InvokeInstruction call && call.opcode() == Opcode.INVOKESTATIC
            && REDIRECTED.contains(call.name().stringValue());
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
