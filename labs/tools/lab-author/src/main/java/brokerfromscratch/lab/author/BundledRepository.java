package brokerfromscratch.lab.author;

import brokerfromscratch.brokers.machine.Maven;
import brokerfromscratch.lab.Build;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Fills the archive's folder {@code maven-repository}. {@code labs/pom.xml} declares it as a remote repository, so Maven and an
 * IDE download from it as from any other, and need no settings.
 */
record BundledRepository(Repository course) {
    /** Builds the jars as the script does, and their Javadoc, but leaves the maker's installed jars unchanged. */
    void addOurJars() throws IOException {
        new Build(course.root())
            .run("deploy", "-Djavadoc", "-Dmaven.install.skip", "-DaltDeploymentRepository=archive::file:" + folder());
    }

    /**
     * Uses the labs with an empty local repository, and keeps what Maven downloads. {@code dependency:go-offline} would miss what
     * a plugin asks for while it runs, such as Surefire's provider for JUnit.
     */
    void addLibrariesAndPlugins(Path work) throws IOException {
        var downloads = work.resolve("downloads");
        var exit = Files.writeString(work.resolve("exit.jsh"), "/exit\n");
        // the libraries of all labs
        maven(downloads, "clean", "package", "-Dmaven.main.skip", "-Dmaven.test.skip");
        // JShell, and a check, which fails with the starter
        maven(downloads, "-pl", "02-segments", "test", "-Dtest=ScanCheck", "-Dmaven.test.failure.ignore",
            "-Pjshell", "-Djshell.scripts=" + exit);
        // the other plugins of the life cycle, which an IDE loads
        maven(downloads, "-N", "install:help", "deploy:help");
        try (var files = Files.walk(downloads)) {
            var names = files.map(file -> MarkedLayer.name(downloads, file))
                .filter(name -> name.matches(".*(?<!SNAPSHOT)\\.(jar|pom)(\\.sha1|\\.md5)?"));
            StarterFiles.copy(downloads, names.toList(), folder());
        }
    }

    /** Only a local repository that is not split can serve as a remote one. */
    private void maven(Path downloads, String... arguments) throws IOException {
        var options = Stream.of("-f", "labs", "-Dmaven.repo.local=" + downloads, "-Daether.enhancedLocalRepository.split=false");
        new Maven(course.root(), "libraries")
            .run("download what the labs need", Stream.concat(options, Stream.of(arguments)).toArray(String[]::new));
    }

    private Path folder() {
        return course.bundledRepository();
    }
}
