package brokerfromscratch.brokers.machine;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Decides whether jars or pages must be built again: they must if a source or a result differs from the last successful build.
 * It compares contents and relative paths, but no times, so a folder that was moved or copied stays built.
 *
 * <p>The stamp's file has the checksum of all sources, and then a line with the checksum and path of each result. The script
 * {@code lab} compiles this class before the first build, so it uses only the JDK.
 */
public final class Stamp {
    private static final int END_BYTES = 64 * 1024;
    private static final Pattern NO_SOURCE = Pattern.compile("\\..*|target|node_modules|.*\\.iml|Thumbs\\.db|desktop\\.ini");

    private final Path root;
    private final Path file;
    private final String sources;

    /** Reads the sources now, so a file that is saved during the build causes another one. */
    private Stamp(Path root, String name, Stream<File> sources) throws IOException {
        this.root = root;
        this.file = root.resolve("target/lab/" + name + ".stamp");
        var checksum = new CRC32();
        for (var source : sources.flatMap(Stamp::sourcesIn).toList()) {
            try (var content = new FileInputStream(source)) {
                checksum.update(nameOf(source.toPath()).getBytes(StandardCharsets.UTF_8));
                checksum.update(content.readAllBytes());
            }
        }
        this.sources = Long.toHexString(checksum.getValue());
    }

    /** Returns the stamp of the jars. Their sources include the fixtures beside the labs' checks, but no tests. */
    public static Stamp ofJars(Path root) throws IOException {
        var ofModules = modules(root).flatMap(module -> filesOf(module, "pom.xml", "src/main", "config/jvm.options"));
        var fixtures = children(root.resolve("labs").toFile())
            .map(lab -> new File(lab, "src/test/java/brokerfromscratch/testkit"));
        return new Stamp(root, "jars", Stream.concat(ofModules, fixtures));
    }

    /** Returns the stamp of the book or the decks. Pages include and run code, so every file counts, except the learner's. */
    public static Stamp ofPages(Path root, String name) throws IOException {
        var labs = children(root.resolve("labs").toFile()).flatMap(Stamp::withoutLearnersCode);
        var others = filesOf(root.toFile(), "pom.xml", "README.md", "CONTRIBUTING.md", "CHANGELOG.md", "LICENSE", ".github",
            "book", "slides", "solutions", "mini-broker");
        return new Stamp(root, name, Stream.concat(labs, others));
    }

    /** Returns the folders that can be a module of the large broker or a tool. The small broker is in none of their jars. */
    public static Stream<File> modules(Path root) {
        return Stream.concat(Stream.of(root.toFile()), filesOf(root.toFile(), "solutions", "mini-broker", "labs/tools")
            .flatMap(part -> Stream.concat(Stream.of(part), children(part))))
            .filter(module -> !module.equals(root.resolve("solutions/31-38-own-broker").toFile()));
    }

    public boolean isCurrent() throws IOException {
        var saved = Files.exists(file) ? Files.readAllLines(file) : List.<String>of();
        var results = saved.stream().skip(1).map(line -> root.resolve(line.substring(line.indexOf(' ') + 1))).toList();
        return results.stream().allMatch(Files::isRegularFile) && saved.equals(lines(results));
    }

    /** Call this before a build replaces its results, so that it can't count as complete if it ends halfway. */
    public void delete() throws IOException {
        Files.deleteIfExists(file);
    }

    /** Call this after a successful build. */
    public void save(List<Path> results) throws IOException {
        Files.createDirectories(file.getParent());
        Files.write(file, lines(results));
    }

    /** Reads only the end of a result, because jars are large, and they end with the checksums of their entries. */
    private List<String> lines(List<Path> results) throws IOException {
        var lines = new ArrayList<>(List.of(sources));
        for (var result : results) {
            try (var content = new FileInputStream(result.toFile())) {
                content.skipNBytes(Math.max(0, Files.size(result) - END_BYTES));
                var checksum = new CRC32();
                checksum.update(content.readAllBytes());
                lines.add(Long.toHexString(checksum.getValue()) + " " + nameOf(result));
            }
        }
        return lines;
    }

    private String nameOf(Path path) {
        return root.relativize(path).toString().replace('\\', '/');
    }

    /** @param lab a file or folder in {@code labs} */
    private static Stream<File> withoutLearnersCode(File lab) {
        if (Character.isDigit(lab.getName().charAt(0))) {
            return Stream.concat(children(lab).filter(File::isFile), filesOf(lab, "src/test"));
        }
        return lab.getName().endsWith("failure-tests") ? children(lab).filter(part -> !part.getName().equals("src"))
            : Stream.of(lab);
    }

    private static Stream<File> sourcesIn(File file) {
        return file.isFile() ? Stream.of(file) : children(file).flatMap(Stamp::sourcesIn);
    }

    private static Stream<File> filesOf(File folder, String... names) {
        return Stream.of(names).map(name -> new File(folder, name));
    }

    /** Leaves out hidden files, and what builds, editors and file managers make. The order is the same on every system. */
    private static Stream<File> children(File folder) {
        var files = folder.listFiles((any, name) -> !NO_SOURCE.matcher(name).matches());
        return Stream.ofNullable(files).flatMap(Stream::of).sorted(Comparator.comparing(File::getName));
    }
}
