package brokerfromscratch.lab.slips;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the cause of a syntax error, such as a lost brace, which javac may notice much further down. It undoes each small
 * difference from our file in turn, and reports one only if the file then parses. It reports nothing inside a task.
 */
record SyntaxSlip(Finding finding, Outline repaired) {
    private static final int MAX_TRIES = 40;

    static Optional<SyntaxSlip> in(Outline broken, GuidedWay book) {
        var yours = new Code(broken.source().tokens());
        var ours = book.pieces().stream().filter(piece -> piece.file().equals(broken.source().name()))
            .map(piece -> new Code(GuidedWay.sourceOf(piece, piece.after()).tokens()))
            .map(code -> Map.entry(code, code.distanceTo(yours))).min(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
        return ours.filter(yours::resembles).stream()
            .flatMap(code -> DiffUtils.diff(yours.lines(), code.lines(), Code::matches).getDeltas().stream()
                .filter(SyntaxSlip::isSmall).limit(MAX_TRIES).map(delta -> undo(delta, yours.lines(), code.lines(), book)))
            .flatMap(Optional::stream).min(Comparator.comparingInt(slip -> slip.finding().size()));
    }

    /** True for a missing line, an extra line that opens or closes a block, and a line with a wrong token. */
    private static boolean isSmall(AbstractDelta<Code> delta) {
        var yours = delta.getSource().getLines();
        var ours = delta.getTarget().getLines();
        if (delta.getSource().getPosition() == 0 || delta.getTarget().getPosition() == 0 || yours.size() > 1 || ours.size() > 1) {
            return false;
        }
        return ours.isEmpty() ? "{}".contains(yours.get(0).last().word())
            : yours.isEmpty() || yours.get(0).distanceTo(ours.get(0)) <= 2;
    }

    private static Optional<SyntaxSlip> undo(AbstractDelta<Code> delta, List<Code> yours, List<Code> ours, GuidedWay book) {
        var your = delta.getSource().getLines().stream().findFirst().orElse(Code.NONE);
        var our = delta.getTarget().getLines().stream().findFirst().orElse(Code.NONE);
        var above = yours.get(delta.getSource().getPosition() - 1).last();
        var text = new StringBuilder(above.source().text());
        text.replace(above.end(), (your.isEmpty() ? above : your.last()).end(), "\n" + our.text());
        var repaired = Outline.of(List.of(new Source(above.source().name(), text.toString()))).get(0);
        var isInTask = book.tasks().keySet().stream().filter(repaired.members()::containsKey).map(repaired.members()::get)
            .anyMatch(task -> task.first().offset() < above.end() && above.end() <= task.last().offset());
        var piece = book.authorOf(ours.get(Math.min(delta.getTarget().getPosition(), ours.size() - 1)).first());
        return repaired.errorLine() != 0 || isInTask ? Optional.empty()
            : Optional.of(new SyntaxSlip(Finding.of(new Difference(your, our, above), piece, false), repaired));
    }
}
