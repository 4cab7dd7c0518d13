package brokerfromscratch.lab.learner;

import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.ReportText;
import brokerfromscratch.lab.course.Chapter;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.CourseLab;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.Paragraph;
import brokerfromscratch.lab.course.TaskText;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Assignment;
import brokerfromscratch.lab.screen.Page;
import brokerfromscratch.lab.screen.Page.Kind;
import brokerfromscratch.lab.screen.Window;
import brokerfromscratch.lab.steps.LabFile;
import brokerfromscratch.lab.tasks.TaskHelp;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the pages that cover the main screen of {@code lab watch}. */
final class WatchPages {
    private WatchPages() {}

    static Page report(List<String> lines, String command) {
        return new Page(Kind.REPORT, "The report. To copy from it: " + command, lines, 0);
    }

    static Page notMoved(String why) {
        return new Page(Kind.NOT_MOVED, "The next step couldn't be added", List.of("lab: " + why), 0);
    }

    static Page moment(CourseLab lab, List<String> printed) {
        return new Page(Kind.MOMENT, "The moment. To copy from it: " + LearnerContext.type("moment", lab.lab()),
            printed.isEmpty() ? List.of("Starting ...") : printed, printed.size());
    }

    static Page tasks(List<Assignment.Item> tasks) {
        var text = new ArrayList<String>();
        for (var task : tasks) {
            var heading = task.piece().task().method() + ": " + task.text().question();
            text.addAll(List.of(heading, "=".repeat(heading.length())));
            text.addAll(task.text().whole());
            text.add("");
        }
        return new Page(Kind.READING, "Your turn", tasks.isEmpty() ? List.of("This step has no task.") : text, 0);
    }

    /** Shows the next hint below those that were shown before. A task's answer comes only while its announcement is open. */
    static Page nextHint(Hints hints, Optional<Page> open) {
        var isOpen = open.filter(page -> page.title().equals(hints.title())).isPresent();
        var shown = hints.reveal(isOpen ? hints.shown() + 1 : Math.min(hints.shown() + 1, hints.harmless()));
        var text = new ArrayList<String>();
        var newest = 0;
        for (int i = 0; i < shown; i++) {
            newest = text.size();
            text.add(hints.heading(i));
            text.addAll(paragraphs(hints.all().get(i)));
            text.add("");
        }
        text.addAll(hints.whatIsLeft("press h"));
        return new Page(Kind.HINTS, hints.title(), text, newest);
    }

    /** Returns the text for a window of any width: each paragraph is one line, unless it was arranged by hand. */
    private static List<String> paragraphs(LabFile.Hint hint) {
        var isArranged = hint.level() == LabFile.Level.code || hint.text().contains("\n ");
        var text = isArranged ? hint.text() : hint.text().replaceAll("(?<=.)\n(?=.)", " ");
        return Paragraph.asWritten("  ", text).lines().toList();
    }

    /** Shows what the chapter has folded away below each of these tasks. */
    static Optional<Page> reasoning(List<Piece> solved, Course course) {
        var text = new ArrayList<String>();
        for (var task : solved) {
            text.addAll(List.of(Verdict.titleOf(task), "", Paragraph.asWritten("  ", TaskHelp.answerTo(task)), ""));
            text.addAll(TaskText.of(task, course).reasoning());
            text.add("");
        }
        return solved.isEmpty() ? Optional.empty() : Optional.of(new Page(Kind.READING, "Our answer, and why", text, 0));
    }

    /** Shows the worked answers and the rules of these steps, and opens at the last one. It is empty if none has any. */
    static Optional<Page> folds(CourseLab lab, List<Integer> steps) {
        var text = new ArrayList<String>();
        var last = 0;
        for (var step : steps) {
            var folds = Chapter.foldsOf(lab, step);
            if (!folds.isEmpty()) {
                last = text.size();
                text.add("Step %d: %s\n".formatted(step, lab.file().step(step).title()));
                text.addAll(folds);
            }
        }
        return text.isEmpty() ? Optional.empty() : Optional.of(new Page(Kind.READING, "Unfolded", text, last));
    }

    static List<String> linesOf(LabReport report, Path home, Window window) {
        var style = new ReportText.Style(window.width() - 1, window.symbols(), false);
        return new ReportText(report, home, style).lines(false, false);
    }

    /**
     * Opens the chapter at a step, or else where the reading for that step begins.
     *
     * @param step 0 for the moment
     * @param must the requirement whose section is wanted, or empty
     */
    static Page chapter(CourseLab lab, Chapter chapter, int step, String must, boolean atStep) {
        var section = chapter.sectionOf(step, must);
        return new Page(Kind.READING, "The chapter. With pictures: " + LearnerContext.type("book", lab.lab()), chapter.lines(),
            atStep ? section : chapter.readingFor(section));
    }
}
