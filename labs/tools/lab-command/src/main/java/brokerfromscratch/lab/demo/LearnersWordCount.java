package brokerfromscratch.lab.demo;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.streams.Topology;

/** Loads the word count as the learner has written it. This command has the finished one, so the learner's must come first. */
public final class LearnersWordCount extends URLClassLoader {
    private static final String PACKAGE = "wordcount.";

    private LearnersWordCount(URL[] classPath) {
        super(classPath, LearnersWordCount.class.getClassLoader());
    }

    /** @param classPath the learner's classes, then the finished ones */
    public static Topology topology(List<Path> classPath) {
        var loader = new LearnersWordCount(Folders.urls(classPath));
        try {
            return (Topology) loader.loadClass(PACKAGE + "WordCountTopology").getMethod("create").invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new LabException("the word count cannot be started: " + (e.getCause() == null ? e : e.getCause()), e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            var loaded = findLoadedClass(name);
            return loaded != null ? loaded : name.startsWith(PACKAGE) ? findClass(name) : super.loadClass(name, resolve);
        }
    }
}
