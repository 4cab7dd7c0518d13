package brokerfromscratch.lab.course;

import brokerfromscratch.brokers.machine.Maven;
import brokerfromscratch.lab.Build;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.marks.OpenTodo;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The jars of an exercise that has a pom of its own: Spring. Maven downloads them at that exercise's first use, so nobody else
 * gets them.
 */
public record ExerciseLibraries(Repository repository, Path home) {
    /** Only an archive that was made for Spring has this file. The jars are no such sign: anybody may have tried the lab. */
    public static Path markOfSpringArchive(Repository repository) {
        return repository.root().resolve("target/lab/spring-edition.stamp");
    }

    public boolean areNeeded() {
        return Files.exists(pom());
    }

    /** Its name changes with the pom, so that an update brings the new versions. */
    public Path folder() {
        return repository.root().resolve("target/lab/%s-%08x".formatted(home.getFileName(), OpenTodo.linesOf(pom()).hashCode()));
    }

    /** Returns the jars, and downloads them first if necessary. */
    public List<Path> require() {
        if (!areNeeded()) {
            return List.of();
        }
        try {
            if (!Files.isDirectory(folder())) {
                download();
            }
            try (var jars = Files.list(folder())) {
                return jars.sorted().toList();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The jars go to another folder first, so that an interrupted download never looks complete. */
    private void download() throws IOException {
        try (var _ = Build.lock(repository.root(), "spring")) {
            if (!Files.isDirectory(folder())) {
                System.err.println("First use of the Spring edition: Maven downloads Spring, once.");
                var incomplete = Folders.empty(folder().resolveSibling("spring-download"));
                new Maven(repository.root(), "spring").run("download Spring", "-f", pom().toString(), "-Dlab.jars",
                    "dependency:copy-dependencies", "-DoutputDirectory=" + incomplete);
                Files.move(incomplete, folder());
            }
        }
    }

    private Path pom() {
        return home.resolve("pom.xml");
    }
}
