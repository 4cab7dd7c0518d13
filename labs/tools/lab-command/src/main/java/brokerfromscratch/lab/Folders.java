package brokerfromscratch.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Fills and deletes folders, and puts them on a class path. */
public final class Folders {
    private Folders() {}

    /** Returns the class path of a class loader. */
    public static URL[] urls(List<Path> classPath) {
        return classPath.stream().map(path -> {
            try {
                return path.toUri().toURL();
            } catch (MalformedURLException e) {
                throw new IllegalArgumentException(e);
            }
        }).toArray(URL[]::new);
    }

    /** Returns the one spelling of a path by which it can be compared: absolute, and without links. It need not exist. */
    public static Path real(Path path) {
        var absolute = path.toAbsolutePath().normalize();
        try {
            return absolute.toRealPath();
        } catch (IOException missing) {
            return absolute.getParent() == null ? absolute : real(absolute.getParent()).resolve(absolute.getFileName());
        }
    }

    /** Deletes a folder if it exists. */
    public static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (var all = Files.walk(folder)) {
                for (var path : all.sorted(Comparator.reverseOrder()).toList()) {       // the content before its folder
                    Files.delete(path);
                }
            }
        }
    }

    /** The same for temporary files, which may remain: Windows cannot delete a file of a process that is still ending. */
    public static void deleteIfPossible(Path folder) {
        try {
            delete(folder);
        } catch (IOException | UncheckedIOException e) {
            // a later run deletes them
        }
    }

    /** Deletes the content of a folder, or creates the folder. */
    public static Path empty(Path folder) throws IOException {
        delete(folder);
        return Files.createDirectories(folder);
    }

    /** Makes these texts, by their paths below a folder, its only content. Returns the folder. */
    public static Path fill(Path folder, Map<String, String> texts) throws IOException {
        empty(folder);
        for (var text : texts.entrySet()) {
            write(folder.resolve(text.getKey()), text.getValue());
        }
        return folder;
    }

    /** Makes the copy of a script executable if the original is. */
    public static void keepExecutable(Path original, Path copy) {
        if (Files.isExecutable(original)) {
            copy.toFile().setExecutable(true, false);
        }
    }

    /** Copies the files below a folder, which need not exist, into another one. */
    public static void copy(Path folder, Path to) throws IOException {
        if (Files.isDirectory(folder)) {
            try (var all = Files.walk(folder.toRealPath())) {
                for (var file : all.filter(Files::isRegularFile).toList()) {
                    var copy = to.resolve(folder.toRealPath().relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.write(copy, Files.readAllBytes(file));
                }
            }
        }
    }

    /** Writes a file, and creates its folders first. */
    public static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
