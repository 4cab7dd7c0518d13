package brokerfromscratch.testkit.forced;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.reflect.Method;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.platform.commons.support.ReflectionSupport;

/** Loads some classes once more, and changes their methods on the way. All other classes are shared. */
public final class RewrittenClasses extends ClassLoader {
    static {
        registerAsParallelCapable();
    }

    private final Predicate<String> isCopied;
    private final Predicate<String> isRewritten;
    private final Function<ClassModel, ClassTransform> change;

    /** Both predicates get a class's full name. A class that uses a rewritten one must be copied, too. */
    public RewrittenClasses(ClassLoader parent, Predicate<String> isCopied, Predicate<String> isRewritten,
            Function<ClassModel, ClassTransform> change) {
        super("rewritten classes", parent);
        this.isCopied = isCopied;
        this.isRewritten = isRewritten;
        this.change = change;
    }

    /** @param isRewritten gets the name of a class without its package */
    static RewrittenClasses ofPackage(Class<?> member, Predicate<String> isRewritten,
            Function<ClassModel, ClassTransform> change) {
        var inPackage = Pattern.compile(Pattern.quote(member.getPackageName()) + "\\.[^.]+").asMatchPredicate();
        return new RewrittenClasses(member.getClassLoader(), inPackage,
            name -> isRewritten.test(name.substring(name.lastIndexOf('.') + 1)), change);
    }

    /** @param loader finds the files of the classes that this one uses, because its stack maps need their superclasses */
    public static byte[] rewritten(byte[] original, ClassLoader loader, Function<ClassModel, ClassTransform> change) {
        var files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofResourceParsing(loader)));
        var type = files.parse(original);
        return files.transformClass(type, change.apply(type));
    }

    /** Runs a new object of the scenario's copy. */
    void run(Class<? extends Runnable> scenario) {
        ((Runnable) ReflectionSupport.newInstance(copyOf(scenario))).run();
    }

    /** Calls a method without parameters on a new object of the class's copy. */
    public void invoke(Class<?> type, Method method) throws NoSuchMethodException {
        var copy = copyOf(type);
        ReflectionSupport.invokeMethod(copy.getDeclaredMethod(method.getName()), ReflectionSupport.newInstance(copy));
    }

    private Class<?> copyOf(Class<?> type) {
        try {
            return loadClass(type.getName());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("cannot copy " + type, e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!isCopied.test(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (var in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = isRewritten.test(name) ? rewritten(in.readAllBytes(), getParent(), change) : in.readAllBytes();
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
