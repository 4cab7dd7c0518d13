package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.ChangedPieces;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.Token;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Our small broker, as this release and the earlier ones have given it to readers.
 *
 * <p>The file {@code pieces/given.txt} has a line for each Java file, with a hash of every statement, comment and answer that it
 * has ever had. That tells the code of an earlier release from a reader's own.
 */
public final class OurCode {
    static final String EVER_GIVEN = "pieces/given.txt";

    private final Pieces pieces;
    private final ChangedPieces changes;
    private final Map<String, Set<String>> everGiven = new TreeMap<>();     // hashes, by path
    private final Map<String, Part> methods;                                // by the task's id
    private final Map<String, Set<String>> phrases = new ConcurrentHashMap<>();

    /** @param module the folder {@code solutions/31-38-own-broker} */
    public OurCode(Pieces pieces, Path module) throws IOException {
        this.pieces = pieces;
        changes = ChangedPieces.read(module);
        for (var line : Files.readAllLines(module.resolve(EVER_GIVEN))) {
            var words = List.of(line.split(" "));
            everGiven.put(words.get(0), Set.copyOf(words.subList(1, words.size())));
        }
        methods = PartScanner.partsIn(pieces.tasks().stream()
            .collect(Collectors.toMap(Piece::id, task -> "class Ours {\n" + String.join("\n", task.added()) + "\n}")));
        methods.replaceAll((id, file) -> file.children().get(0).children().get(0));
    }

    static String hashOf(String key) {
        return Integer.toUnsignedString(key.hashCode(), Character.MAX_RADIX);
    }

    public Pieces pieces() {
        return pieces;
    }

    public ChangedPieces changes() {
        return changes;
    }

    /** @param key that of a statement or of a method's body, or the wording of a comment */
    boolean wasGiven(String path, String key) {
        return everGiven.getOrDefault(path, Set.of()).contains(hashOf(key));
    }

    /** Returns the comments of a statement that the reader has written. */
    List<Token> ownComments(String path, Statement statement) {
        return wasGiven(path, Statement.wordingOf(statement.comments())) ? List.of()
            : statement.comments().stream().filter(each -> !wasGiven(path, Statement.wordingOf(List.of(each)))).toList();
    }

    /** Keeps the phrases of each version of our files, because every look at a project needs most of them. */
    Map<String, Set<String>> phrases() {
        return phrases;
    }

    Part method(Piece task) {
        return methods.get(task.id());
    }

    /** Returns the method that has a task's name in any program. */
    Optional<Part> methodIn(Map<String, Part> program, Piece task) {
        var members = Stream.ofNullable(program.get(task.path())).flatMap(file -> file.children().stream())
            .filter(type -> task.file().equals(type.name() + ".java")).flatMap(type -> type.children().stream()).toList();
        return Optional.ofNullable(Part.pair(List.of(method(task)), members).get(method(task)));
    }
}
