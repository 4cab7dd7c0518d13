package brokerfromscratch.lab.check;

import brokerfromscratch.lab.ChildProcess;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The class loaders of one run: usually one; another one while a class that belongs to a step as a whole is not green. */
final class RunLoaders implements AutoCloseable {
    private final LearnerClasses classes;
    private final Path checks;
    private final LabClassPath classPath;
    private final Map<Set<Path>, URLClassLoader> loaders = new HashMap<>();
    private final List<URLClassLoader> fresh = new ArrayList<>();

    RunLoaders(LearnerClasses classes, Path checks, LabClassPath classPath) {
        this.classes = classes;
        this.checks = checks;
        this.classPath = classPath;
    }

    /** Also tells the testkit, which starts brokers in processes of their own, which classes to use. */
    ClassLoader without(Set<Integer> steps) {
        var folders = classes.folders(steps);
        var all = new ArrayList<>(folders);
        all.addAll(classPath.all());
        System.setProperty("broker.classpath", ChildProcess.joined(all));
        classPath.brokerJar().ifPresent(jar -> System.setProperty("finished.jar", jar.toString()));
        return loaders.computeIfAbsent(Set.copyOf(folders), any -> ChildLoader.of(folders, checks, classPath.ours()));
    }

    /** The same with new classes, whose static fields are unused. */
    ClassLoader fresh(Set<Integer> steps) {
        return fresh(classes, steps);
    }

    /** The same with another copy of the learner's code. */
    ClassLoader fresh(LearnerClasses copy, Set<Integer> steps) {
        var loader = ChildLoader.of(copy.folders(steps), checks, classPath.ours());
        fresh.add(loader);
        return loader;
    }

    /** Finds the learner's lines in stack traces. */
    LearnerStackTrace learner() {
        return new LearnerStackTrace(classes.folders(Set.of()).stream().flatMap(folder -> ChildLoader.classesIn(folder).stream())
            .collect(Collectors.toSet()));
    }

    @Override
    public void close() throws IOException {
        for (var loader : Stream.concat(loaders.values().stream(), fresh.stream()).toList()) {
            releasePorts(loader);
            loader.close();
        }
        clearJUnitCache();
    }

    /** JUnit remembers each annotation type that it has seen, and with it the loader and all classes of that run. */
    private static void clearJUnitCache() throws IOException {
        try {
            var cache = Class.forName("org.junit.platform.commons.util.AnnotationUtils")
                .getDeclaredField("repeatableAnnotationContainerCache");
            cache.setAccessible(true);
            ((Map<?, ?>) cache.get(null)).clear();
        } catch (ReflectiveOperationException e) {
            throw new IOException("the classes of the checks cannot be released: " + e, e);
        }
    }

    /** Each loader reserves ports of its own. They would run out after a hundred runs in one process. */
    private static void releasePorts(ClassLoader loader) throws IOException {
        try {
            var release = loader.loadClass("brokerfromscratch.brokers.machine.Ports").getDeclaredMethod("release");
            release.setAccessible(true);
            release.invoke(null);
        } catch (ReflectiveOperationException e) {
            throw new IOException("the ports of the checks cannot be released: " + e, e);
        }
    }
}
