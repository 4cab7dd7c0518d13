package brokerfromscratch.testkit.random;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_String;
import static java.lang.constant.ConstantDescs.CD_void;
import static java.lang.constant.ConstantDescs.INIT_NAME;
import static java.lang.constant.ConstantDescs.MTD_void;

import brokerfromscratch.testkit.forced.RewrittenClasses;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.util.StringJoiner;

/** Rewrites a method, so that it reports its arguments and its result to {@link CallLog}. */
final class LoggedMethod implements CodeTransform {
    private static final ClassDesc LOG = ClassDesc.of(CallLog.class.getName());

    private final String className;
    private final MethodModel method;
    private Label start;

    private LoggedMethod(String className, MethodModel method) {
        this.className = className;
        this.method = method;
    }

    /** Rewrites the methods that the learner writes, and those that other classes can call. */
    static byte[] allIn(byte[] original, ClassLoader loader, String className, Lessons lessons) {
        return RewrittenClasses.rewritten(original, loader, type -> (builder, element) -> {
            if (element instanceof MethodModel method && isLogged(type, method, className, lessons)) {
                builder.transformMethod(method, MethodTransform.transformingCode(new LoggedMethod(className, method)));
            } else {
                builder.with(element);
            }
        });
    }

    private static boolean isLogged(ClassModel type, MethodModel method, String className, Lessons lessons) {
        var name = method.methodName().stringValue();
        var isPlain = !className.contains("$")
            && !type.superclass().orElseThrow().asInternalName().matches("java/lang/(Record|Enum)");
        var isOfInterest = isPlain && !method.flags().has(AccessFlag.PRIVATE)
            || !name.equals(INIT_NAME) && lessons.isWritten(className, name);
        return isOfInterest && !method.flags().has(AccessFlag.SYNTHETIC) && !name.matches("<clinit>|toString|hashCode|equals");
    }

    private boolean isConstructor() {
        return method.methodName().equalsString(INIT_NAME);
    }

    @Override
    public void atStart(CodeBuilder code) {
        if (method.flags().has(AccessFlag.STATIC) || isConstructor()) {
            code.aconst_null();
        } else {
            code.aload(code.receiverSlot());
        }
        var names = pushArguments(code.ldc(className).ldc(method.methodName().stringValue()));
        code.ldc(names).invokestatic(LOG, "entered",
            MethodTypeDesc.of(CD_void, CD_Object, CD_String, CD_String, CD_Object.arrayType(), CD_String));
        start = code.newBoundLabel();
    }

    /** Pushes an array of the arguments, and returns their names with commas. */
    private String pushArguments(CodeBuilder code) {
        var types = method.methodTypeSymbol().parameterList();
        var names = new StringJoiner(",");
        code.loadConstant(types.size()).anewarray(CD_Object);
        for (var i = 0; i < types.size(); i++) {
            box(code.dup().loadConstant(i).loadLocal(TypeKind.from(types.get(i)), code.parameterSlot(i)), types.get(i)).aastore();
            names.add(nameOf(code.parameterSlot(i)));
        }
        return names.toString();
    }

    private String nameOf(int slot) {
        return method.code().flatMap(code -> code.findAttribute(Attributes.localVariableTable())).stream()
            .flatMap(table -> table.localVariables().stream()).filter(variable -> variable.slot() == slot).findFirst()
            .map(variable -> variable.name().stringValue()).orElse("");
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
        if (element instanceof ReturnInstruction exit) {
            if (isConstructor()) {
                report(code.aload(code.receiverSlot()), "returned");
            } else if (exit.typeKind() == TypeKind.VOID) {
                code.invokestatic(LOG, "ended", MTD_void);
            } else {
                var copied = exit.typeKind().slotSize() == 2 ? code.dup2() : code.dup();
                report(box(copied, method.methodTypeSymbol().returnType()), "returned");
            }
        }
        code.with(element);
    }

    /** Adds a handler around all of the method. A constructor gets none, because its object does not exist at its start. */
    @Override
    public void atEnd(CodeBuilder code) {
        if (!isConstructor()) {
            var handler = code.newBoundLabel();
            report(code.exceptionCatchAll(start, handler, handler).dup(), "threw").athrow();
        }
    }

    private static CodeBuilder report(CodeBuilder code, String event) {
        return code.invokestatic(LOG, event, MethodTypeDesc.of(CD_void, CD_Object));
    }

    private static CodeBuilder box(CodeBuilder code, ClassDesc type) {
        if (!type.isPrimitive()) {
            return code;
        }
        var primitive = Class.forPrimitiveName(type.displayName());
        var box = ClassDesc.of(MethodType.methodType(primitive).wrap().returnType().getName());
        return code.invokestatic(box, "valueOf", MethodTypeDesc.of(box, type));
    }
}
