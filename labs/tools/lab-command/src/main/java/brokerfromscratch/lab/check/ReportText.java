package brokerfromscratch.lab.check;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.steps.LabFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses what a report tells the reader: the first check that fails ({@link CheckText}), the random case of its step, and then
 * the steps ({@link StepList}). If no check fails, the remarks of the code review take its place.
 */
public final class ReportText {
    /** Begins a line of a failed story. The testkit's {@code Stories} has the same text. */
    private static final String PAGE = "Open this page in a browser: ";

    private final LabReport report;
    private final LabFile lab;
    private final ReportLines lines;
    private final CheckText checkText;
    private final StepList stepList;

    /**
     * @param symbols false if the terminal supports only ASCII
     * @param unfolds true if the reader has asked for the folded rules
     */
    public record Style(int width, boolean symbols, boolean unfolds) {
        public Style(boolean symbols, boolean unfolds) {
            this(110, symbols, unfolds);
        }
    }

    /** Each object writes one text. {@code home} is the lab's folder. */
    public ReportText(LabReport report, Path home, Style style) {
        var page = new Requirements(home);
        this.report = report;
        lab = report.lab();
        lines = new ReportLines(lab.folder(), style.width());
        checkText = new CheckText(report, page, style.unfolds(), lines);
        stepList = new StepList(report, page, style, lines);
    }

    /** Returns the {@link #lines} of a report in the usual style. */
    public static List<String> of(LabReport report, Path home, boolean all, boolean part, boolean symbols) {
        return new ReportText(report, home, new Style(symbols, false)).lines(all, part);
    }

    /** Returns what is known before the moment runs: the failed steps that do not block it. Empty if there are none. */
    public static List<String> beforeMoment(LabReport report, Path home, boolean symbols) {
        return report.checks().stream().anyMatch(check -> check.failed() && !check.isReview())
            ? of(report, home, false, true, symbols) : List.of();
    }

    /** Returns what the lab's own moment has printed, if it has passed. */
    public static List<String> story(LabReport report, Path home) {
        var text = new ReportText(report, home, new Style(false, false));
        text.storyOfMoment();
        return text.lines.all();
    }

    /** Returns the report of one failed check, without the output of its code. */
    public static List<String> failure(CheckResult check, LabFile lab, Judge judge, Path home) {
        var text = new ReportText(new LabReport(lab, judge, null, List.of(check), 0), home, new Style(false, false));
        text.checkText.inFull(check.printing(List.of(), 0));
        return text.lines.all();
    }

    /** Returns what went wrong in a check that belongs to no step, with its last requests. */
    static List<String> storyOfFailure(String heading, CheckResult check, LabReport report, Path home) {
        var text = new ReportText(report, home, new Style(false, false));
        text.lines.add(heading);
        text.checkText.failure(check);
        text.checkText.printed(check);
        return text.lines.all();
    }

    /** Returns the first failure of code that is not the learner's, and so without advice. Without one, it returns the report. */
    public static List<String> firstFailure(LabReport report, Path home, boolean symbols) {
        var text = new ReportText(report, home, new Style(symbols, false));
        var first = text.firstOpen();
        first.ifPresent(text.checkText::whatHappened);
        return first.isPresent() ? text.lines.all() : text.lines(false, true);
    }

    /**
     * @param all  show every check that did not pass in full
     * @param part only one step was checked
     */
    public List<String> lines(boolean all, boolean part) {
        if (report.problem() != null) {
            lines.heading(report.problem().heading());
            report.problem().details().forEach(lines::add);
        }
        if (report.problem() != null || report.checks().stream().allMatch(check -> check.status() == Status.NOT_RUN)) {
            lines.add("No check was run.");
            return lines.all();
        }
        details(all);
        storyOfMoment();
        stepList.write((part ? report.next() : firstOpen()).map(CheckResult::step).orElse(0), part);
        skipped();
        if (!part && !report.isFromOutside()) {             // from outside, the first failure is the reason
            notRun();
        }
        next();
        return lines.all();
    }

