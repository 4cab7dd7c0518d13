package brokerfromscratch.lab.course;

import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.LabReport;
import brokerfromscratch.lab.steps.LabFile;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides when the results of checks finish a lab or a route, and saves that in the learner's progress. */
public record Milestones(Progress progress) {
    /** Saves that a command has succeeded, for each route that has only this finale left. */
    public void finalePassed(String command) {
        finalePassed(command, route -> true);
    }

    /** The same, but only for the routes whose labs have taken part. */
    public void finalePassed(String command, Predicate<Route> tookPart) {
        course().routes().stream().filter(route -> route.end().equals(command) && route.isFinished(progress))
            .filter(tookPart).forEach(route -> progress.saveFinale(route.name()));
    }

    /**
     * Saves the results of checks. A step that was not checked does not change. If there is no current lab, this one becomes it.
     *
     * @param greenByStep true if all requirements of the step passed
     * @return true if this has finished the lab for the first time
     */
    public boolean checked(LabFile lab, Map<Integer, Boolean> greenByStep) {
        return checked(lab, greenByStep, Fingerprint.UNKNOWN);
    }

    /** The same for the steps that a report has decided. It also saves which sources they were checked with. */
    public boolean checked(LabReport report) {
        var decided = report.lab().steps().stream().map(LabFile.Step::number)
            .filter(step -> report.judge().isDecided(report.ofStep(step)));
        var greenByStep = decided.collect(Collectors.toMap(step -> step, step -> report.isGreen(step)));
        return checked(report.lab(), greenByStep, report.sources());
    }

    private boolean checked(LabFile lab, Map<Integer, Boolean> greenByStep, String sources) {
        stayOnRoute(lab.lab());
        return changeAndTest(lab, saved -> greenByStep.forEach((step, green) -> {
            saved.checked.put(step, sources);
            if (saved.green.remove(step) && !green) {
                saved.wereGreen.add(step);
            }
            if (green) {
                saved.green.add(step);
            }
        }));
    }

    /**
     * Makes the default route the chosen one, before a check beside it could end it. The exception is a learner who may be
     * following the book: they have started this lab, and have not gone from one lab of the route to another.
     */
    private void stayOnRoute(String checked) {
        course().route(progress).filter(route -> progress.route().isEmpty() && !route.labs().contains(checked))
            .filter(route -> !progress.lab(checked).isStarted()
                || route.labs().stream().filter(lab -> progress.lab(lab).hasResults()).count() > 1)
            .ifPresent(route -> progress.routeChosen(route.name()));
    }

    /** Saves that all checks of a lab have passed as part of a later lab, which stays the current one. */
    public void passedAgain(LabFile lab) {
        checked(lab, lab.steps().stream().collect(Collectors.toMap(LabFile.Step::number, step -> true)));
        momentChecked(lab, true);
    }

    /** Saves that the own checks of a lab from 31 to 38 have passed on another computer, without the earlier labs' checks. */
    void passedElsewhere(LabFile lab, boolean isFinished) {
        checked(lab, lab.steps().stream().collect(Collectors.toMap(LabFile.Step::number, step -> true)));
        momentChecked(lab, isFinished || progress.lab(lab.lab()).isFinished(), true);
    }

    /** Saves the result of the moment. Returns true if this has finished the lab for the first time. */
    public boolean momentChecked(LabFile lab, boolean green) {
        return momentChecked(lab, green, false);
    }

    /** @param isRepeatDue see {@link LabProgress#repeatDue} */
    public boolean momentChecked(LabFile lab, boolean green, boolean isRepeatDue) {
        return changeAndTest(lab, saved -> {
            saved.moment = green;
            saved.repeatDue = isRepeatDue ? true : null;
        });
    }

    private boolean changeAndTest(LabFile lab, Consumer<LabProgress> change) {
        var before = progress.lab(lab.lab()).isFinished();
        progress.changeChecked(lab.lab(), saved -> {
            change.accept(saved);
            if (saved.finished == null && saved.moment && saved.isCoreGreen(lab)) {
                saved.finished = Progress.now();
            }
        });
        return !before && progress.lab(lab.lab()).isFinished();
    }

    private Course course() {
        return Course.of(progress.repository());
    }
}
