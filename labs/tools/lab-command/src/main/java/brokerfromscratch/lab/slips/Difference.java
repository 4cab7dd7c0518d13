package brokerfromscratch.lab.slips;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A statement that differs between two versions of a member. One side is empty if only the other has the statement, and the
 * two sides match if it has only moved.
 *
 * @param near the reader's token after which our statement belongs, or ours above a statement that only the reader has.
 *             It's null if that side lacks the whole member
 */
record Difference(Code yours, Code ours, Token near) {
    /** Tries it with and without renaming, because swapped parameters look like two renamed variables. */
    static List<Difference> between(Code yours, Code ours) {
        var asTyped = between(yours.statements(), ours.statements());
        var renamed = asTyped.isEmpty() ? asTyped : between(withOurNames(yours, ours).statements(), ours.statements());
        var hasNewNames = !localsOf(ours).containsAll(localsOf(yours));
        var isRenamed = renamed.size() < asTyped.size() || renamed.size() == asTyped.size() && hasNewNames;
        var all = isRenamed ? renamed : asTyped;
        var causes = causesIn(all);
        // If only side effects are left, the declaration of a variable is misspelled, and renaming has hidden that.
        if (causes.isEmpty() && !all.isEmpty()) {
            causes = causesIn(asTyped);
        }
        return causes.isEmpty() ? all : causes;
    }

    private static List<Difference> causesIn(List<Difference> all) {
        return all.stream().filter(each -> !each.isSideEffect()).toList();
    }

    private static List<Difference> between(List<Code> yours, List<Code> ours) {
        var deltas = DiffUtils.diff(yours, ours, Code::matches).getDeltas();
        var extra = new ArrayList<>(deltas.stream().flatMap(delta -> delta.getSource().getLines().stream()).toList());
        var found = new ArrayList<Difference>();
        for (var delta : deltas) {
            for (var our : delta.getTarget().getLines()) {
                var your = extra.stream().filter(our::matches).findFirst().orElseGet(() -> partnerOf(our, delta, extra));
                extra.remove(your);
                found.add(new Difference(your, our, above(delta.getSource(), yours)));
            }
        }
        deltas.forEach(delta -> delta.getSource().getLines().stream().filter(extra::contains)
            .forEach(your -> found.add(new Difference(your, Code.NONE, above(delta.getTarget(), ours)))));
        return found;
    }

    private static Token above(Chunk<Code> chunk, List<Code> statements) {
        var statement = statements.isEmpty() ? Code.NONE : statements.get(Math.max(0, chunk.getPosition() - 1));
        return statement.isEmpty() ? null : statement.last();
    }

    private static Code partnerOf(Code our, AbstractDelta<Code> delta, List<Code> free) {
        var isOneForOne = delta.getSource().size() == 1 && delta.getTarget().size() == 1;
        return delta.getSource().getLines().stream().filter(your -> free.contains(your) && (isOneForOne || your.resembles(our)))
            .filter(your -> delta.getTarget().getLines().stream().allMatch(each -> each.distanceTo(your) >= our.distanceTo(your)))
            .min(Comparator.comparingInt(our::distanceTo)).orElse(Code.NONE);
    }

    /** Gives each local variable the name of the one that we declare at the same place. */
    private static Code withOurNames(Code yours, Code ours) {
        var names = new HashMap<Integer, String>();
        var unnamed = new ArrayList<>(yours.statements().stream().filter(each -> !declaredIn(each).isEmpty()).toList());
        var named = new ArrayList<>(ours.statements().stream().filter(each -> !declaredIn(each).isEmpty()).toList());
        for (var isExact : List.of(true, false)) {
            for (var our : List.copyOf(named)) {
                unnamed.stream().filter(your -> isExact ? your.distanceTo(our) == 0 : your.resembles(our))
                    .min(Comparator.comparingInt(our::distanceTo)).ifPresent(your -> {
                        IntStream.range(0, Math.min(declaredIn(your).size(), declaredIn(our).size()))
                            .forEach(at -> names.put(declaredIn(your).get(at).variable(), declaredIn(our).get(at).word()));
                        unnamed.remove(your);
                        named.remove(our);
                    });
            }
        }
        return new Code(yours.tokens().stream().map(each -> each.as(names.getOrDefault(each.variable(), each.word()))).toList());
    }

    private static List<Token> declaredIn(Code code) {
        return code.tokens().stream().filter(token -> token.variable() == token.offset()).toList();
    }

    private static List<String> localsOf(Code code) {
        return new Code(declaredIn(code)).words();
    }

    /** True for the brace of a missing block, and for each use of a variable whose declaration is missing. */
    private boolean isSideEffect() {
        return yours.size() + ours.size() == 1 || !isMove() && yours.words().equals(ours.words());
    }

    boolean isMove() {
        return yours.matches(ours);
    }

    /** Returns the part of the reader's member from a moved statement to the place where it belongs. */
    Code crossedIn(Code member) {
        var start = Math.min(yours.first().offset(), near.offset() + 1);
        var end = Math.max(yours.last().offset(), near.offset());
        return new Code(member.tokens().stream().filter(token -> start <= token.offset() && token.offset() <= end).toList());
    }

    /** Returns pairs of the reader's name and ours if only names differ, and otherwise nothing. */
    List<List<String>> renamings() {
        if (yours.size() != ours.size()) {
            return List.of();
        }
        var pairs = IntStream.range(0, ours.size()).mapToObj(at -> List.of(yours.shape().get(at), ours.shape().get(at)))
            .filter(pair -> !pair.get(0).equals(pair.get(1))).toList();
        return pairs.stream().flatMap(List::stream).allMatch(word -> word.matches("\\p{L}.*")) ? pairs : List.of();
    }

    /** Returns the first token that differs on one of the two sides, or null if that side is empty. */
    Token firstIn(Code side) {
        return side.isEmpty() ? null : side.tokens().get(isMove() ? 0 : Math.min(yours.commonStart(ours), side.size() - 1));
    }
}
