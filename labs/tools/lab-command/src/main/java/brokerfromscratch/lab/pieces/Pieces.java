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
import java.util.function.Function;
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
            if (piece.isTask()) {
                pieces.stream().filter(later -> later.file().equals(piece.file())).forEach(later -> requireKept(piece, later));
            }
            pieces.addFirst(piece);
        }
        return new Pieces(files, List.copyOf(pieces));
    }

    /** Each reader has a different answer, so no listing could say how to edit it. */
    private static void requireKept(Piece task, Piece later) {
        if (task.task().bodyIn(later.above()) < 0 && task.task().bodyIn(later.below()) < 0) {
            throw new IllegalArgumentException("pieces/%d.yaml, piece %s: it edits %s, which the reader writes in lab %d"
                .formatted(later.lab(), later.name(), task.task().method(), task.lab()));
        }
    }

    private static List<Path> filesIn(Path folder, String pattern) throws IOException {
        try (var paths = Files.list(folder)) {
            return paths.filter(path -> path.getFileName().toString().matches(pattern)).sorted().toList();
        }
    }

    public Pieces withStubs() {
        return withBodies(piece -> piece.task().stub());
    }

    public Pieces withAlternatives() {
        return withBodies(piece -> piece.task().alternative());
    }

    /** Returns the same pieces with other answers. The function gets each piece that is a task. */
    public Pieces withBodies(Function<Piece, List<String>> bodyOf) {
        var changed = new ArrayList<>(all);
        for (int index = 0; index < all.size(); index++) {
            var piece = all.get(index);
            if (piece.isTask()) {
                var body = bodyOf.apply(piece);
                changed.subList(index, all.size())
                    .replaceAll(later -> later.file().equals(piece.file()) ? later.withBody(piece.task(), body) : later);
            }
        }
        return new Pieces(first, List.copyOf(changed));
    }

    public List<Piece> of(int lab, int step) {
        return all.stream().filter(piece -> piece.compareToStep(lab, step) == 0).toList();
    }

    public List<Piece> tasks() {
        return all.stream().filter(Piece::isTask).toList();
    }

    public Piece named(int lab, String name) {
        return all.stream().filter(piece -> piece.lab() == lab && piece.name().equals(name)).findFirst()
            .orElseThrow(() -> new IllegalArgumentException("lab " + lab + " has no piece " + name));
    }

    /** Returns the program at the end of a step. Step 0 stands for the beginning of the lab. */
    public Map<String, String> programAfter(int lab, int step) {
        return programOf(all.stream().filter(piece -> piece.compareToStep(lab, step) <= 0));
    }

    public Map<String, String> programAfter(Piece piece) {
        return programOf(all.stream().limit(all.indexOf(named(piece.lab(), piece.name())) + 1));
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
