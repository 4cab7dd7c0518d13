package brokerfromscratch.book;

import brokerfromscratch.lab.ChildProcess;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A copy of the repository with fresh starters, for the {@code lab} commands that a page prints. So they show what a new reader
 * sees, whatever the labs look like that somebody is working on, and nobody's place in the course is lost.
 */
final class SandboxRepository {
    private static final Set<String> LEFT_OUT = Set.of(".git", ".lab", ".idea", "classes", "test-classes",
        "surefire-reports", "failsafe-reports", "surefire", "site", "generated-sources", "generated-test-sources",
        "maven-status", "maven-archiver");

    private final Path original;
    private final Path root;
    private boolean hasKafkasTools;

    private SandboxRepository(Path original, Path root) {
        this.original = original;
        this.root = root;
    }

    static SandboxRepository copyOf(Path repository, Path into) throws IOException {
        var sandbox = plainCopyOf(repository, into);
        for (var lab : Course.of(new Repository(into)).layerLabs()) {
            if (lab.exists()) {
                Folders.fill(lab.sourceRoot(), lab.starters().texts());
            }
        }
        return sandbox;
    }

    /** Leaves the labs as they are. */
    static SandboxRepository plainCopyOf(Path repository, Path into) throws IOException {
        Trees.delete(into);
        for (var part : List.of("solutions", "mini-broker", "labs", "book/chapters")) {
            copy(repository.resolve(part), into.resolve(part));
        }
        takeOverCaches(repository, into);
        Files.createDirectories(into.resolve("target/lab"));
        return new SandboxRepository(repository, into);
    }

    /** The AOT caches fit here, too, because the jars are the same files. Only their stamps have the other folder's paths. */
    private static void takeOverCaches(Path repository, Path into) throws IOException {
        for (var folder : List.of(new Repository(into).brokerJar().getParent(), new Repository(into).commandJar().getParent())) {
            try (var stamps = Files.newDirectoryStream(folder, "*.aot.stamp")) {
                for (var stamp : stamps) {
                    Files.writeString(stamp,
                        Files.readString(stamp).replace(repository.toRealPath().toString(), into.toRealPath().toString()));
                }
            }
        }
    }

    /** Returns another sandbox with the same files. */
    SandboxRepository copyTo(Path into) throws IOException {
        return new SandboxRepository(original, plainCopyOf(root, into).root);
    }

    /** Replaces the sources of the learner's small broker with these texts, by path. */
    void setOwnBroker(Map<String, String> program) throws IOException {
        var sources = root.resolve(LabSteps.OWN_BROKER).resolve("src/main/java");
        Trees.delete(sources);
        for (var file : program.entrySet()) {
            Files.createDirectories(sources.resolve(file.getKey()).getParent());
            Files.writeString(sources.resolve(file.getKey()), file.getValue());
        }
    }

    /** Puts an answer in place of a learner's file. Both are relative to the repository. */
    void setFile(String path, String answer) throws IOException {
        Files.copy(root.resolve(answer), root.resolve(path), StandardCopyOption.REPLACE_EXISTING);
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.walkFileTree(from, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) throws IOException {
                if (LEFT_OUT.contains(folder.getFileName().toString()) || isLearnersOutput(folder)) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                Files.createDirectories(to.resolve(from.relativize(folder).toString()));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                copyOrLink(file, to.resolve(from.relativize(file).toString()));
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** Somebody may be working there, with a compiler that comes and goes. */
    private static boolean isLearnersOutput(Path folder) {
        return folder.endsWith("target") && folder.getParent().getParent().endsWith("labs")
            && folder.getParent().getFileName().toString().matches("\\d\\d-.*");
    }

    /** Jars and caches are large and never written to: a second name is enough where the disk can have one. */
    private static void copyOrLink(Path file, Path copy) throws IOException {
        if (file.toString().endsWith(".jar") || file.toString().endsWith(".aot")) {
            try {
                Files.createLink(copy, file);
                return;
            } catch (IOException | UnsupportedOperationException e) {
                Files.deleteIfExists(copy);
            }
        }
        Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
    }

    /** Adds Apache Kafka's jars. The repository downloads them if it lacks them, and keeps them for the next run. */
    void addKafkasTools() throws IOException, InterruptedException {
        if (hasKafkasTools) {
            return;
        }
        downloadKafkasTools(original);
        try (var folders = Files.newDirectoryStream(original.resolve("target/lab"), "kafka-*")) {
            for (var folder : folders) {
                copy(folder, root.resolve("target/lab").resolve(folder.getFileName()));
            }
        }
        hasKafkasTools = true;
    }

    private static synchronized void downloadKafkasTools(Path repository) throws IOException, InterruptedException {
        var download = new SandboxRepository(repository, repository).lab(List.of("kafka", "--yes", "topics", "--version"));
        if (download.exitCode() != 0) {
            throw new IllegalStateException("lab kafka: " + String.join("\n", download.output()));
        }
    }

    /** Deletes the topics that an earlier session has left in {@code lab run --brokers 3}. */
    void deleteCluster() throws IOException {
        Trees.delete(root.resolve("target/cluster"));
    }

    record Ended(int exitCode, List<String> output) {}

    private Ended lab(List<String> arguments) throws IOException, InterruptedException {
        try (var command = startLab(arguments)) {
            return new Ended(command.awaitEnd(), command.output());
        }
    }

    /** Starts one {@code lab} command as the script does. */
    RunningCommand startLab(List<String> arguments) throws IOException {
        return start(ChildProcess.lab(new Repository(root), List.of("-Dstdout.encoding=UTF-8", "-Duser.language=en"), arguments));
    }

    RunningCommand start(List<String> command) throws IOException {
        return new RunningCommand(command, root);
    }
}
