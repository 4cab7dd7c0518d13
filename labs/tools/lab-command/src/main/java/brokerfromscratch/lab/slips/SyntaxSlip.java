package brokerfromscratch.lab.slips;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds the cause of a syntax error, such as a lost brace, which javac may notice much further down. It undoes each small
 * difference from our file in turn, and reports one only if the file then parses.
 */
record SyntaxSlip(Finding finding, Outline repaired) {
    private static final int MAX_TOKENS = 24;
    private static final int MAX_TRIES = 40;

    static Optional<SyntaxSlip> in(Outline broken, GuidedWay book) {
        var yours = new Code(broken.source().tokens());
        var ours = book.pieces().stream().filter(piece -> piece.file().equals(broken.source().name()))
            .map(piece -> new Code(GuidedWay.sourceOf(piece, piece.after()).tokens()))
            .map(code -> Map.entry(code, code.distanceTo(yours))).min(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
        return ours.filter(yours::resembles).flatMap(code -> between(yours, code, broken.errorLine(), book));
    }

    private static Optional<SyntaxSlip> between(Code yours, Code ours, int errorLine, GuidedWay book) {
        var deltas = DiffUtils.diff(yours.tokens(), ours.tokens(), Token::matches).getDeltas().stream()
            .filter(delta -> delta.getSource().size() <= 2 && delta.getTarget().size() <= MAX_TOKENS)
            .filter(delta -> !book.authorOf(at(ours, delta.getTarget(), -1)).isTask())
            .sorted(Comparator.comparingInt(delta -> Math.abs(at(yours, delta.getSource(), 0).lineNumber() - errorLine)))
            .limit(MAX_TRIES).toList();
        var repaired = Outline.of(deltas.stream().map(delta -> undo(delta, yours)).toList());
        return IntStream.range(0, deltas.size()).filter(index -> repaired.get(index).errorLine() == 0)
            .mapToObj(index -> new SyntaxSlip(describe(deltas.get(index), yours, ours, book), repaired.get(index))).findFirst();
    }

    private static Source undo(AbstractDelta<Token> delta, Code yours) {
        var source = yours.first().source();
        var above = at(yours, delta.getSource(), -1);
        var last = at(yours, delta.getSource(), delta.getSource().size() - 1);
        var ours = delta.getTarget().getLines();
        var inserted = ours.isEmpty() ? ""
            : ours.get(0).source().text().substring(ours.get(0).offset(), endOf(ours.get(ours.size() - 1)));
        var start = delta.getSource().size() == 0 ? endOf(above) : at(yours, delta.getSource(), 0).offset();
        return new Source(source.name(), source.text().substring(0, start) + inserted + source.text().substring(endOf(last)));
    }

    private static Finding describe(AbstractDelta<Token> delta, Code yours, Code ours, GuidedWay book) {
        var isMissing = delta.getSource().size() == 0;
        var isExtra = delta.getTarget().size() == 0;
        var your = at(yours, delta.getSource(), isMissing ? -1 : 0);
        var our = at(ours, delta.getTarget(), isExtra ? -1 : 0);
        var lacksLine = isMissing && beginsLine(our);
        var hasExtraLine = isExtra && beginsLine(your);
        var remark = lacksLine ? "code is missing after this line" : hasExtraLine ? "the book doesn't have this here" : "";
        return new Finding(Finding.Kind.CHANGE, book.authorOf(our), your.place(), remark, lacksLine ? null : your,
            hasExtraLine ? null : our);
    }

    private static boolean beginsLine(Token token) {
        return token.line().substring(0, token.column()).isBlank();
    }

    private static int endOf(Token token) {
        return token.offset() + token.word().length();
    }

    private static Token at(Code code, Chunk<Token> chunk, int shift) {
        return code.tokens().get(Math.max(0, Math.min(chunk.getPosition() + shift, code.size() - 1)));
    }
}
