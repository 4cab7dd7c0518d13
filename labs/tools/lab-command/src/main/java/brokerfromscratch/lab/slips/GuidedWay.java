package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.project.Stop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Every version of every member of our small broker, with a stub in each task. Making one parses all pieces, so keep it. */
public final class GuidedWay {
    /** The index of the program before the first piece. */
    static final int START = -1;

    /** A member as it is after the piece with this index. */
    record Version(int index, Code code) {}

    /**
     * The step up to which {@code lab} has supplied the code, and the command that restores it.
     *
     * @param filledIn the ids of the tasks that have our answer
     */
    public record Supplied(Stop step, String repair, Set<String> filledIn) {}

    private final List<Piece> pieces;
    private final Map<String, List<Version>> history = new LinkedHashMap<>();       // by member, oldest first
    private final Map<Integer, List<String>> changed = new HashMap<>();             // members, by the index of a piece
    private final Map<String, Piece> tasks = new LinkedHashMap<>();                 // by member
    private final Map<Source, List<Piece>> authors = new HashMap<>();               // the piece that wrote each line

    public GuidedWay(Pieces all) {
        pieces = all.withStubs().all();
        var outlines = Outline.of(pieces.stream().map(piece -> sourceOf(piece, piece.after())).toList());
        var latest = new HashMap<String, Outline>();
        Outline.of(List.of(sourceOf(pieces.get(0), pieces.get(0).before()))).get(0).members()
            .forEach((member, code) -> history.put(member, new ArrayList<>(List.of(new Version(START, code)))));
        for (int index = 0; index < pieces.size(); index++) {
            var after = outlines.get(index);
            var before = latest.put(after.source().name(), after);
            noteAuthors(pieces.get(index));
            for (var outline : before == null ? List.of(after) : List.of(before, after)) {
                for (var member : outline.members().keySet()) {
                    note(member, new Version(index, after.members().getOrDefault(member, Code.NONE)));
                }
            }
        }
    }

    /**
     * Returns the lines that show where a project differs from the book. There are none if it has another design. After a
     * check of a step that hasn't been supplied, they only say where the project is.
     *
     * @param sources  the folder {@code src/main/java}
     * @param revised  the ids of the pieces that have changed since the project was begun
     * @param supplied empty if the reader types the pieces
     */
    public List<String> compare(Path sources, Occasion occasion, Set<String> revised, Optional<Supplied> supplied)
            throws IOException {
        var tooEarly = supplied.map(Supplied::step).filter(step -> isAhead(occasion, step));
        if (tooEarly.isPresent()) {
            return List.of(remarkOnLaterStep(tooEarly.get()));
        }
        var files = Outline.of(OwnBrokerSource.read(sources).files().entrySet().stream()
            .map(file -> new Source(file.getKey().replaceFirst(".*/", ""), file.getValue())).toList());
        var text = new ComparisonText(occasion, supplied.map(Supplied::repair));
        var reached = supplied.map(each -> (int) pieces.stream().filter(each.step()::includes).count() - 1);
        var broken = files.stream().filter(file -> file.errorLine() != 0).findFirst();
        if (broken.isPresent()) {
            return SyntaxSlip.in(broken.get(), this).filter(slip -> new Matching(this,
                files.stream().map(file -> file == broken.get() ? slip.repaired() : file).toList(), revised, reached)
                    .followsBook())
                .map(slip -> text.of(slip.finding())).orElse(List.of());
        }
        var matching = new Matching(this, files, revised, reached);
        if (!matching.followsBook()) {
            return List.of();
        }
        var diagnosis = new Diagnosis(this, matching, new Comparison(this, files, matching, revised), occasion);
        return new AnswerAdvice(diagnosis, supplied).insteadOfComparison().orElseGet(() -> text.of(diagnosis));
    }

    public static String remarkOnLaterStep(Stop project) {
        return "Your project is at step %s, and this check is for a later step.".formatted(project);
    }

    /** Returns true if a check has failed whose code hasn't been supplied yet. That says nothing about the reader's own. */
    private boolean isAhead(Occasion occasion, Stop project) {
        return occasion.is(Occasion.Kind.FAILED_CHECK)
            && pieces.stream().anyMatch(piece -> occasion.orderOf(piece) <= 0 && !project.includes(piece));
    }

    static Source sourceOf(Piece piece, JavaFile file) {
        return new Source(piece.file(), String.join("\n", file.code()));
    }

    private void note(String member, Version version) {
        var versions = history.computeIfAbsent(member, any -> new ArrayList<>(List.of(new Version(START, Code.NONE))));
        if (!versions.get(versions.size() - 1).code().matches(version.code())) {
            versions.add(version);
            changed.computeIfAbsent(version.index(), any -> new ArrayList<>()).add(member);
            if (pieces.get(version.index()).isTask()) {
                tasks.put(member, pieces.get(version.index()));
            }
        }
    }

    /** A line that a piece removes and adds again keeps its first author. */
    private void noteAuthors(Piece piece) {
        var lines = new ArrayList<>(authors.computeIfAbsent(sourceOf(piece, piece.before()),
            first -> Collections.nCopies(piece.before().code().size(), piece)));
        var replaced = lines.subList(piece.start(), piece.start() + piece.removed().size());
        var removed = piece.removed().stream().map(String::strip).toList();
        var added = piece.added().stream().map(line -> removed.indexOf(line.strip()))
            .map(old -> old < 0 ? piece : replaced.get(old)).toList();
        replaced.clear();
        replaced.addAll(added);
        authors.put(sourceOf(piece, piece.after()), lines);
    }

    List<Piece> pieces() {
        return pieces;
    }

    Map<String, List<Version>> history() {
        return history;
    }

    Map<String, Piece> tasks() {
        return tasks;
    }

    List<String> changedBy(int index) {
        return changed.getOrDefault(index, List.of());
    }

    Piece authorOf(Token ours) {
        return authors.get(ours.source()).get(ours.lineNumber() - 1);
    }

    Version versionAt(String member, int index) {
        return history.get(member).stream().filter(each -> each.index() <= index).reduce((older, newer) -> newer).orElseThrow();
    }

    /** Returns the pieces, up to this index, that change a member. */
    List<Piece> editorsOf(String member, int index) {
        return history.get(member).stream().map(Version::index).filter(each -> each != START && each <= index)
            .map(pieces::get).toList();
    }
}
