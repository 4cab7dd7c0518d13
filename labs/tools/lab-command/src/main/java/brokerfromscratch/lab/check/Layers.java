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
        try (var compilation = new Compilation()) {
            var errors = compilation.compile(sources, classPath(repository), classes);
            if (!errors.isEmpty()) {
                throw new LabException("this does not compile yet" + System.lineSeparator() + "  "
                    + String.join(System.lineSeparator() + "  ", CompileError.show(errors, repository.root())));
            }
        }
        var all = new ArrayList<>(List.of(classes));
        all.addAll(classPath(repository));
        return all;
    }

    /** The class path without a learner's layer. */
    public static List<Path> classPath(Repository repository) {
        return LabClassPath.of(repository).all();
    }
}
