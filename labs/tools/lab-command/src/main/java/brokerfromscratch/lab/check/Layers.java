package brokerfromscratch.lab.check;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Compiles sources in this process, for commands that run something else than checks.
 */
public final class Layers {
    private Layers() {}

    /**
     * Compiles source roots together into {@code classes}, which is emptied before. Returns the class path of a JVM that runs
     * with them: {@code classes} first, then testkit, mini-broker and all finished layers, then third-party jars.
     *
     * @throws LabException with the first compile error
     */
    public static List<Path> compile(Repository repository, List<Path> sources, Path classes) {
        return compile(repository, sources, classPath(repository), classes, "this");
    }

    /** The same for a broker of labs 31 to 38, which gets only the jars that its checks allow. */
    public static List<Path> compileOwnBroker(Repository repository, Path sources, Path classes) {
        return compile(repository, List.of(sources), LabClassPath.of(repository).forOwnBroker(), classes, "your code");
    }

    private static List<Path> compile(Repository repository, List<Path> sources, List<Path> jars, Path classes, String what) {
        try (var compilation = new Compilation()) {
            var errors = compilation.compile(sources, jars, classes);
            if (!errors.isEmpty()) {
                throw new LabException(what + " does not compile yet" + System.lineSeparator() + "  "
                    + String.join(System.lineSeparator() + "  ", CompileError.show(errors, repository.root())));
            }
        }
        var all = new ArrayList<>(List.of(classes));
        all.addAll(jars);
        return all;
    }

    /** The class path without a learner's layer. */
    public static List<Path> classPath(Repository repository) {
        return LabClassPath.of(repository).all();
    }
}
