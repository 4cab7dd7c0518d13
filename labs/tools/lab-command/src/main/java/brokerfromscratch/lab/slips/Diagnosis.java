package brokerfromscratch.lab.slips;

import static brokerfromscratch.lab.slips.Occasion.Kind.COMPILE_ERROR;
import static brokerfromscratch.lab.slips.Occasion.Kind.FAILED_RULE;

import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses what a reader should know about a comparison, and ranks it. In each list, the likeliest cause comes first. */
record Diagnosis(GuidedWay book, Matching matching, Comparison comparison, Occasion occasion) {
    /** A task's method in the reader's project. */
    record Answer(Piece task, Code code, boolean isNearFailure) {
        boolean isStub() {
            return task.task().isOpenIn(code.text());
        }
    }

    /** Returns the differences. A renaming is among them only once, and so is each remark on a piece. */
    List<Finding> differences() {
        var ranked = new ArrayList<>(comparison.findings());
        ranked.sort(Comparator.comparing((Finding each) -> !isNamed(each)).thenComparing(this::isRenaming)
            .thenComparing(each -> occasion.orderOf(each.piece()) != 0).thenComparingInt(Finding::size));
        var renamings = new HashSet<List<String>>();
        var remarks = new HashSet<String>();
        ranked.removeIf(each -> !each.renamings().isEmpty() && !renamings.addAll(each.renamings())
            || !each.isImport() && !remarks.add(each.piece().id() + (each.remark().isEmpty() ? each.place() : each.remark())));
        return ranked;
    }

    /** A name that differs in the same way in several places is probably the reader's choice. */
    private boolean isRenaming(Finding finding) {
        return comparison.findings().stream()
            .anyMatch(other -> other != finding && !Collections.disjoint(other.renamings(), finding.renamings()));
    }

    /** True if the failure mentions this line. A wrong import causes compile errors in other lines. */
    private boolean isNamed(Finding finding) {
        return finding.isImport() ? occasion.is(COMPILE_ERROR) : finding.yours() != null && occasion.names(finding.place());
    }

    /** Returns the pieces that the reader still needs, or none if all are revised, because their book may not have had those. */
    List<Piece> piecesLeft() {
        return rest().stream().allMatch(comparison::isRevised) ? List.of() : rest();
    }

    /** Returns the pieces up to the end of the step, or after a compile error, up to the next one that compiles. */
    private List<Piece> rest() {
        var pieces = book.pieces();
        return IntStream.range(matching.reached() + 1, occasion.is(FAILED_RULE) ? 0 : pieces.size())
            .takeWhile(index -> occasion.is(COMPILE_ERROR) ? !pieces.get(index - 1).runs()
                : occasion.orderOf(pieces.get(index)) <= 0)
            .mapToObj(pieces::get).toList();
    }

    /** True if something differs that may only have changed in the book. */
    boolean meetsRevisedPieces() {
        return comparison.meetsRevisedPieces() || !rest().isEmpty() && rest().stream().allMatch(comparison::isRevised);
    }

    List<Answer> answers() {
        var tasks = book.tasks();
        return tasks.keySet().stream().filter(member -> matching.isAnswer(member) && !occasion.is(COMPILE_ERROR))
            .map(member -> new Answer(tasks.get(member), matching.yours(member),
                occasion.names(member.replace("()", ""))
                    || occasion.orderOf(tasks.get(member)) == 0 && !occasion.is(FAILED_RULE)))
            .sorted(Comparator.comparing((Answer each) -> !each.isNearFailure())
                .thenComparingInt(each -> Math.abs(each.task().lab() - occasion.lab()))
                .thenComparingInt(each -> -each.task().number())).toList();
    }
}
