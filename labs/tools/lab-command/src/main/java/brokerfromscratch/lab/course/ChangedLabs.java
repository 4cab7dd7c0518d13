package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.NotJudged;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.check.CheckEngine;
import brokerfromscratch.lab.check.CheckJob;
import brokerfromscratch.lab.check.Fingerprint;
import brokerfromscratch.lab.check.ResultsFile;
import brokerfromscratch.lab.steps.LabFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks the labs whose code has changed since its last verdict, so that {@code --mine} runs no code that is unchecked. */
public final class ChangedLabs {
    private final Repository repository;
    private final Progress progress;

    public ChangedLabs(Repository repository) {
        this.repository = repository;
        this.progress = Progress.of(repository);
    }

    /** Leaves out a lab that has no results yet, and one about a manifest, which no broker runs. */
    public List<LayerLab> all() {
        return Course.of(repository).layerLabs().stream().filter(lab -> lab.exists() && lab.hasSolution()).filter(this::isChanged)
            .toList();
    }

    private boolean isChanged(LayerLab lab) {
        var saved = progress.lab(lab.lab());
        var sources = Fingerprint.of(lab.sourceRoot());
        return lab.file().steps().stream().filter(step -> step.file().endsWith(".java")).map(LabFile.Step::number)
            .anyMatch(step -> (saved.isLearners(step) || saved.checked.containsKey(step)) && !saved.wasChecked(step, sources));
    }

    /** Checks their steps, and saves the results. Returns the labs in which a green step is no longer known to be green. */
    public List<LayerLab> check(Consumer<String> say) {
        var changed = all();
        var worse = new ArrayList<LayerLab>();
        if (!changed.isEmpty()) {
            try (var engine = CheckEngine.open(repository)) {
                for (var lab : changed) {
                    say.accept("Lab %s has unchecked changes. Checking it ...".formatted(lab.folder()));
                    problem(lab, engine).ifPresent(problem -> {
                        say.accept("  %s. For details: %s".formatted(problem, LearnerContext.type("check", lab.lab())));
                        worse.add(lab);
                    });
                }
            }
        }
        return worse;
    }

    /** Checks before a finale. Our code stands in for what is not written yet, but it must not hide a lab that broke. */
    public void requireGreen(Route route, Consumer<String> say) {
        var worse = check(say);
        var red = route.labs().stream().map(Course.of(repository)::lab).filter(lab -> worse.contains(lab) || isDoneButRed(lab))
            .map(CourseLab::lab).toList();
        if (!red.isEmpty()) {
            throw new LabException("the finale can't start, because your code for lab %s is no longer green. First: %s"
                .formatted(String.join(", lab ", red), LearnerContext.type("check", red.get(0))));
        }
    }

    private boolean isDoneButRed(CourseLab lab) {
        var saved = progress.lab(lab.lab());
        return saved.isFinished() && saved.isStarted() && !saved.isCoreGreen(lab.file());
    }

    private Optional<String> problem(LayerLab lab, CheckEngine engine) {
        var wereGreen = progress.lab(lab.lab()).green;
        var report = engine.check(lab.check().withMoment(CheckJob.When.NEVER));
        if (!ResultsFile.isFor(report)) {
            throw new NotJudged(String.join(" ", report.problem().lines()));
        }
        if (report.problem() != null) {
            return Optional.of("It cannot be checked, so it is not used");
        }
        new Milestones(progress).checked(report);
        return wereGreen.stream().filter(step -> !report.isGreen(step)).findFirst().map("Step %d is no longer green"::formatted);
    }
}
