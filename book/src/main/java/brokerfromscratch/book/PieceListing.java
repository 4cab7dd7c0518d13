package brokerfromscratch.book;

import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.pieces.Task;
import com.github.difflib.DiffUtils;
import com.github.difflib.patch.DeltaType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what the reader must see of a piece to make its change. In the texts, code stands between backticks. */
record PieceListing(Piece piece) {
    /** Stands for the body of an earlier task, so that the lines around a change fit any answer and reveal none. */
    static final List<String> ANY_ANSWER = Task.bodyOf("// ... your answer ...");

    enum Sign { KEPT, REMOVED, ADDED }

    /** Consecutive lines with the same sign, as HTML. */
    record Part(Sign sign, List<String> lines) {}

    /** Lists a piece. A task is shown as its stub, or else as the change from its stub to our answer. */
    static PieceListing of(Pieces pieces, Piece piece, boolean isAnswer) {
        if (isAnswer && !piece.isTask()) {
            throw new IllegalArgumentException("the piece " + piece.name() + " is no task, so it has no answer");
        }
        var shown = pieces.withBodies(each -> !each.equals(piece) ? ANY_ANSWER
            : isAnswer ? each.task().body() : each.task().stub()).named(piece.lab(), piece.name());
        return new PieceListing(isAnswer ? shown.answer() : shown);
    }

    /** Returns all lines to print. A line that the piece removes and adds again counts as kept. */
    List<Part> parts(List<String> colouredAdded) {
        var parts = new ArrayList<>(List.of(new Part(Sign.KEPT, CodeLines.plain(above()))));
        for (var delta : DiffUtils.diff(removed(), piece.added(), true).getDeltas()) {
            var isKept = delta.getType() == DeltaType.EQUAL;
            var added = delta.getTarget();
            parts.add(new Part(isKept ? Sign.KEPT : Sign.REMOVED, CodeLines.plain(delta.getSource().getLines())));
            parts.add(new Part(Sign.ADDED, isKept ? List.of() : colouredAdded.subList(added.getPosition(), added.last() + 1)));
        }
        parts.add(new Part(Sign.KEPT, CodeLines.plain(below())));
        return parts.stream().filter(part -> !part.lines().isEmpty()).toList();
    }

    String heading() {
        return number() + fileAndPlace();
    }

    String number() {
        return "Piece " + piece.number() + ": ";
    }

    String fileAndPlace() {
        return "`" + piece.file() + "`, " + place();
    }

    private String place() {
        if (isWholeClass()) {
            return piece.isNewFile() ? "a new file" : "replace the whole class";
        }
        var start = piece.start();
        var end = start + piece.removed().size();
        var members = Declaration.allIn(piece.before().code());
        var changed = members.stream().filter(member -> member.start() < end && start < member.end()).toList();
        if (changed.isEmpty()) {
            return members.stream().filter(member -> member.end() <= start).reduce((earlier, later) -> later)
                .map(member -> "after " + member.inWords()).orElse("at the top of the class");
        }
        var first = changed.get(0);
        var last = changed.get(changed.size() - 1);
        if (changed.size() > 2) {
            return "from " + first.inWords() + " to " + last.inWords();
        }
        var keepsNothing = Collections.disjoint(piece.removed(), piece.added());
        return (keepsNothing && start <= first.start() && last.end() <= end ? "replace " : "in ")
            + changed.stream().map(Declaration::inWords).collect(Collectors.joining(" and "));
    }

    boolean isWholeClass() {
        return piece.above().isEmpty() && piece.below().isEmpty();
    }

    /** Returns the new imports, and for a new file the package line before them. */
    List<String> header() {
        return !piece.isNewFile() ? piece.addedImports()
            : ("package " + JavaFile.PACKAGE + ";\n\n" + String.join("\n", piece.addedImports())).strip().lines().toList();
    }

    String headerLabel() {
        var count = piece.addedImports().size();
        var imports = count + (count == 1 ? " import" : " imports");
        if (piece.isTask()) {
            return "The stub comes with " + imports;
        }
        return piece.isNewFile() ? "Begin with the package" + (count == 0 ? "" : " and " + imports) : "Add " + imports;
    }

    /** Returns a sentence about the imports that become unused, or an empty text. */
    String remark() {
        var names = piece.removedImports().stream().map(line -> line.replaceFirst(".*\\.(\\w+);", "`$1`")).toList();
        return names.isEmpty() ? ""
            : "You can remove the " + (names.size() == 1 ? "import" : "imports") + " of " + String.join(", ", names) + ".";
    }

    private List<String> removed() {
        return isWholeClass() ? List.of() : piece.removed();
    }

    /** Returns as few unchanged lines above the change as show its place, even in a file that was typed without comments. */
    List<String> above() {
        var all = piece.above();
        for (int from = all.size() - 1; from > 0; from--) {
            if (showsThePlace(all.subList(from, all.size()))) {
                return all.subList(from, all.size());
            }
        }
        return all;
    }

    private boolean showsThePlace(List<String> above) {
        var beginsWithAWord = above.get(0).matches("\\s*(} |\\.)?[\\w<].*");
        var beginsABlock = above.get(0).endsWith("{");
        var shown = codeIn(Stream.concat(above.stream(), piece.removed().stream()));
        var file = codeIn(piece.before().code().stream());
        return beginsWithAWord && (beginsABlock || shown.size() > 1)
            && Collections.indexOfSubList(file, shown) == Collections.lastIndexOfSubList(file, shown);
    }

    /** Returns the unchanged lines below the change, up to the first one with code. */
    List<String> below() {
        var withoutCode = piece.below().stream().takeWhile(line -> !isCode(line)).count();
        return piece.below().stream().limit(withoutCode + 1).toList();
    }

    private static List<String> codeIn(Stream<String> lines) {
        return lines.filter(PieceListing::isCode).map(String::strip).toList();
    }

    private static boolean isCode(String line) {
        return !line.matches("\\s*([/*@].*)?");
    }
}
