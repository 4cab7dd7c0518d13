package brokerfromscratch.lab.check;

import brokerfromscratch.lab.OperatingSystem;
import brokerfromscratch.lab.check.RequirementMark.State;
import brokerfromscratch.lab.steps.LabFile;
import java.util.List;

/** Writes the end of a report: a line for each step, and one for each requirement of the current step. */
record StepList(LabReport report, Requirements page, ReportText.Style style, ReportLines lines) {
    /**
     * @param current the step that the learner is working on
     * @param part    only one step was checked
     */
    void write(int current, boolean part) {
        var listsAll = report.isFromOutside() && !part;     // such a run ends with its first failure
        for (var step : report.lab().steps()) {
            if (listsAll || hasRun(report.ofStep(step.number()))) {
                step(step, current);
            }
        }
        if (part ? hasRun(report.ofMoment()) : !report.ofMoment().isEmpty()) {
            moment();
        }
    }

    private void step(LabFile.Step step, int current) {
        var number = step.number();
        var stretch = step.kind() == LabFile.Kind.stretch ? " (stretch)" : "";
        lines.add(line("Step " + number, report.ofStep(number), step.title() + stretch + remarks(number)));
        var marks = RequirementMark.ofStep(report, number, page);
        if (report.isGreen(number)) {
            marks.stream().filter(mark -> page.isFolded(mark.name()))
                .forEach(mark -> lines.wrapped("    " + mark(true, false) + " ", mark.words()));
        } else if (number == current) {
            requirements(number, marks);
        }
    }

    /** Shows which requirements hold already, so that a step has several small wins. */
    private void requirements(int step, List<RequirementMark> marks) {
        var folded = marks.stream().filter(each -> !style.unfolds() && page.isFolded(each.name())).toList();
        var room = style.unfolds() ? ReportLines.LONGEST : style.width() - 8;
        for (var each : marks) {
            var words = folded.contains(each) ? "(a rule for you to work out)" : each.words();
            var sign = each.state() == State.IN_DOUBT ? "?" : mark(each.state() == State.HOLDS, each.state() == State.BROKEN);
            lines.add("      " + sign + " "
                + (words.length() <= room ? words : words.substring(0, words.lastIndexOf(' ', room - 4) + 1) + "..."));
        }
        if (!folded.isEmpty()) {
            lines.add("        To read the rules: %s check %s %d --unfold"
                .formatted(OperatingSystem.labCommand(), report.lab().lab(), step));
        }
        if (marks.stream().anyMatch(each -> each.state() == State.IN_DOUBT)) {
            lines.add("        ? means that the examples pass, but the random case breaks one of these requirements.");
        }
        if (report.isFromOutside() && report.ofStep(step).stream().anyMatch(check -> check.status() == Status.NOT_RUN)) {
            lines.add("        `check --all` also runs the checks after a failure.");
        }
    }

    private void moment() {
        var checks = report.ofMoment();
        lines.add(line("Moment", report.ofOwnMoment(), hasRun(checks) ? checks.get(0).title() : whenMomentRuns()));
        var earlier = checks.stream().filter(CheckResult::isOfEarlierLab).toList();
        if (earlier.stream().anyMatch(report.judge()::wants)) {
            lines.add(line("Before", earlier, "the earlier labs' checks, which run after the moment"));
        }
    }

    private String whenMomentRuns() {
        return report.isFromOutside() || report.greenSteps().isEmpty() ? "runs when all core steps are green"
            : "You can run it now: `%s moment %s`. `check` runs it when all core steps are green.".formatted(
                OperatingSystem.labCommand(), report.lab().lab());
    }

    private static boolean hasRun(List<CheckResult> checks) {
        return checks.stream().anyMatch(check -> check.status() != Status.NOT_RUN);
    }

    private String remarks(int step) {
        var count = report.remarks().stream().filter(check -> check.step() == step).count();
        return count == 0 ? "" : count == 1 ? "; 1 remark" : "; " + count + " remarks";
    }

    private String line(String name, List<CheckResult> checks, String title) {
        var passed = checks.stream().filter(CheckResult::passed).count();
        var failed = checks.stream().anyMatch(CheckResult::failed);
        var result = passed == checks.size() ? "green" : failed || passed > 0 ? count(checks, passed)
            : checks.get(0).status() == Status.TODO ? "to do" : "";
        return "  %s %-7s %-8s %s".formatted(mark(passed == checks.size(), failed), name, result, title);
    }

    /** Counts the requirements that hold, or the checks where these name none. If all hold, only the random calls are left. */
    private String count(List<CheckResult> checks, long passed) {
        var marks = RequirementMark.ofStep(report, checks.get(0).step(), page).stream()
            .filter(mark -> !mark.check().isRandom()).toList();
        var holding = marks.stream().filter(mark -> mark.check().passed()).count();
        return marks.isEmpty() || checks.get(0).isMoment() ? passed + " of " + checks.size()
            : holding == marks.size() ? "almost" : holding + " of " + marks.size();
    }

    private char mark(boolean green, boolean red) {
        var marks = style.symbols() ? "\u2713\u2717\u00b7" : "+x-";
        return marks.charAt(green ? 0 : red ? 1 : 2);
    }
}
