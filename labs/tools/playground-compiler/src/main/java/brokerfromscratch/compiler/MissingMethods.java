package brokerfromscratch.compiler;

import brokerfromscratch.compiler.missing.MethodOf;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.teavm.model.AccessLevel;
import org.teavm.model.ClassHierarchy;
import org.teavm.model.ClassHolder;
import org.teavm.model.ClassHolderTransformer;
import org.teavm.model.ClassHolderTransformerContext;
import org.teavm.model.ElementModifier;
import org.teavm.model.MethodHolder;
import org.teavm.model.MethodReader;
import org.teavm.model.emit.ProgramEmitter;
import org.teavm.model.emit.ValueEmitter;

/** Adds a method to one of TeaVM's classes for each {@link MethodOf}. The new method only calls ours. */
public final class MissingMethods implements ClassHolderTransformer {
    @Override
    public void transformClass(ClassHolder type, ClassHolderTransformerContext context) {
        for (var ours : context.getHierarchy().getClassSource().get(MissingClasses.METHODS).getMethods()) {
            var mark = ours.getAnnotations().get(MethodOf.class.getName());
            if (mark != null && mark.getValue("value").getJavaClass().isObject(type.getName())) {
                var isStatic = mark.getValue("isStatic");
                add(type, ours, isStatic != null && isStatic.getBoolean(), context.getHierarchy());
            }
        }
    }

    private static void add(ClassHolder type, MethodReader ours, boolean isStatic, ClassHierarchy hierarchy) {
        var signature = ours.getSignature();
        var added = new MethodHolder(ours.getName(), Arrays.copyOfRange(signature, isStatic ? 0 : 1, signature.length));
        added.setLevel(AccessLevel.PUBLIC);
        if (isStatic) {
            added.getModifiers().add(ElementModifier.STATIC);
        }
        type.addMethod(added);

        var code = ProgramEmitter.create(added, hierarchy);
        var arguments = IntStream.range(0, ours.parameterCount())             // variable 0 is `this`, even if there is none
            .mapToObj(i -> code.var(isStatic ? i + 1 : i, signature[i])).toArray(ValueEmitter[]::new);
        var result = code.invoke(ours.getReference(), arguments);
        if (result == null) {
            code.exit();
        } else {
            result.returnValue();
        }
    }
}
