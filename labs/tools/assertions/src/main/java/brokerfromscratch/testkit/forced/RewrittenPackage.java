package brokerfromscratch.testkit.forced;

import java.io.IOException;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Loads the classes of one package once more, and changes their methods on the way. All other classes are shared. */
final class RewrittenPackage extends ClassLoader {
    private final Class<?> scenario;
    private final Predicate<String> isRewritten;
    private final BiFunction<String, MethodVisitor, MethodVisitor> change;

    /**
     * @param isRewritten gets the name of a class without its package
     * @param change      gets that name, and the visitor that writes a method
     */
    RewrittenPackage(Class<?> scenario, Predicate<String> isRewritten, BiFunction<String, MethodVisitor, MethodVisitor> change) {
        super("rewritten classes", scenario.getClassLoader());
        this.scenario = scenario;
        this.isRewritten = isRewritten;
        this.change = change;
    }

    /** Creates an object of the scenario's class that uses the changed classes, and runs it. */
    void run() {
        try {
            var constructor = loadClass(scenario.getName()).getDeclaredConstructor();
            constructor.setAccessible(true);
            ((Runnable) constructor.newInstance()).run();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + scenario, e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        var loaded = findLoadedClass(name);
        var isOwn = name.matches(Pattern.quote(scenario.getPackageName()) + "\\.[^.]+");
        if (loaded != null) {
            return loaded;
        }
        return isOwn ? findClass(name) : super.loadClass(name, resolve);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        var simpleName = name.substring(name.lastIndexOf('.') + 1);
        try (var in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = isRewritten.test(simpleName) ? rewritten(simpleName, in.readAllBytes()) : in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] rewritten(String simpleName, byte[] original) {
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        new ClassReader(original).accept(new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
                return change.apply(simpleName, super.visitMethod(access, name, descriptor, signature, thrown));
            }
        }, 0);
        return writer.toByteArray();
    }
}
