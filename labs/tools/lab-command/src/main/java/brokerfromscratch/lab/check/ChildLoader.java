package brokerfromscratch.lab.check;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Creates a class loader for one run: first the learner's classes, then the checks, then ours. One loader has all of them, so
 * that they can refer to each other. JDK and third-party classes come from the parent, and are loaded only once.
 */
public final class ChildLoader {
    private ChildLoader() {}

    static URLClassLoader of(List<Path> classes, Path checks, List<Path> ours) {
        var path = new ArrayList<>(classes);
        path.add(checks);
        path.addAll(ours);
        return new URLClassLoader("one run", Folders.urls(path),
            ChildLoader.class.getClassLoader());
    }

    /** The binary names of all classes in a folder. */
    public static Set<String> classesIn(Path folder) {
        try (var files = Files.walk(folder)) {
            var names = new TreeSet<String>();
            files.map(file -> folder.relativize(file).toString().replace('\\', '/')).filter(name -> name.endsWith(".class"))
                .forEach(name -> names.add(name.substring(0, name.length() - ".class".length()).replace('/', '.')));
            return names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
