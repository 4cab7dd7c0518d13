package brokerfromscratch.lab.course;

import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Copies the built modules into Maven's local repository, where the learner's project {@code labs/pom.xml} and an IDE find them.
 * Unlike {@code mvn install}, it needs no second build, and it adds the sources of the given classes. Files that contain a lesson
 * are left out of those.
 */
public final class InstalledJars {
    private static final String VERSION = "6-SNAPSHOT";
    private static final String JAR = "-" + VERSION + ".jar";

    private final Path root;
    private final Path group;

    private InstalledJars(Repository repository) {
        this.root = repository.root();
        this.group = Layers.localRepository(repository).resolve("brokerfromscratch");
    }

    /** Copies what has changed. Does nothing in a copy of the course that is no Maven project. */
    public static void update(Repository repository) throws IOException {
        if (Files.exists(repository.root().resolve("pom.xml"))) {
            new InstalledJars(repository).update();
        }
    }

    private void update() throws IOException {
        copy(root.resolve("pom.xml"), installed("broker-from-scratch", ".pom"));
        copy(root.resolve("solutions/pom.xml"), installed("solutions", ".pom"));
        var others = Stream.concat(Repository.TESTKIT_MODULES.stream(),
            Stream.of("mini-broker", "mini-broker/cluster", "mini-broker/wire-testkit")).map(root::resolve);
        for (var module : Stream.concat(children(root.resolve("solutions")), others).toList()) {
            for (var jar : children(module.resolve("target")).filter(file -> file.toString().endsWith(JAR)).toList()) {
                install(module, jar);
            }
        }
    }

    private void install(Path module, Path jar) throws IOException {
        var artifact = jar.getFileName().toString().replace(JAR, "");
        var sources = installed(artifact, "-sources.jar");
        copy(module.resolve("pom.xml"), installed(artifact, ".pom"));
        if (!isSameAge(jar, sources)) {
            zipSources(module, sources);
            Files.setLastModifiedTime(sources, Files.getLastModifiedTime(jar));
        }
        copy(jar, installed(artifact, ".jar"));
    }

    private Path installed(String artifact, String ending) throws IOException {
        return Files.createDirectories(group.resolve(artifact).resolve(VERSION)).resolve(artifact + "-" + VERSION + ending);
    }

    private static void copy(Path from, Path to) throws IOException {
        if (!isSameAge(from, to) || Files.size(from) != Files.size(to)) {
            Files.copy(from, to, REPLACE_EXISTING, COPY_ATTRIBUTES);
        }
    }

    /** A newer copy does not count, because it comes from another clone. */
    private static boolean isSameAge(Path original, Path copy) {
        return original.toFile().lastModified() == copy.toFile().lastModified();
    }

    private void zipSources(Path module, Path jar) throws IOException {
        try (var zip = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            add(module.resolve("src/main/java"), "", zip);
            if (module.endsWith("lab-testkit")) {           // it also contains the fixtures beside the checks of the labs
                for (var lab : children(root.resolve("labs")).toList()) {
                    add(lab.resolve("src/test/java"), "brokerfromscratch/testkit", zip);
                }
            }
        }
    }

    private static void add(Path sourceRoot, String below, ZipOutputStream zip) throws IOException {
        for (var file : MarkedLayer.sourceFiles(sourceRoot.resolve(below))) {
            var text = MarkedLayer.text(file);
            if (!text.contains("/ lesson") && !text.contains("# lesson")) {
                zip.putNextEntry(new ZipEntry(MarkedLayer.name(sourceRoot, file)));
                zip.write(text.getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static Stream<Path> children(Path folder) {
        return Stream.ofNullable(folder.toFile().listFiles()).flatMap(Stream::of).map(File::toPath);
    }
}
