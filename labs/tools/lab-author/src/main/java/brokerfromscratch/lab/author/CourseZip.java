package brokerfromscratch.lab.author;

import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.regex.Pattern;

/** Packs a built course. Of the folders {@code target}, it takes only results that are the same for every path and JDK. */
final class CourseZip {
    /** The only folder at the top of the zip file. */
    static final String FOLDER = "broker-from-scratch";

    private static final Pattern PACKED = Pattern.compile(String.join("|",
        "(?!(.*/)?target/).*",
        "(?!labs/\\d)(.*/)?target/((libs/)?[^/]+\\.jar|class-path\\.txt)",
        "target/lab/([^/]+\\.stamp|(kafka|connect|spring)-[^/]+/.*)",
        "(book/target/site|slides/target/decks)/.*"));
    private static final Pattern SCRIPT = Pattern.compile("lab|\\.ci/.*|.*\\.sh");

    private CourseZip() {}

    /** Replaces an older zip file only when the new one is complete. */
    static void write(Path root, Path zip) throws IOException {
        var incomplete = zip.resolveSibling(zip.getFileName() + ".part");
        Files.deleteIfExists(incomplete);
        try {
            pack(root, incomplete);
            Files.move(incomplete, zip, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(incomplete);
        }
    }

    /** Uses the JDK's zip file system, because a ZipOutputStream cannot mark a script as executable. */
    private static void pack(Path root, Path zip) throws IOException {
        try (var entries = FileSystems.newFileSystem(zip, Map.of("create", true, "enablePosixFileAttributes", true));
                var files = Files.walk(root)) {
            var names = files.filter(Files::isRegularFile).map(file -> MarkedLayer.name(root, file));
            for (var name : names.filter(PACKED.asMatchPredicate()).sorted().toList()) {
                var entry = entries.getPath(FOLDER, name);
                Files.createDirectories(entry.getParent());
                Files.copy(root.resolve(name), entry);
                Files.setPosixFilePermissions(entry,
                    PosixFilePermissions.fromString(SCRIPT.matcher(name).matches() ? "rwxr-xr-x" : "rw-r--r--"));
            }
        }
    }
}
