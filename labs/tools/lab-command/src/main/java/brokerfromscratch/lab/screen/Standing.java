package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.RequirementMark;
import brokerfromscratch.lab.check.RequirementMark.State;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.steps.LabFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the learner stands after a run: what has just turned green, and what is next.
 *
 * @param home   the lab's folder
 * @param before what {@link #holding} returned after the run before
 */
public record Standing(LabReport report, Path home, Set<String> before) {
    /** Stays among the things that hold, so that a lab has only one first win. */
    private static final String WON = "won";

    /** Returns the name of a green step in {@link #holding}. */
    public static String green(int step) {
        return "step " + step;
    }

    /** Returns names for the steps and requirements that hold. What this run has not checked stays as it was. */
    public Set<String> holding() {
        var holding = new TreeSet<>(before);
        for (var step : report.lab().steps()) {
            var number = step.number();
            if (report.isGreen(number)) {
                holding.add(green(number));
            } else if (report.ofStep(number).stream().anyMatch(Standing::isOpen)) {
                holding.remove(green(number));
            }
            for (var mark : marks(number)) {
                if (mark.state() == State.HOLDS) {
                    holding.add(name(mark));
                } else if (mark.check().status() != Status.NOT_RUN) {
                    holding.remove(name(mark));
                }
            }
        }
        if (!before.isEmpty() || !holding.isEmpty()) {
            holding.add(WON);
        }
        return holding;
    }

    /** Returns the steps that were not green before. */
    List<LabFile.Step> newSteps() {
        return report.lab().steps().stream()
            .filter(step -> report.isGreen(step.number()) && !before.contains(green(step.number()))).toList();
    }

    /** Returns the requirements that did not hold before. */
    List<RequirementMark> newRequirements() {
        return report.lab().steps().stream().map(LabFile.Step::number).filter(step -> !before.contains(green(step)))
            .flatMap(step -> marks(step).stream()).filter(mark -> mark.state() == State.HOLDS && !before.contains(name(mark)))
            .toList();
    }

    public boolean isWin() {
        return !newSteps().isEmpty() || !newRequirements().isEmpty();
    }

    /** Returns the same results with nothing left to celebrate. */
    public Standing withoutWins() {
        return new Standing(report, home, holding());
    }

    boolean isFirstWin() {
        return before.isEmpty() && isWin();
    }

    public boolean isDone() {
        return report.isAllGreen();
    }

    /** Returns the first check that fails, or else the first one whose code is not written. Remarks block nobody. */
    public Optional<CheckResult> next() {
        var open = report.checks().stream().filter(check -> isOpen(check) && !check.isReview()).toList();
        return open.stream().filter(check -> check.status() == Status.FAILED).findFirst().or(() -> open.stream().findFirst());
    }

    /** Returns the step on which the learner works. It is empty if all are green, or only the moment fails. */
    public Optional<LabFile.Step> step() {
        var holding = holding();
        return report.lab().steps().stream().filter(step -> next().map(check -> check.step() == step.number())
            .orElse(!holding.contains(green(step.number())))).findFirst();
    }

    /** Returns the requirement that a check belongs to. */
    Optional<RequirementMark> markOf(CheckResult check) {
        return marks(check.step()).stream().filter(mark -> mark.check().equals(check))
            .filter(mark -> !check.breaksAnother() || mark.state() == State.BROKEN).findFirst();
    }

    List<RequirementMark> marks(int step) {
        return RequirementMark.ofStep(report, step, home);
    }

    private static String name(RequirementMark mark) {
        return mark.check().step() + " " + mark.words();
    }

    private static boolean isOpen(CheckResult check) {
        return check.status() == Status.FAILED || check.status() == Status.TODO;
    }
}
