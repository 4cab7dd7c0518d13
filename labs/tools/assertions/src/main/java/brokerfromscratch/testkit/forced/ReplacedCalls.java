package brokerfromscratch.testkit.forced;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.constantpool.ConstantPoolBuilder;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Replaces some calls in one class. A method reference such as {@code Thread::sleep} has no call instruction, so it first becomes
 * a lambda, whose body has one.
 */
final class ReplacedCalls implements ClassTransform {
    private static final int TARGET = 1;                    // among the arguments of LambdaMetafactory

    private record Lambda(String name, MethodTypeDesc type, InvokeInstruction call) {}

    private final ClassModel type;
    private final Predicate<InvokeInstruction> isReplaced;
    private final BiConsumer<CodeBuilder, InvokeInstruction> replacement;
    private final List<Lambda> lambdas = new ArrayList<>();

    ReplacedCalls(ClassModel type, Predicate<InvokeInstruction> isReplaced,
            BiConsumer<CodeBuilder, InvokeInstruction> replacement) {
        this.type = type;
        this.isReplaced = isReplaced;
        this.replacement = replacement;
    }

    static Kind kindOf(InvokeInstruction call) {
        if (call.opcode() == Opcode.INVOKESTATIC) {
            return call.isInterface() ? Kind.INTERFACE_STATIC : Kind.STATIC;
        }
        return call.opcode() == Opcode.INVOKESPECIAL ? Kind.SPECIAL : call.isInterface() ? Kind.INTERFACE_VIRTUAL : Kind.VIRTUAL;
    }

    /** Other methods are copied as bytes, which is much faster. */
    @Override
    public void accept(ClassBuilder builder, ClassElement element) {
        if (element instanceof MethodModel method && method.code().stream().flatMap(code -> code.elementStream())
                .anyMatch(each -> callIn(each).filter(isReplaced).isPresent())) {
            builder.transformMethod(method, MethodTransform.transformingCode(this::rewrite));
        } else {
            builder.with(element);
        }
    }

    private void rewrite(CodeBuilder code, CodeElement element) {
        var call = callIn(element).filter(isReplaced);
        if (call.isEmpty()) {
            code.with(element);
        } else if (element instanceof InvokeDynamicInstruction reference) {
            code.invokedynamic(asLambda(reference, call.get()));
        } else {
            replacement.accept(code, call.get());
        }
    }

    private static Optional<InvokeInstruction> callIn(CodeElement element) {
        if (element instanceof InvokeDynamicInstruction reference
                && reference.bootstrapMethod().methodName().equals("metafactory")
                && reference.bootstrapArgs().get(TARGET) instanceof DirectMethodHandleDesc target) {
            return switch (target.kind()) {
                case STATIC, INTERFACE_STATIC -> Optional.of(call(Opcode.INVOKESTATIC, target));
                case VIRTUAL -> Optional.of(call(Opcode.INVOKEVIRTUAL, target));
                case INTERFACE_VIRTUAL -> Optional.of(call(Opcode.INVOKEINTERFACE, target));
                default -> Optional.empty();
            };
        }
        return element instanceof InvokeInstruction call ? Optional.of(call) : Optional.empty();
    }

    private static InvokeInstruction call(Opcode opcode, DirectMethodHandleDesc target) {
        var pool = ConstantPoolBuilder.of();
        return InvokeInstruction.of(opcode, pool.classEntry(target.owner()), pool.utf8Entry(target.methodName()),
            pool.utf8Entry(target.lookupDescriptor()), target.isOwnerInterface());
    }

    /** A lambda's first parameters must have exactly the types of the values that it captures. */
    private DynamicCallSiteDesc asLambda(InvokeDynamicInstruction reference, InvokeInstruction call) {
        var arguments = reference.bootstrapArgs().toArray(ConstantDesc[]::new);
        var target = ((MethodHandleDesc) arguments[TARGET]).invocationType();
        var parameters = target.parameterArray();
        var captured = reference.typeSymbol().parameterArray();
        System.arraycopy(captured, 0, parameters, 0, captured.length);
        var lambda = new Lambda("lambda$replaced$" + lambdas.size(), MethodTypeDesc.of(target.returnType(), parameters), call);
        lambdas.add(lambda);
        var kind = type.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC;
        arguments[TARGET] = MethodHandleDesc.ofMethod(kind, type.thisClass().asSymbol(), lambda.name(), lambda.type());
        return reference.invokedynamic().asSymbol().withArgs(arguments);
    }

    @Override
    public void atEnd(ClassBuilder builder) {
        for (var lambda : lambdas) {
            var flags = ClassFile.ACC_PRIVATE | ClassFile.ACC_STATIC | ClassFile.ACC_SYNTHETIC;
            builder.withMethodBody(lambda.name(), lambda.type(), flags, code -> {
                for (var i = 0; i < lambda.type().parameterCount(); i++) {
                    code.loadLocal(TypeKind.from(lambda.type().parameterType(i)), code.parameterSlot(i));
                }
                replacement.accept(code, lambda.call());
                code.return_(TypeKind.from(lambda.type().returnType()));
            });
        }
    }
}
