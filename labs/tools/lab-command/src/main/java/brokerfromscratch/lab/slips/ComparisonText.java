package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Puts the results of a comparison into words. After a failure, they fit on one screen. */
final class ComparisonText {
    /** After this many lines, the remaining differences are only counted. */
    private static final int ROOM = 10;
    private static final int TASKS_NAMED = 3;

    private final List<String> lines = new ArrayList<>(List.of(
        "Compared with the guided way (a difference isn't always a mistake):"));
    private final Occasion occasion;
    private final Optional<String> repair;

    ComparisonText(Occasion occasion, Optional<String> repair) {
        this.repair = repair;
        this.occasion = occasion;
    }

    List<String> of(Finding syntaxSlip) {
        show(List.of(syntaxSlip));
        return lines;
    }

    List<String> of(Diagnosis diagnosis) {
        var answers = diagnosis.answers();
        answers.stream().filter(Diagnosis.Answer::isStub).limit(TASKS_NAMED)
            .forEach(stub -> say(stub, "your turn: %s is still the stub"));
        show(diagnosis.differences());
        repair.filter(any -> !diagnosis.differences().isEmpty())
            .ifPresent(command -> lines.add("  To restore the given code and keep your answers: " + command));
        sayWhatIsLeft(repair.isPresent() ? List.of() : diagnosis.piecesLeft());
        var hasNothingElse = lines.size() == 1;
        if (diagnosis.meetsRevisedPieces()) {
            lines.add("  Some pieces have changed since an earlier release, so they aren't compared.");
            lines.add("  labs/UPDATING.md links to a list of them.");
        } else if (hasNothingElse && !occasion.is(Occasion.Kind.COMPILE_ERROR)) {
            lines.add("  The code that the book gives you matches.");
        }
        if (hasNothingElse && occasion.isFailedTest()) {
            var isAnyNear = answers.stream().anyMatch(Diagnosis.Answer::isNearFailure);
            answers.stream().filter(answer -> answer.isNearFailure() || !isAnyNear).limit(TASKS_NAMED)
                .forEach(answer -> say(answer,
                    answer.isNearFailure() && !diagnosis.meetsRevisedPieces() ? "look at your answer in %s"
                        : "your answer in %s isn't compared"));
        }
        return lines.size() == 1 ? List.of() : lines;
    }

    private void show(List<Finding> findings) {
        var shown = 0;
        while (shown < findings.size() && (lines.size() < ROOM || occasion.is(Occasion.Kind.REQUEST))) {
            var finding = findings.get(shown++);
            say(finding.place(), finding.piece(), finding.remark());
            lines.addAll(finding.listing());
        }
        if (shown < findings.size()) {
            lines.add("  ... and %d more. `lab solution` lists them all, below our answers.".formatted(findings.size() - shown));
        }
    }

    private void sayWhatIsLeft(List<Piece> left) {
        if (left.isEmpty()) {
            return;
        }
        lines.add("  You haven't reached %s yet, in %s.".formatted(nameOf(left.get(0)), left.get(0).file()));
        var last = nameOf(left.get(left.size() - 1));
        lines.add(occasion.is(Occasion.Kind.COMPILE_ERROR) ? "  The program may not compile until you've added " + last + "."
            : "  This %s ends with %s.".formatted(occasion.step() == Occasion.WHOLE_LAB ? "lab" : "step", last));
    }

    private void say(Diagnosis.Answer answer, String remark) {
        say(answer.code().first().place(), answer.task(), remark.formatted(answer.task().task().method()));
    }

    private void say(String place, Piece piece, String remark) {
        lines.add("  " + place + ", " + nameOf(piece) + (remark.isEmpty() ? "" : ": " + remark));
    }

    private String nameOf(Piece piece) {
        return "piece " + piece.number() + (piece.lab() == occasion.lab() ? "" : " of chapter " + piece.lab());
    }
}
