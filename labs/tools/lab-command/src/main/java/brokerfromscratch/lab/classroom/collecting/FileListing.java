package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The files in a folder or in a zip file, without build output, hidden files and what macOS adds.
 *
 * @param files by path, with slashes. No path contains {@code ..}. One that ends with a slash is a folder, which may be all that
 *              is left of somebody's upload
 */
record FileListing(Map<String, Content> files) {
    /** Platforms number the uploads of a file: {@code A.java}, {@code A-9.java}, {@code A-10.java}. */
    static final Comparator<String> IN_ORDER_OF_UPLOAD =
        Comparator.comparing(FileListing::withLongNumbers).thenComparing(Comparator.naturalOrder());

    private static final Pattern NUMBER = Pattern.compile("\\d{1,20}");
    private static final Pattern IGNORED =
        Pattern.compile("(?<=^|/)(target/|__MACOSX/|src/test/|lab-grades/|\\.(?!lab/(progress\\.json)?$))");

    /** Opens a file. */
    interface Content {
        InputStream open() throws IOException;
    }

    record OnDisk(Path file) implements Content {
        @Override
        public InputStream open() throws IOException {
            return Files.newInputStream(file);
        }
    }

    static FileListing empty() {
        return new FileListing(new TreeMap<>());
    }

    private static String withLongNumbers(String path) {
        return NUMBER.matcher(path.replace('.', '\0')).replaceAll(number -> "0".repeat(20 - number.group().length()) + "$0");
    }

    /** Returns the paths without those of folders. */
    List<String> names() {
        return files.keySet().stream().filter(path -> !path.endsWith("/")).toList();
    }

    /** Returns the folders beside those that have these paths in them. In a class, they are people without sources. */
    List<String> foldersBeside(Collection<String> paths) {
        var common = paths.iterator().next();
        while (!common.isEmpty() && !(common.endsWith("/") && startAllWith(paths, common))) {
            common = common.substring(0, common.lastIndexOf('/', common.length() - 2) + 1);
        }
        var parent = common;
        UnaryOperator<String> below = path -> path.substring(0, path.indexOf('/', parent.length()) + 1);
        var taken = paths.stream().map(below).collect(Collectors.toSet());
        return taken.contains("") ? List.of() : files.keySet().stream().filter(path -> path.startsWith(parent)).map(below)
            .filter(folder -> !folder.isEmpty() && !taken.contains(folder)).distinct().toList();
    }

    private static boolean startAllWith(Collection<String> paths, String folder) {
        return paths.stream().allMatch(path -> path.startsWith(folder));
    }

    /**
     * Symbolic links in the folder are left out, because they can lead to the finished code.
     *
     * @param wanted tests the names of what is directly in the folder
     */
    static FileListing of(Path folder, Predicate<String> wanted) throws IOException {
        var root = folder.toRealPath();
        var listing = empty();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
                return inner.equals(root) || add(inner, false) ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                add(file, attributes.isRegularFile());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                return file.equals(root) || add(file, false) ? super.visitFileFailed(file, failure) : FileVisitResult.CONTINUE;
            }

            private boolean add(Path path, boolean isFile) {
                var name = MarkedLayer.name(root, path);
                return wanted.test(name.split("/")[0]) && listing.add(isFile ? name : name + "/", new OnDisk(path));
            }
        });
        return listing;
    }

    /** Some programs on Windows separate folders by backslashes. */
    static FileListing of(ZipFile zip) {
        var listing = empty();
        zip.stream().forEach(entry ->
            listing.add(entry.getName().replace('\\', '/').replaceFirst("^\\./", ""), () -> zip.getInputStream(entry)));
        return listing;
    }

    /** Windows writes names in a code page, and macOS in UTF-8. Neither has to say so in the file. */
    static ZipFile open(Path zip) throws IOException {
        try {
            return new ZipFile(zip.toFile());
        } catch (ZipException e) {
            return new ZipFile(zip.toFile(), Charset.forName("IBM437"));
        }
    }

    /** Returns false if the path is ignored. Then only the folder above the ignored part is added. */
    private boolean add(String path, Content content) {
        var ignored = IGNORED.matcher(path);
        var kept = ignored.find() ? path.substring(0, ignored.start()) : path;
        if (!kept.isEmpty()) {
            files.put(kept, content);
        }
        return kept.equals(path);
    }
}
