package brokerfromscratch.lab.check;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.check.RequirementMark.State;
import brokerfromscratch.lab.steps.LabFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A report as lines for the reader: the first check that fails in full, the random case of its step, then a line for each step,
 * and one for each requirement of the current step. If no check fails, the remarks of the code review take its place.
 */
public sealed class ReportText {
    private static final String AFTER_CORE = "runs when all core steps are green";
    /** Begins a line of a failed story. The testkit's {@code Stories} has the same text. */
    private static final String PAGE = "Open this page in a browser: ";
    private static final int WIDTH = 110;
    private static final int PRINTED_LINES = 20;
    /** Begins the message if a YAML file cannot be read. No requirement was checked then. */
    private static final Pattern UNREADABLE = Pattern.compile("\\S+\\.yaml:\\d+: ");
    /** Longer lines are cut. */
    private static final int LONGEST_LINE = 400;

    final LabReport report;
    private final Path home;
    private final LabFile lab;
    private final Requirements musts;
    private final boolean symbols;
    final List<String> lines = new ArrayList<>();
    private int width = WIDTH;
    private boolean unfolds;

    ReportText(LabReport report, Path home, boolean symbols) {
        this.report = report;
        this.home = home;
        this.lab = report.lab();
        this.musts = new Requirements(home.resolve("README.adoc"));
        this.symbols = symbols;
    }

    /**
     * @param home    the lab's folder
     * @param all     show every check that did not pass in full
     * @param part    only one step was checked
     * @param symbols false if the terminal supports only ASCII
     */
    public static List<String> of(LabReport report, Path home, boolean all, boolean part, boolean symbols) {
        return of(report.judge().text(report, home, symbols), report, all, part);
    }

    /** The same, including the folded requirements that the reader's code has neither met nor broken. */
    public static List<String> unfolded(LabReport report, Path home, boolean all, boolean part, boolean symbols) {
        var text = report.judge().text(report, home, symbols);
        text.unfolds = true;
        return of(text, report, all, part);
    }

    /** Returns the usual report for a window with this many columns. */
    public static List<String> inWidth(LabReport report, Path home, boolean symbols, int width) {
        var text = report.judge().text(report, home, symbols);
        text.width = width;
        return of(text, report, false, false);
    }

    private static List<String> of(ReportText text, LabReport report, boolean all, boolean part) {
        if (report.problem() != null) {
            text.problem(report.problem());
        } else if (report.checks().stream().allMatch(check -> check.status() == Status.NOT_RUN)) {
            text.lines.add("No check was run.");
        } else {
            text.details(all);
            text.storyOfMoment();
            text.steps(part);
            text.skipped();
            if (!part) {
                text.notRun();
            }
            text.next();
        }
        return text.lines;
    }

    /** Returns what is known before the moment runs: the failed steps that do not block it. Empty if there are none. */
    public static List<String> beforeMoment(LabReport report, Path home, boolean symbols) {
        return report.checks().stream().anyMatch(check -> check.status() == Status.FAILED && !check.isReview())
            ? of(report, home, false, true, symbols) : List.of();
    }

    /** Returns what the lab's own moment has printed, if it has passed. */
    public static List<String> story(LabReport report, Path home) {
        var text = report.judge().text(report, home, false);
        text.storyOfMoment();
        return text.lines;
    }

    /** Returns the report of one failed check, without the output of its code. */
    public static List<String> failure(CheckResult check, LabFile lab, Judge judge, Path home) {
        var text = judge.text(new LabReport(lab, judge, null, List.of(check), check.seconds()), home, false);
        text.inFull(check.printing(List.of(), 0));
        return text.lines;
    }

    /** Returns the first failure of code that is not the learner's, and so without advice. Without one, it returns the report. */
    public static List<String> firstFailure(LabReport report, Path home, boolean symbols) {
        var text = report.judge().text(report, home, symbols);
        var first = text.firstOpen();
        first.ifPresent(text::whatHappened);
        return first.isPresent() ? text.lines : of(text, report, false, true);
    }

    // ---- if no check could run ----

    private void problem(Problem problem) {
        lines.add(heading(switch (problem.kind()) {
            case DOES_NOT_COMPILE -> "Your code does not compile yet";
            case CHECKS_DO_NOT_COMPILE -> "The checks do not compile with your code";
            case FILE_MISSING -> "One of the lab's files is missing";
            case WRONG_PACKAGE -> "A file has the wrong package";
            case MEMBER_CHANGED -> "Something that other code uses has changed";
            case NOT_YOURS -> "One of the lab's classes is missing";
            case CANNOT_BEGIN -> "A file or folder that the checks need cannot be used";
        }));
        problem.lines().forEach(line -> lines.add("  " + line));
        if (problem.kind() == Problem.Kind.CHECKS_DO_NOT_COMPILE) {
            lines.add("  Don't change the checks in src/test/java; `git diff` shows if one has changed.");
        }
        lines.add("No check was run.");
    }

