package brokerfromscratch.lab.pieces;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * All pieces of the small broker, and the programs between them. A program is a map of texts by their path below
 * {@code src/main/java}, with slashes.
 *
 * @param first the files before the first piece, by name
 * @param all   in the order of the book
 */
public record Pieces(Map<String, JavaFile> first, List<Piece> all) {
    /**
     * Reads the finished source and its pieces.
     *
     * @param module the folder {@code solutions/31-38-own-broker}
     * @throws IllegalArgumentException if a piece does not fit the source
     */
    public static Pieces read(Path module) {
        try {
            var entries = new ArrayList<PieceEntry>();
            for (var yaml : filesIn(module.resolve("pieces"), "\\d+\\.yaml")) {
                entries.addAll(PieceEntry.readAll(yaml));
            }
            var files = new TreeMap<String, JavaFile>();
            for (var path : filesIn(module.resolve("src/main/java/" + JavaFile.PACKAGE), "\\w+\\.java")) {
                var name = path.getFileName().toString();
                var earlierImports = entries.stream().filter(entry -> entry.file().equals(name)).flatMap(PieceEntry::imports);
                files.put(name, JavaFile.parse(Files.readString(path), earlierImports));
            }
            return undo(entries, files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Pieces undo(List<PieceEntry> entries, Map<String, JavaFile> files) {
        var pieces = new ArrayDeque<Piece>();
        for (int index = entries.size() - 1; index >= 0; index--) {
            var piece = entries.get(index).findIn(files);
            files.put(piece.file(), piece.before());
            pieces.addFirst(piece);
        }
        return new Pieces(files, List.copyOf(pieces));
    }

    private static List<Path> filesIn(Path folder, String pattern) throws IOException {
        try (var paths = Files.list(folder)) {
            return paths.filter(path -> path.getFileName().toString().matches(pattern)).sorted().toList();
        }
    }

    public List<Piece> of(int lab, int step) {
        return all.stream().filter(piece -> piece.lab() == lab && piece.step() == step).toList();
    }

    public Piece named(int lab, String name) {
        return all.stream().filter(piece -> piece.lab() == lab && piece.name().equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("lab " + lab + " has no piece " + name));
    }

    /** Returns the program at the end of a step. Step 0 stands for the beginning of the lab. */
    public Map<String, String> programAfter(int lab, int step) {
        return programOf(all.stream().filter(piece -> piece.lab() < lab || piece.lab() == lab && piece.step() <= step));
    }

    public Map<String, String> programAfter(Piece piece) {
        return programOf(all.stream().limit(all.indexOf(piece) + 1));
    }

    private Map<String, String> programOf(Stream<Piece> pieces) {
        var files = new TreeMap<>(first);
        pieces.forEach(piece -> files.put(piece.file(), piece.after()));
        files.values().removeIf(file -> file.code().isEmpty());
        var program = new TreeMap<String, String>();
        files.forEach((name, file) -> program.put(JavaFile.PACKAGE + "/" + name, file.text()));
        return program;
    }
}
