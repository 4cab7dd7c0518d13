package brokerfromscratch.lab.slips;

import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts a comparison into a few lines, with the likeliest cause of the failure first: an unsolved task, the differences in the
 * failing step, its remaining pieces, the reader's answers, and only then what differs in other steps.
 */
final class ComparisonText {
    private static final String HEADING = "Compared with the guided way (a difference isn't always a mistake):";
    /** After this many lines, the remaining differences are only counted. */
    private static final int ROOM = 10;
    private static final int TASKS_NAMED = 3;

    private final List<String> lines = new ArrayList<>(List.of(HEADING));
    private final Comparison comparison;
    private final GuidedWay book;
    private final Position position;
    private final Occasion occasion;
    private final int lab;                  // pieces of other labs are named with their chapter
    private int unshown;

    ComparisonText(Comparison comparison, Occasion given) {
        this.comparison = comparison;
        book = comparison.book();
        position = comparison.position();
        lab = given.lab();
        // A compile error belongs to the step that the reader is typing, whichever one was checked.
        occasion = given.kind() != Occasion.Kind.COMPILE_ERROR ? given
            : new Occasion(given.kind(), reached().lab(), reached().step(), given.failure());
    }

    List<String> lines() {
        var broken = comparison.files().stream().filter(file -> file.errorLine() != 0).findFirst();
        if (broken.isPresent()) {
            syntaxError(broken.get());
        } else if (position.followsBook()) {
            differences();
        }
        return lines.size() == 1 ? List.of() : lines;
    }

    private void syntaxError(Outline broken) {
        SyntaxSlip.in(broken, book).filter(slip -> new Position(book,
            comparison.files().stream().map(file -> file == broken ? slip.repaired() : file).toList()).followsBook())
            .ifPresent(slip -> show(slip.finding()));
    }

    private void differences() {
        var findings = comparison.findings().stream()
            .filter(each -> each.kind() != Finding.Kind.IMPORT || !is(Occasion.Kind.FAILED_CHECK) || each.yours() != null)
            .sorted(Comparator.comparing((Finding each) -> !isNamed(each)).thenComparing(this::isDeliberate)
                .thenComparingInt(Finding::size)).collect(Collectors.partitioningBy(this::isSuspect));
        var suspects = findings.get(true);
        var others = findings.get(false);
        var stubs = tasks().filter(this::isStub).toList();
        stubs.stream().limit(TASKS_NAMED).forEach(task -> sayTask(task, "your turn: %s is still the stub"));
        suspects.forEach(this::show);
        sayWhatIsLeft();
        if (is(Occasion.Kind.FAILED_CHECK) && occasion.orderOf(reached()) < 0) {
            return;                         // the step isn't begun, which explains the failure
        }
        if (lines.size() == 1 && !is(Occasion.Kind.COMPILE_ERROR)) {
            lines.add(others.isEmpty() ? "  The code that the book gives you matches." : "  Nothing differs in this step.");
        }
        if (is(Occasion.Kind.FAILED_CHECK) && stubs.isEmpty()) {
            sayAnswers(suspects.isEmpty() && others.isEmpty() && piecesLeft().isEmpty());
        }
        if (!others.isEmpty() && hasRoom()) {
            lines.add("  Elsewhere, and possibly unrelated:");
            show(others.remove(0), true);
        }
        others.forEach(this::show);
        if (unshown > 0) {
            lines.add("  ... and %d more. `lab solution` lists them all, below our answers.".formatted(unshown));
        }
    }

    /** True if the failure mentions this line, or the compiler misses what our line declares. */
    private boolean isNamed(Finding finding) {
        var isAtLine = finding.yours() != null && occasion.names(finding.place());
        return is(Occasion.Kind.COMPILE_ERROR) ? isAtLine || finding.kind() == Finding.Kind.IMPORT || finding.ours() != null
            && occasion.names(finding.ours().line().replaceFirst(".*?(\\w+) *[(=;{].*", "$1")) : isAtLine;
    }