    // ---- one check in full ----

    private void details(boolean all) {
        var open = firstOpen();
        var shown = all ? report.checks().stream().filter(ReportText::isOpen).toList()
            : open.filter(check -> check.status() == Status.FAILED).map(List::of)
                .orElseGet(() -> Stream.concat(remarks().limit(1), open.stream()).toList());
        var ofMoment = report.ofMoment().stream().filter(check -> check.status() == Status.FAILED).limit(1);
        Stream.concat(shown.stream(), ofMoment).distinct().forEach(check -> {
            inFull(isAfterFailure(check) ? check.withoutCauses() : check);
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
            .anyMatch(other -> other.status() == Status.FAILED);
    }

    /** Names the page of a simulated run of the same step that has failed, too. */
    private void pageAfter(CheckResult shown) {
        if (shown.status() == Status.FAILED && !shown.isReview() && !shown.suspicion().contains(PAGE)) {
            report.ofStep(shown.step()).stream().flatMap(check -> check.suspicion().lines()).filter(line -> line.startsWith(PAGE))
                .findFirst()
                .ifPresent(page -> lines.addAll(List.of("A simulated run with your code fails, too", "  " + page, "")));
        }
    }

    /** Adds the random case of the same step, without what the named check has said already. */
    private void randomCaseAfter(CheckResult named) {
        if (named.status() != Status.FAILED || named.isRandom() || named.isReview()) {
            return;
        }
        report.ofStep(named.step()).stream().filter(check -> check.isRandom() && check.status() == Status.FAILED)
            .filter(random -> random.got() != null).forEach(random -> {
                lines.add("Random calls of step " + random.step()
                    + " fail, too. They also test requirements that seem to be met.");
                failure(random.suspecting(random.suspicion().lines().filter(line -> !named.causes().contains(line))
                    .collect(Collectors.joining("\n"))).in(random.where().equals(named.where()) ? List.of() : random.where()));
                lines.add("");
            });
    }

    /** A stretch step that was not begun is no failure, and must not hide one. */
    private boolean isUnbegunStretch(CheckResult check) {
        return check.status() == Status.TODO
            && lab.steps().stream().anyMatch(step -> step.number() == check.step() && step.kind() == LabFile.Kind.stretch);
    }

    private Stream<CheckResult> remarks() {
        return report.checks().stream().filter(check -> check.isReview() && isOpen(check));
    }

    /** Shows what the moment has printed. */
    private void storyOfMoment() {
        for (var check : report.ofOwnMoment()) {
            if (check.passed() && !check.output().isEmpty()) {
                lines.add(heading("The moment  " + check.title()));
                check.output().stream().limit(PRINTED_LINES).forEach(line -> lines.add("  " + clipped(line)));
                lines.add("");
            }
        }
    }

    private static boolean isOpen(CheckResult check) {
        return check.status() == Status.FAILED || check.status() == Status.TODO;
    }

    /** Returns the first requirement that fails. If there is none, it is the first one that is not written yet. */
    private Optional<CheckResult> firstOpen() {
        var open = report.checks().stream()
            .filter(check -> isOpen(check) && !check.isReview() && !isUnbegunStretch(check)).toList();
        return open.stream().filter(check -> check.status() == Status.FAILED).findFirst().or(() -> open.stream().findFirst());
    }

    private void inFull(CheckResult check) {
        whatHappened(check);
        if (check.status() == Status.FAILED) {
            labelled("check      ", check.name());
        }
        help(check);
    }

    private boolean isFolded(CheckResult check) {
        return !unfolds && RequirementMark.isFolded(check, home);
    }

    private void whatHappened(CheckResult check) {
        var isFolded = check.status() == Status.TODO && isFolded(check);
        var title = check.breaksAnother() || isFolded ? lab.step(check.step()).title() : check.title();
        lines.add(heading((check.isOfEarlierLab() ? "" : check.isMoment() ? "The moment  "
            : check.isReview() ? "Code review of step " + check.step() + "  " : "Step " + check.step() + "  ") + title));
        if (check.status() == Status.TODO) {
            lines.add("  not written yet: " + check.message());
        } else {
            failure(check);
        }
        if (!isFolded && !UNREADABLE.matcher(check.message()).lookingAt()) {
            musts.text(check.broken()).ifPresent(must -> wrapped("rule       ", must));
        }
        printed(check);
    }

    private void failure(CheckResult check) {
        check.message().lines().limit(check.isRandom() ? Long.MAX_VALUE : PRINTED_LINES)
            .forEach(line -> lines.add("  " + clipped(line)));
        if (check.expected() != null) {
            labelled("expected   ", check.expected());
            labelled("got        ", check.got());
        }
        if (!check.suspicion().isEmpty()) {
            for (var line : check.suspicion().lines().toList()) {
                if (check.isRandom() && line.startsWith(" ")) {
                    lines.add("  " + line);                 // it is pasted, so it must stay one line
                } else {
                    wrapped("", line);
                }
            }
        }
        var isSaid = check.where().size() == 1 && check.message().endsWith(check.where().get(0));
        labelled("your code  ", isSaid ? "" : String.join("\n", check.where()));
    }

    private void labelled(String label, String text) {
        var first = true;
        for (var line : text.split("\n", -1)) {
            if (!line.isEmpty() || !first) {
                lines.add("  " + (first ? label : " ".repeat(label.length())) + clipped(line));
            }
            first = false;
        }
    }

    private static String clipped(String line) {
        return line.length() <= LONGEST_LINE ? line
            : "%s ... and %,d more characters".formatted(line.substring(0, LONGEST_LINE), line.length() - LONGEST_LINE);
    }

    private void wrapped(String label, String text) {
        var line = new StringBuilder();
        var wrapped = new StringBuilder();
        for (var word : text.strip().split("\\s+")) {
            if (line.length() + word.length() > width - 2 - label.length()) {
                wrapped.append(line).append('\n');
                line.setLength(0);
            }
            line.append(line.isEmpty() ? "" : " ").append(word);
        }
        labelled(label, wrapped.append(line).toString());
    }

    void printed(CheckResult check) {
        var shown = Math.min(check.output().size(), PRINTED_LINES);
        labelled("printed    ", String.join("\n", check.output().subList(0, shown)));
        var unshown = check.unshown() + check.output().stream().skip(shown).mapToLong(line -> line.length() + 1).sum();
        if (unshown > 0) {
            lines.add("             ... and %,d more characters".formatted(unshown));
        }
    }

    private void help(CheckResult check) {
        if (!check.isMoment()) {
            var step = lab.steps().stream().filter(each -> each.number() == check.step()).findFirst();
            step.filter(each -> check.status() == Status.TODO).ifPresent(each -> lines.add("  open       "
                + (check.where().isEmpty() ? each.file() : check.where().get(0))));
            lines.add("  stuck?     " + OperatingSystem.labCommand() + " hint " + lab.lab() + " " + check.step()
                + "     the book: " + OperatingSystem.labCommand() + " book " + lab.lab());
        }
    }

    private String heading(String text) {
        return text + " ".repeat(Math.max(2, width - text.length() - lab.folder().length())) + lab.folder();
    }

    // ---- a line for each step ----

    private void steps(boolean part) {
        var current = firstOpen().or(() -> report.checks().stream().filter(ReportText::isOpen).filter(any -> part).findFirst())
            .map(CheckResult::step).orElse(0);
        for (var step : lab.steps()) {
            var checks = report.ofStep(step.number());
            if (hasLine(checks, part)) {
                var stretch = step.kind() == LabFile.Kind.stretch ? " (stretch)" : "";
                lines.add(line("Step " + step.number(), checks, step.title() + stretch + remarks(step.number())));
                if (step.number() == current && !report.isGreen(current)) {
                    requirements(current);
                }
            }
        }
        if (!report.ofMoment().isEmpty() && !(part && !isMomentRun())) {
            lines.add(line("Moment", report.ofOwnMoment(), isMomentRun() ? report.ofMoment().get(0).title() : whenMomentRuns()));
            var earlier = report.ofMoment().stream().filter(CheckResult::isOfEarlierLab).toList();
            if (earlier.stream().anyMatch(report.judge()::wants)) {
                lines.add(line("Before", earlier, "the earlier labs' checks, which run after the moment"));
            }
        }
    }

    /** Shows which requirements hold already, so that a step has several small wins. */
    void requirements(int step) {
        var marks = RequirementMark.ofStep(report, step, home);
        var folded = marks.stream().filter(each -> each.state() == State.OPEN && isFolded(each.check())).toList();
        var room = unfolds ? LONGEST_LINE : width - 8;
        for (var each : marks) {
            var words = folded.contains(each) ? "(a rule for you to work out)" : each.words();
            var sign = each.state() == State.IN_DOUBT ? "?" : mark(each.state() == State.HOLDS, each.state() == State.BROKEN);
            lines.add("      " + sign + " "
                + (words.length() <= room ? words : words.substring(0, words.lastIndexOf(' ', room - 4) + 1) + "..."));
        }
        if (!folded.isEmpty()) {
            lines.add("        To read the rules: %s check %s %d --unfold"
                .formatted(OperatingSystem.labCommand(), lab.lab(), step));
        }
        if (marks.stream().anyMatch(each -> each.state() == State.IN_DOUBT)) {
            lines.add("        ? means that the examples pass, but the random case breaks one of these requirements.");
        }
    }

    private static boolean hasFailure(List<CheckResult> checks) {
        return checks.stream().anyMatch(check -> check.status() == Status.FAILED);
    }

    boolean hasLine(List<CheckResult> ofStep, boolean part) {
        return ofStep.stream().anyMatch(check -> check.status() != Status.NOT_RUN);
    }

    String whenMomentRuns() {
        return lab.steps().stream().noneMatch(step -> report.isGreen(step.number())) ? AFTER_CORE
            : "You can run it now: `%s moment %s`. `check` runs it when all core steps are green.".formatted(
                OperatingSystem.labCommand(), lab.lab());
    }

    private void skipped() {
        report.checks().stream().filter(check -> check.message().startsWith(CheckResult.SKIPPED))
            .forEach(check -> wrapped("", "\"%s\" was %s.".formatted(check.title(), check.message())));
    }

    private String remarks(int step) {
        var count = remarks().filter(check -> check.step() == step).count();
        return count == 0 ? "" : count == 1 ? "; 1 remark" : "; " + count + " remarks";
    }

    /** Explains why some checks were not run. */
    void notRun() {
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

    private boolean isMomentRun() {
        return report.ofMoment().stream().anyMatch(check -> check.status() != Status.NOT_RUN);
    }

    private String line(String name, List<CheckResult> checks, String title) {
        var passed = checks.stream().filter(CheckResult::passed).count();
        var failed = hasFailure(checks);
        var result = passed == checks.size() ? "green" : failed || passed > 0 ? count(checks, passed)
            : checks.get(0).status() == Status.TODO ? "to do" : "";
        return "  %s %-7s %-8s %s".formatted(mark(passed == checks.size(), failed), name, result, title);
    }

    /** Counts the requirements that hold, or the checks where these name none. If all hold, only the random calls are left. */
    private String count(List<CheckResult> checks, long passed) {
        var marks = RequirementMark.ofStep(report, checks.get(0).step(), home).stream()
            .filter(mark -> !mark.check().isRandom()).toList();
        var holding = marks.stream().filter(mark -> mark.check().passed()).count();
        return marks.isEmpty() || checks.get(0).isMoment() ? passed + " of " + checks.size()
            : holding == marks.size() ? "almost" : holding + " of " + marks.size();
    }

    private String mark(boolean green, boolean red) {
        return green ? symbols ? "\u2713" : "+" : red ? symbols ? "\u2717" : "x" : symbols ? "\u00b7" : "-";
    }

    private void next() {
        if (remarks().findAny().isPresent()) {
            lines.add("  Code review remarks don't block you. To see them all: %s check %s --all".formatted(
                OperatingSystem.labCommand(), lab.lab()));
        }
        if (report.isAllGreen()) {
            lines.add("");
            wrapped("", "All core steps are green, and so is the moment: " + lab.moment());
        }
    }

    /** The report of an {@link OutsideRun}, which usually ends with its first failure. */
    static final class FromOutside extends ReportText {
        FromOutside(LabReport report, Path home, boolean symbols) {
            super(report, home, symbols);
        }

        /** The check has printed the last requests, and they are its story. */
        @Override
        void printed(CheckResult check) {
            check.output().forEach(line -> lines.add("  " + clipped(line)));
        }

        @Override
        void requirements(int step) {
            super.requirements(step);
            if (report.ofStep(step).stream().anyMatch(check -> check.status() == Status.NOT_RUN)) {
                lines.add("        `check --all` also runs the checks after a failure.");
            }
        }

        @Override
        boolean hasLine(List<CheckResult> ofStep, boolean part) {
            return !part || super.hasLine(ofStep, part);
        }

        @Override
        String whenMomentRuns() {
            return AFTER_CORE;
        }

        @Override
        void notRun() {
            // the failure is the reason
        }
    }
}
