package ownbroker.checks.rules;

import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.FieldVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Defines your classes again, so that they call {@link StandIns} for the clock and the disk. Breakpoints in them still work.
 * Their instance fields lose {@code final}, because tests set some of them and newer JDKs object if reflection sets a final one.
 */
final class SandboxLoader extends ClassLoader {
    private static final String STAND_INS = Type.getInternalName(StandIns.class);
    private static final String ANY_CLASS = "";
    /** The methods that have a stand-in of the same name, and the class of yours in which their calls are replaced. */
    private static final Map<String, String> REPLACED = Map.of(
        "java/lang/System.nanoTime", ANY_CLASS,
        "java/lang/Object.wait", ANY_CLASS,
        "java/nio/channels/FileChannel.force", ANY_CLASS,
        "java/io/FileDescriptor.sync", ANY_CLASS,
        "org/apache/kafka/common/utils/Utils.flushDir", ANY_CLASS,
        "java/lang/Runtime.halt", "Disk",
        "java/nio/file/Files.writeString", "Election",
        "java/nio/file/Files.move", "Election",
        "java/nio/file/Files.exists", "Election",
        "java/nio/file/Files.readString", "Election");
    /** The given methods whose calls a test can follow. */
    private static final Set<String> WATCHED = Set.of("Group.enter", "Election.setVote", "State.apply", "Journal.bytesBetween");

    SandboxLoader(ClassLoader usual) {
        super(usual);
        setDefaultAssertionStatus(true);            // your assert statements count, however the tests were started
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("ownbroker.") || name.startsWith("ownbroker.checks.")) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (var in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = rewritten(name.substring(name.lastIndexOf('.') + 1), in.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] rewritten(String className, byte[] original) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(original).accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
                var isStatic = (access & Opcodes.ACC_STATIC) != 0;
                return super.visitField(isStatic ? access : access & ~Opcodes.ACC_FINAL, name, descriptor, signature, value);
            }

            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
                return new CallsStandIns(className, name, super.visitMethod(access, name, descriptor, signature, thrown));
            }
        }, 0);
        return writer.toByteArray();
    }

    private static final class CallsStandIns extends MethodVisitor {
        private final String className;
        private final String method;

        CallsStandIns(String className, String methodName, MethodVisitor next) {
            super(Opcodes.ASM9, next);
            this.className = className;
            this.method = className + "." + methodName;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            // Compilers disagree on whether wait belongs to Object or to the class that inherits it.
            var declaring = name.equals("wait") ? "java/lang/Object" : owner;
            var place = REPLACED.get(declaring + "." + name);
            if (ANY_CLASS.equals(place) || className.equals(place)) {
                var ofStandIn = opcode == Opcodes.INVOKESTATIC ? descriptor : "(L" + declaring + ";" + descriptor.substring(1);
                if (hasStandIn(name, ofStandIn)) {
                    super.visitMethodInsn(Opcodes.INVOKESTATIC, STAND_INS, name, ofStandIn, false);
                    return;
                }
            }
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }

        private static boolean hasStandIn(String name, String descriptor) {
            return Stream.of(StandIns.class.getDeclaredMethods())
                .anyMatch(each -> each.getName().equals(name) && Type.getMethodDescriptor(each).equals(descriptor));
        }

        @Override
        public void visitInsn(int opcode) {
            if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN && WATCHED.contains(method)) {
                super.visitLdcInsn(method);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, STAND_INS, "returned", "(Ljava/lang/String;)V", false);
            }
            super.visitInsn(opcode);
        }
    }
}
