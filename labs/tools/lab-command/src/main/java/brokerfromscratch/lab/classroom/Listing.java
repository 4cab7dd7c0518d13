package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/**
 * The files in a folder or in a zip file, without build output, hidden files and what macOS adds.
 *
 * @param files by path, with slashes. No path contains {@code ..}
 */
record Listing(Map<String, Content> files) {
    private static final Pattern IGNORED = Pattern.compile("(^|/)(target/|__MACOSX/|src/test/|\\.(?!lab/(progress\\.json)?$))");

    /** Opens a file. */
    interface Content {
        InputStream open() throws IOException;
    }

    /** Symbolic links in the folder are left out, because they can lead to the finished code. */
    static Listing of(Path folder) throws IOException {
        var root = folder.toRealPath();
        var listing = new Listing(new TreeMap<>());
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
                return isIgnored(MarkedLayer.name(root, inner) + "/") ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()) {
                    listing.add(MarkedLayer.name(root, file), () -> Files.newInputStream(file));
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return listing;
    }

    /** Some programs on Windows separate folders by backslashes. */
    static Listing of(ZipFile zip) {
        var listing = new Listing(new TreeMap<>());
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

    private void add(String path, Content content) {
        if (!isIgnored(path)) {
            files.put(path, content);
        }
    }

    private static boolean isIgnored(String path) {
        return IGNORED.matcher(path).find();
    }
}
