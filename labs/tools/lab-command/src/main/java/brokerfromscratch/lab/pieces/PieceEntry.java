package brokerfromscratch.lab.pieces;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * A piece as a file such as {@code pieces/31.yaml} describes it, with these fields:
 *
 * <ul>
 *   <li>{@code name} and {@code file}: the name for {@code piece::NAME[]} in the chapter, and the Java file.
 *   <li>{@code from}: a text that exactly one line contains. The piece is the statement or declaration that begins there, with
 *       the comment above it. Without {@code from}, it is the whole file.
 *   <li>{@code to} extends the piece through the next statement or declaration whose first line contains this text.
 *   <li>{@code lines}, instead: exactly this many lines, for example only a method's signature.
 *   <li>{@code replaces}: the lines that stood there before. This is the only place for code that does not survive to the end.
 *       If the piece begins with these same lines, they count as unchanged.
 *   <li>{@code imports}: classes that this file needs for a while, but not at the end. All other imports are computed.
 *   <li>{@code runs}: true if the program must compile here, because the reader runs it. The last piece of a step always must.
 *   <li>{@code task}: true if the reader writes this method. {@code test} is then the class of its quick tests, which the stub
 *       names, and {@code alternative} the body of a different correct answer.
 *   <li>{@code points}: false for a task that hand-ins and marks leave out. Give it to a task that was given code in an earlier
 *       release, so that no class's marks or maxima change.
 *   <li>{@code typed}: the task's name in commands, if its method is called like a lab or like another task.
 * </ul>
 */
record PieceEntry(int lab, int step, int number, boolean endsStep, Map<String, Object> fields) {
    private static final List<String> FIELDS =
        List.of("name", "file", "from", "to", "lines", "replaces", "imports", "runs", "task", "alternative", "test", "points",
            "typed");

    static List<PieceEntry> readAll(Path yaml) throws IOException {
        var lab = Integer.parseInt(yaml.getFileName().toString().replace(".yaml", ""));
        var entries = new ArrayList<PieceEntry>();
        try (var in = Files.newInputStream(yaml)) {
            new Yaml().<Map<Integer, List<Map<String, Object>>>>load(in).forEach((step, pieces) -> {
                for (int index = 0; index < pieces.size(); index++) {
                    entries.add(new PieceEntry(lab, step, entries.size() + 1, index == pieces.size() - 1, pieces.get(index)));
                }
            });
        } catch (YAMLException | ClassCastException e) {
            throw new IllegalArgumentException(yaml + " must have a list of pieces for each step: " + e.getMessage(), e);
        }
        var names = new HashSet<String>();
        for (var entry : entries) {
            if (entry.text("name").isEmpty() || !names.add(entry.text("name"))) {
                throw new IllegalArgumentException("pieces/%d.yaml, step %d: each piece needs a name of its own, but one has '%s'"
                    .formatted(lab, entry.step(), entry.text("name")));
            }
        }
        return entries;
    }

    String file() {
        return text("file");
    }

    Stream<String> imports() {
        return fields.get("imports") instanceof List<?> names ? names.stream().map(Object::toString) : Stream.empty();
    }

    /** Finds this piece in the program as it is directly after the piece. */
    Piece findIn(Map<String, JavaFile> program) {
        try {
            if (!FIELDS.containsAll(fields.keySet())) {
                throw new IllegalArgumentException("it has " + fields.keySet() + ", but the known fields are " + FIELDS);
            }
            var after = program.get(file());
            if (after == null || after.code().isEmpty()) {
                throw new IllegalArgumentException("there is no " + file() + " at this point");
            }
            var range = fields.containsKey("replaces") ? rangeIn(after.code()) : rangeIn(after.code()).withBlankLine();
            var removed = range.indented(text("replaces"));
            // A new line that is not unique is named together with an old one above it.
            var isAppended = removed.size() < range.lines().size() && range.lines().subList(0, removed.size()).equals(removed);
            var kept = isAppended ? removed.size() : 0;
            var added = after.code().subList(range.start() + kept, range.end());
            return new Piece(lab, step, number, text("name"), file(), range.start() + kept, removed.subList(kept, removed.size()),
                added, endsStep || Boolean.parseBoolean(text("runs")), after,
                Boolean.parseBoolean(text("task")) ? taskOf(added) : null);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("pieces/%d.yaml, piece %s: %s".formatted(lab, text("name"), e.getMessage()), e);
        }
    }

    private Task taskOf(List<String> added) {
        return Task.of(added, text("alternative"), text("test"), text("typed"), !text("points").equals("false"));
    }

    private LineRange rangeIn(List<String> code) {
        if (!fields.containsKey("from")) {
            return new LineRange(code, 0, code.size());
        }
        var first = LineRange.find(code, text("from"));
        if (fields.containsKey("lines")) {
            return first.withLength(Integer.parseInt(text("lines")));
        }
        return first.through(text(fields.containsKey("to") ? "to" : "from")).withComments();
    }

    private String text(String field) {
        return Objects.toString(fields.get(field), "");
    }
}
