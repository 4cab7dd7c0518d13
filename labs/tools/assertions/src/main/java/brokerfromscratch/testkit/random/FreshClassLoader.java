package brokerfromscratch.testkit.random;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Loads the classes of this project once more, with or without the learner's. A class of the learner comes before the finished
 * one on the class path, so the last class file with each name is the finished one. This loader shares the JDK, third-party
 * libraries, and the classes with which checks report.
 */
final class FreshClassLoader extends ClassLoader {
    private static final Pattern LOADED_AGAIN = Pattern.compile(
        "(minibroker|ministreams|wordcount|workbook)\\..*|brokerfromscratch\\.(?!testkit\\.(check|random)\\.).*");
    private static final FreshClassLoader FINISHED = new FreshClassLoader(true, null);

    private final boolean isFinished;
    private final Lessons logged;                       // null if no class is rewritten
    private final List<Class<?>> learnersClasses = new ArrayList<>();

    private FreshClassLoader(boolean isFinished, Lessons logged) {
        super("second copy", FreshClassLoader.class.getClassLoader());
        this.isFinished = isFinished;
        this.logged = logged;
    }

    /** Returns the class with the same name that uses only finished code. */
    static Class<?> finished(Class<?> type) {
        return FINISHED.copyOf(type);
    }

    /** Returns the class with the same name that uses the learner's code, as in a new JVM: its static fields are unused. */
    static Class<?> fresh(Class<?> type) {
        return new FreshClassLoader(false, null).copyOf(type);
    }

    /** Returns a loader like that of {@link #fresh}, in which the learner's classes report their calls to {@link CallLog}. */
    static FreshClassLoader logging(Lessons lessons) {
        return new FreshClassLoader(false, lessons);
    }

    /** Returns those that a {@link #logging} loader has loaded so far. */
    synchronized List<Class<?>> learnersClasses() {
        return List.copyOf(learnersClasses);
    }

    Class<?> copyOf(Class<?> type) {
        // In an unknown package, the learner's code would be compared with itself.
        if (!LOADED_AGAIN.matcher(type.getName()).matches() && !type.getPackageName().equals(getClass().getPackageName())) {
            throw new IllegalStateException("broken invariant: FreshClassLoader does not know the package of " + type);
        }
        try {
            return loadClass(type.getName());
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("broken invariant: " + type + " was loaded before", e);
        }
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        var loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        return LOADED_AGAIN.matcher(name).matches() ? findClass(name) : super.loadClass(name, resolve);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try {
            var path = name.replace('.', '/') + ".class";
            var files = Collections.list(getParent().getResources(path));
            if (files.isEmpty()) {
                throw new ClassNotFoundException(name);
            }
            // The parent closes the jars that it has opened for a stream; a URL would keep them open, which Windows notices.
            try (var in = isFinished && files.size() > 1 ? uncached(files.get(files.size() - 1))
                    : getParent().getResourceAsStream(path)) {
                var bytes = in.readAllBytes();
                return logged != null && logged.isLearners(name) ? rewritten(name, bytes)
                    : defineClass(name, bytes, 0, bytes.length);
            }
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private Class<?> rewritten(String name, byte[] original) {
        var bytes = LoggedMethod.allIn(original, getParent(), name, logged);
        var type = defineClass(name, bytes, 0, bytes.length);
        learnersClasses.add(type);
        return type;
    }

    private static InputStream uncached(URL file) throws IOException {
        var connection = file.openConnection();
        connection.setUseCaches(false);
        return connection.getInputStream();
    }
}
