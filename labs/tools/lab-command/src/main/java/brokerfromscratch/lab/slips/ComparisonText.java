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
    private static final String NOT_COMPARED = "your answer in %s isn't compared";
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
        var findings = new ArrayList<>(comparison.findings());
        findings.removeIf(each -> each.kind() == Finding.Kind.IMPORT && each.yours() == null && occasion.isFailedTest());
        findings.sort(Comparator.comparing((Finding each) -> !isNamed(each)).thenComparing(this::isDeliberate)
            .thenComparingInt(Finding::size));
        var revised = fromEarlierRelease(findings);
        findings.removeAll(revised);
        tasks().filter(this::isStub).limit(TASKS_NAMED).forEach(task -> sayTask(task, "your turn: %s is still the stub"));
        findings.stream().filter(this::isSuspect).forEach(this::show);
        if (revised.isEmpty() || !occasion.isFailedTest()
                || !piecesLeft().stream().allMatch(piece -> EarlierRelease.lacks(piece, book))) {
            sayWhatIsLeft();
        }
        // If the failing step isn't even begun, that explains the failure.
        if (!is(Occasion.Kind.FAILED_CHECK) || occasion.orderOf(reached()) >= 0) {
            otherPlaces(findings.stream().filter(each -> !isSuspect(each)).toList());
            sayWhatIsUnshown(revised);
        }
    }

    /**
     * The reader used the earlier book at least up to the last lab in which they have a line that only it printed. They used it
     * in the failing step, too, if several of that step's new pieces are missing.
     */
    private List<Finding> fromEarlierRelease(List<Finding> findings) {
        var revised = findings.stream().filter(Finding::isRevised).toList();
        var lastLab = revised.stream().filter(each -> each.yours() != null && each.kind() != Finding.Kind.SKIPPED)
            .mapToInt(each -> each.piece().lab()).max().orElse(0);
        var lacksNewPieces = revised.stream().filter(each -> isSuspect(each) && each.kind() == Finding.Kind.SKIPPED).count() > 1;
        return revised.stream()
            .filter(each -> lastLab != 0 && (each.piece().lab() <= lastLab || !isSuspect(each) || lacksNewPieces))
            .filter(each -> !(is(Occasion.Kind.COMPILE_ERROR) && isNamed(each))).toList();
    }

    private void otherPlaces(List<Finding> others) {
        var stepMatches = lines.size() == 1 && !is(Occasion.Kind.COMPILE_ERROR);
        if (stepMatches) {
            lines.add(others.isEmpty() ? "  The code that the book gives you matches."
                : "  Nothing differs in this " + occasion.scope() + ".");
        }
        var answers = tasks().filter(task -> occasion.isFailedTest() && !isStub(task)).limit(TASKS_NAMED).collect(
            Collectors.partitioningBy(task -> occasion.orderOf(book.tasks().get(task)) == 0 || isInStackTrace(task)));
        var allMatches = stepMatches && others.stream().allMatch(this::isDeliberate);
        answers.get(true).forEach(task -> sayTask(task, allMatches ? "look at your answer in %s" : NOT_COMPARED));
        if (!others.isEmpty() && hasRoom()) {
            lines.add("  Elsewhere, and possibly unrelated:");
            show(others.get(0), true);
            others.stream().skip(1).forEach(this::show);
        } else {
            unshown += others.size();
        }
        answers.get(false).stream().filter(task -> stepMatches && hasRoom()).forEach(task -> sayTask(task, NOT_COMPARED));
    }

    private void sayWhatIsUnshown(List<Finding> revised) {
        if (unshown > 0) {
            lines.add("  ... and %d more. `lab solution` lists them all, below our answers.".formatted(unshown));
        }
        if (!revised.isEmpty() && is(Occasion.Kind.REQUEST)) {
            lines.add("  We have changed these since the earlier release that you followed:");
            revised.forEach(this::show);
        } else if (!revised.isEmpty() && lines.size() > 1) {
            lines.add("  Code from an earlier release of the book counts as matching.");
        }
    }

    /** True if the failure mentions this line, or the compiler misses what our line declares. */
    private boolean isNamed(Finding finding) {
        if (finding.yours() != null && occasion.names(finding.place())) {
            return true;
        }
        var name = finding.ours() == null ? "?" : finding.ours().line().replaceFirst(".*?(\\w+) *[(={;].*", "$1");
        return is(Occasion.Kind.COMPILE_ERROR) && (finding.kind() == Finding.Kind.IMPORT
            || Stream.of("variable ", "method ", "constructor ", "class ").anyMatch(kind -> occasion.names(kind + name)));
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
        if (left.isEmpty() || is(Occasion.Kind.FAILED_RULE) || is(Occasion.Kind.COMPILE_ERROR) && reached().runs()) {
            return;
        }
        lines.add("  You haven't reached %s yet, in %s.".formatted(nameOf(left.get(0)), left.get(0).file()));
        lines.add(is(Occasion.Kind.COMPILE_ERROR)
            ? "  The program may not compile until you've added %s.".formatted(
                nameOf(left.stream().filter(Piece::runs).findFirst().orElseThrow()))
            : "  This %s ends with %s.".formatted(occasion.scope(), nameOf(left.get(left.size() - 1))));
    }

    /** Returns the tasks that the reader has typed, with those nearest to the failure first. */
    private Stream<String> tasks() {
        return book.tasks().keySet().stream().filter(task -> position.isAnswer(task) && !is(Occasion.Kind.COMPILE_ERROR))
            .sorted(Comparator.comparing((String task) -> !isInStackTrace(task))
                .thenComparing(task -> occasion.orderOf(book.tasks().get(task)) != 0)
                .thenComparingInt(task -> Math.abs(book.tasks().get(task).lab() - lab))
                .thenComparingInt(task -> -book.tasks().get(task).number()));
    }

    private boolean isStub(String task) {
        return position.yours(task).words().stream().anyMatch(word -> word.startsWith("\"Your turn: "));
    }

    private boolean isInStackTrace(String task) {
        return occasion.names(task.replace("()", ""));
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