    private void details(boolean all) {
        var open = firstOpen();
        var shown = all ? report.checks().stream().filter(CheckResult::isOpen).toList()
            : open.filter(CheckResult::failed).map(List::of)
                .orElseGet(() -> Stream.concat(report.remarks().stream().limit(1), open.stream()).toList());
        var ofMoment = report.ofMoment().stream().filter(CheckResult::failed).limit(1);
        Stream.concat(shown.stream(), ofMoment).distinct().forEach(check -> {
            checkText.inFull(isAfterFailure(check) ? check.withoutCauses() : check);
            lines.add("");
            if (!all) {
                pageAfter(check);
                randomCaseAfter(check);
            }
        });
    }

    /** A check tells one mistake from the others by what the checks before it have ruled out. */
    private boolean isAfterFailure(CheckResult check) {
        return !check.isMoment() && !check.isRandom() && report.ofStep(check.step()).stream().takeWhile(other -> other != check)
            .anyMatch(CheckResult::failed);
    }

    /** Names the page of a simulated run of the same step that has failed, too. */
    private void pageAfter(CheckResult shown) {
        if (shown.failed() && !shown.isReview() && !shown.suspicion().contains(PAGE)) {
            report.ofStep(shown.step()).stream().flatMap(check -> check.suspicion().lines()).filter(line -> line.startsWith(PAGE))
                .findFirst()
                .ifPresent(link -> List.of("A simulated run with your code fails, too", "  " + link, "").forEach(lines::add));
        }
    }

    /** Adds the random case of the same step, without what the named check has said already. */
    private void randomCaseAfter(CheckResult named) {
        if (!named.failed() || named.isRandom() || named.isReview()) {
            return;
        }
        report.ofStep(named.step()).stream().filter(check -> check.isRandom() && check.failed())
            .filter(random -> random.got() != null).forEach(random -> {
                lines.add("Random calls of step " + random.step()
                    + " fail, too. They also test requirements that seem to be met.");
                checkText.failure(random.suspecting(random.suspicion().lines().filter(line -> !named.causes().contains(line))
                    .collect(Collectors.joining("\n"))).in(random.where().equals(named.where()) ? List.of() : random.where()));
                lines.add("");
            });
    }

    private Optional<CheckResult> firstOpen() {
        return report.next().filter(check -> !isUnbegunStretch(check));
    }

    /** A stretch step that was not begun is no failure. */
    private boolean isUnbegunStretch(CheckResult check) {
        return check.status() == Status.TODO
            && lab.steps().stream().anyMatch(step -> step.number() == check.step() && step.kind() == LabFile.Kind.stretch);
    }

    /** Shows what the moment has printed. */
    private void storyOfMoment() {
        for (var check : report.ofOwnMoment()) {
            if (check.passed() && !check.output().isEmpty()) {
                lines.heading("The moment  " + check.title());
                check.output().stream().limit(CheckText.PRINTED_LINES).forEach(lines::indented);
                lines.add("");
            }
        }
    }

    private void skipped() {
        report.checks().stream().filter(CheckResult::wasSkipped)
            .forEach(check -> lines.wrapped("", "\"%s\" was %s.".formatted(check.title(), check.message())));
    }

    /** Explains why some checks were not run. */
    private void notRun() {
        var requirements = report.checks().stream().filter(check -> !check.isMoment() && !check.isReview()).toList();
        var count = requirements.stream().filter(check -> check.status() == Status.NOT_RUN).count();
        var tooLong = requirements.stream().filter(CheckResult::tookTooLong).findFirst();
        if (count > 0 && tooLong.isPresent()) {
            lines.add("  Checks that were not run: %d, because a check in step %d took too long"
                .formatted(count, tooLong.get().step()));
            tooLong.filter(check -> !firstOpen().equals(tooLong))          // it is already shown in full
                .ifPresent(check -> lines.add("    %s: %s".formatted(check.title(), check.message())));
        } else if (count > 0) {
            lines.add("  %d checks were not run because too many earlier checks made the process exit.".formatted(count));
        }
    }

    private void next() {
        if (!report.remarks().isEmpty()) {
            lines.add("  Code review remarks don't block you. To see them all: %s check %s --all".formatted(
                OperatingSystem.labCommand(), lab.lab()));
        }
        if (report.isAllGreen()) {
            lines.add("");
            lines.wrapped("", "All core steps are green, and so is the moment: " + lab.moment());
        }
    }
}
