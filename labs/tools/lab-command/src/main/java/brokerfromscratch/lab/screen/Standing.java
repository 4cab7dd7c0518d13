package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.CheckResult;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.check.RequirementMark;
import brokerfromscratch.lab.check.RequirementMark.State;
import brokerfromscratch.lab.check.Requirements;
import brokerfromscratch.lab.check.Status;
import brokerfromscratch.lab.steps.LabFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Where the learner stands after a run: what has just turned green, and what is next.
 *
 * @param before what {@link #holding} returned after the run before
 */
public record Standing(LabReport report, Requirements page, Set<String> before) {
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
            } else if (report.ofStep(number).stream().anyMatch(CheckResult::isOpen)) {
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

    /** A requirement is no win while a check fails, because code that does harm can meet one, too. */
    public boolean isWin() {
        return !newSteps().isEmpty() || !fails() && !newRequirements().isEmpty();
    }

    boolean fails() {
        return report.next().filter(CheckResult::failed).isPresent();
    }

    public boolean isDone() {
        return report.isAllGreen();
    }

    /** Returns the step on which the learner works. It is empty if all are green, or only the moment fails. */
    public Optional<LabFile.Step> step() {
        var holding = holding();
        return report.lab().steps().stream().filter(step -> report.next().map(check -> check.step() == step.number())
            .orElse(!holding.contains(green(step.number())))).findFirst();
    }

    /** Returns the check to work on. Unwritten code comes in the order of the page, which can differ from that of the checks. */
    public Optional<CheckResult> next() {
        return report.next().map(first -> first.failed() ? first : marks(first.step()).stream().map(RequirementMark::check)
            .filter(check -> check.status() == Status.TODO).findFirst().orElse(first));
    }

    /** Returns the name of the requirement to work on: that of the next check, or else the first open one that isn't folded. */
    Optional<String> nextRequirement(int step) {
        var met = marks(step).stream().filter(mark -> mark.check().passed()).map(RequirementMark::name).toList();
        return next().map(CheckResult::broken).filter(name -> page.words(name).isPresent() && !page.isFolded(name))
            .or(() -> page.openIn(step).filter(name -> !met.contains(name)).findFirst());
    }

    List<RequirementMark> marks(int step) {
        return RequirementMark.ofStep(report, step, page);
    }

    private static String name(RequirementMark mark) {
        return mark.check().step() + " " + mark.words();
    }
}
