package brokerfromscratch.lab.course;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files in a lab's folder, apart from the sources, which {@link StarterFiles} compares. A file is the reader's unless a tool
 * generated it, or the course has shipped exactly this content. All names are paths below the folder, with slashes.
 *
 * <p>The resource {@code shipped-files.txt} lists each path with the Git object ids of all its versions. So this class also works
 * for the folder of an older release, and needs no Git. A pom's id is taken without its parent's version, which each release
 * and each archive changes; {@code .ci/release} removes the same text.
 */
public record ReaderFiles(Path home) {
    private static final Pattern GENERATED = Pattern.compile("(?!src/)(.*/)?target|(.*/)?("
        + "\\.(idea|vscode|settings|classpath|project|gradle|venv|DS_Store|#.*)|node_modules|__pycache__"
        + "|.*(\\.(class|pyc|iml|swp)|~))");
    private static final Pattern FOR_CHANGING = Pattern.compile("pom\\.xml|(config|deploy)/.*|.*\\.(properties|json|jsh)");
    private static final Pattern PARENT_VERSION = Pattern.compile("(?s)(<parent>.*?<version>)[^<]*");
    private static final Map<String, List<String>> SHIPPED = shipped();

    /** Returns the files that the reader has added or changed. */
    public List<String> changed() throws IOException {
        return all().stream().filter(name -> !isUnchanged(name)).toList();
    }

    /** Returns the reader's files and the course's. */
    public List<String> all() throws IOException {
        return below(home).stream().filter(name -> !isSource(name)).toList();
    }

    public static boolean isSource(String name) {
        return name.startsWith("src/main/java/") && MarkedLayer.isSource(Path.of(name));
    }

    /** True if the file is as some version of the course has shipped it, apart from its line ends and the course's version. */
    public boolean isUnchanged(String name) {
        return isPlain(name) && !versions(name).isEmpty() && versions(name).stream().anyMatch(objectId(name)::startsWith);
    }

    /** True for the course's checks, steps and pages, which only work with their own version of the course, even if changed. */
    public boolean isCourseMaterial(String name) {
        return !versions(name).isEmpty() && !FOR_CHANGING.matcher(name).matches();
    }

    /** False for a link and for a Git repository, which cannot be copied like a file. */
    public boolean isPlain(String name) {
        return Files.isRegularFile(home.resolve(name), LinkOption.NOFOLLOW_LINKS);
    }

    /** Lists a folder, which need not exist, without what tools generate. A link or a Git repository is one entry. */
    public static List<String> below(Path folder) throws IOException {
        var names = new ArrayList<String>();
        if (Files.isDirectory(folder)) {
            collect(folder, folder, names);
        }
        return names;
    }

    private static void collect(Path root, Path folder, List<String> names) throws IOException {
        try (var entries = Files.list(folder)) {
            for (var entry : entries.sorted().toList()) {
                var name = MarkedLayer.name(root, entry);
                if (GENERATED.matcher(name).matches()) {
                    continue;
                }
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS) && !entry.endsWith(".git")) {
                    collect(root, entry, names);
                } else {
                    names.add(name);
                }
            }
        }
    }

    private List<String> versions(String name) {
        return SHIPPED.getOrDefault("labs/" + home.getFileName() + "/" + name, List.of());
    }

    private String objectId(String name) {
        try {
            var text = Files.readString(home.resolve(name), ISO_8859_1).replace("\r\n", "\n");
            if (name.equals("pom.xml")) {
                text = PARENT_VERSION.matcher(text).replaceFirst("$1");
            }
            var blob = "blob " + text.length() + "\0" + text;
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-1").digest(blob.getBytes(ISO_8859_1)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("broken invariant: every JDK has SHA-1", e);
        }
    }

    private static Map<String, List<String>> shipped() {
        try (var list = ReaderFiles.class.getResourceAsStream("shipped-files.txt")) {
            return new String(list.readAllBytes(), UTF_8).lines().map(line -> List.of(line.split(" ")))
                .collect(Collectors.toMap(words -> words.get(0), words -> words.subList(1, words.size())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