    /** A name that we don't have is a typo if it doesn't compile, and the reader's own idea if it does. */
    private boolean isDeliberate(Finding finding) {
        return finding.kind() == Finding.Kind.ADDITION && (finding.ours() == null || !is(Occasion.Kind.COMPILE_ERROR));
    }

    private boolean isSuspect(Finding finding) {
        var order = occasion.orderOf(finding.piece());
        var isBeingTyped = finding.piece().lab() == reached().lab() && finding.piece().step() == reached().step();
        return order == 0 || order > 0 && isBeingTyped || is(Occasion.Kind.COMPILE_ERROR) && isNamed(finding);
    }

    private List<Piece> piecesLeft() {
        return book.pieces().stream().skip(position.reached() + 1).takeWhile(piece -> occasion.orderOf(piece) <= 0).toList();
    }

    private void sayWhatIsLeft() {
        var left = piecesLeft();
        if (left.isEmpty() || is(Occasion.Kind.COMPILE_ERROR) && reached().runs()) {
            return;
        }
        lines.add("  You haven't reached %s yet, in %s.".formatted(nameOf(left.get(0)), left.get(0).file()));
        lines.add(is(Occasion.Kind.COMPILE_ERROR)
            ? "  The program may not compile until you've added %s.".formatted(
                nameOf(left.stream().filter(Piece::runs).findFirst().orElseThrow()))
            : "  This step ends with %s.".formatted(nameOf(left.get(left.size() - 1))));
    }

    /** Returns the tasks that the reader has typed, with those nearest to the failure first. */
    private Stream<String> tasks() {
        return book.tasks().keySet().stream().filter(task -> !position.yours(task).isEmpty() && !is(Occasion.Kind.COMPILE_ERROR))
            .sorted(Comparator.comparing((String task) -> !occasion.names(task.replace("()", "")))
                .thenComparing(task -> occasion.orderOf(book.tasks().get(task)) != 0)
                .thenComparingInt(task -> Math.abs(book.tasks().get(task).lab() - lab))
                .thenComparingInt(task -> -book.tasks().get(task).number()));
    }

    private boolean isStub(String task) {
        return position.yours(task).words().stream().anyMatch(word -> word.startsWith("\"Your turn: "));
    }

    private void sayAnswers(boolean isAllThatIsLeft) {
        var ofStep = tasks().filter(task -> occasion.orderOf(book.tasks().get(task)) == 0).toList();
        var shown = ofStep.isEmpty() && lines.size() == 2 ? tasks() : tasks().filter(
            task -> ofStep.contains(task) || occasion.names(task.replace("()", "")));
        shown.limit(TASKS_NAMED).forEach(task -> sayTask(task,
            isAllThatIsLeft && ofStep.contains(task) ? "look at your answer in %s" : "your answer in %s isn't compared"));
    }

    private void sayTask(String task, String remark) {
        var piece = book.tasks().get(task);
        say(position.yours(task).first().place(), piece, remark.formatted(piece.task().method()));
    }

    private void show(Finding finding) {
        show(finding, hasRoom());
    }

    private void show(Finding finding, boolean fits) {
        if (fits) {
            say(finding.place(), finding.piece(), finding.remark());
            lines.addAll(finding.listing());
        } else {
            unshown++;
        }
    }

    private boolean hasRoom() {
        return lines.size() < ROOM || is(Occasion.Kind.REQUEST);
    }

    private void say(String place, Piece piece, String remark) {
        lines.add("  " + place + ", " + nameOf(piece) + (remark.isEmpty() ? "" : ": " + remark));
    }

    private String nameOf(Piece piece) {
        return "piece " + piece.number() + (piece.lab() == lab ? "" : " of chapter " + piece.lab());
    }

    private Piece reached() {
        return book.pieces().get(Math.max(0, position.reached()));
    }

    private boolean is(Occasion.Kind kind) {
        return occasion.kind() == kind;
    }
}
