package ownbroker.checks.rules;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Defines your classes again, so that they call {@link StandIns} for the clock and the disk. Breakpoints in them still work.
 * Their instance fields lose {@code final}, because tests set some of them and newer JDKs object if reflection sets a final one.
 */
final class SandboxLoader extends ClassLoader {
    private static final ClassDesc STAND_INS = ClassDesc.of(StandIns.class.getName());
    private static final String ANY_CLASS = "";
    /** The methods that have a stand-in of the same name, by the class of yours in which their calls are replaced. */
    private static final Map<String, Set<String>> REPLACED = Map.of(
        ANY_CLASS, Set.of("System.nanoTime", "Object.wait", "TimeUnit.timedWait", "FileChannel.force", "FileDescriptor.sync",
            "Utils.flushDir"),
        "Disk", Set.of("Runtime.halt"),
        "Election", Set.of("Files.writeString", "Files.move", "Files.exists", "Files.readString"),
        "ReadRequests", Set.of("Thread.sleep", "TimeUnit.sleep", "Utils.sleep", "LockSupport.parkNanos",
            "System.currentTimeMillis", "Instant.now"));
    /** The methods whose calls a test can follow. */
    private static final Set<String> WATCHED = Set.of("Group.enter", "Election.setVote", "State.apply", "Journal.bytesBetween",
        "ReadRequests.readAll", "ReadRequests.isEnough");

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

    private byte[] rewritten(String className, byte[] original) {
        var files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(this)));
        return files.transformClass(files.parse(original), (type, member) -> {
            switch (member) {
                case FieldModel field when !field.flags().has(AccessFlag.STATIC) -> type.withField(field.fieldName(),
                    field.fieldType(), field.flags().flagsMask() & ~ClassFile.ACC_FINAL);
                case MethodModel method -> type.transformMethod(method,
                    MethodTransform.transformingCode(callingStandIns(className, className + "." + method.methodName())));
                default -> type.with(member);
            }
        });
    }

    private static CodeTransform callingStandIns(String className, String method) {
        return (code, element) -> {
            if (element instanceof ReturnInstruction && WATCHED.contains(method)) {
                code.ldc(method).invokestatic(STAND_INS, "returned", MethodTypeDesc.of(CD_void, CD_String));
            }
            if (element instanceof InvokeInstruction call && hasStandIn(call, className)) {
                code.invokestatic(STAND_INS, call.name().stringValue(), typeOfStandIn(call));
            } else {
                code.with(element);
            }
        };
    }

    private static boolean hasStandIn(InvokeInstruction call, String className) {
        var called = ownerOf(call).displayName() + "." + call.name();
        if (!REPLACED.get(ANY_CLASS).contains(called) && !REPLACED.getOrDefault(className, Set.of()).contains(called)) {
            return false;
        }
        return Stream.of(StandIns.class.getDeclaredMethods()).filter(each -> call.name().equalsString(each.getName()))
            .map(each -> MethodType.methodType(each.getReturnType(), each.getParameterTypes()).descriptorString())
            .anyMatch(typeOfStandIn(call).descriptorString()::equals);
    }

    private static MethodTypeDesc typeOfStandIn(InvokeInstruction call) {
        var isStatic = call.opcode() == Opcode.INVOKESTATIC;
        return isStatic ? call.typeSymbol() : call.typeSymbol().insertParameterTypes(0, ownerOf(call));
    }

    /** Compilers disagree on whether {@code wait} belongs to {@code Object} or to the class that inherits it. */
    private static ClassDesc ownerOf(InvokeInstruction call) {
        return call.name().equalsString("wait") ? CD_Object : call.owner().asSymbol();
    }
}
