package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.check.ChallengeRun;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.rules.Verdict;
import brokerfromscratch.lab.screen.Findings.Stage;
import brokerfromscratch.lab.tasks.Outlook.Way;
import brokerfromscratch.lab.tasks.TaskRoute;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Decides what {@code lab watch} says about a save, task by task: its subject, the status line, the offers and the banner. */
public record TaskStatus(Findings found) {
    private static final int LONG_WAIT_SECONDS = 3;

    /** Returns the task that needs the learner's work. One that the learner has left behind comes last. */
    public Optional<Assignment.Item> subject() {
        var quick = found.quick();
        return first(task -> quick.has(task.piece(), Verdict.Kind.FAILED) && !quick.leftBehind().contains(task.piece()))
            .or(() -> first(task -> quick.has(task.piece(), Verdict.Kind.OPEN)))
            .or(() -> focus().filter(any -> !hasVerdicts()))
            .or(() -> first(task -> task.isPending() && !quick.has(task.piece(), Verdict.Kind.PASSED) && !hasPassed()))
            .or(() -> first(task -> quick.has(task.piece(), Verdict.Kind.FAILED)));
    }

    /** Returns the task at the top of the screen. It stays there after it has passed, because the learner may still be typing. */
    public Optional<Assignment.Item> shown() {
        return subject().or(this::focus).or(() -> first(found.assignment()::isOfStep));
    }

    private Optional<Assignment.Item> focus() {
        return found.assignment().focus().flatMap(piece -> first(task -> task.piece().id().equals(piece.id())));
    }

    private boolean hasVerdicts() {
        return found.quick().hasRun() && found.quick().report().compiles();
    }

    /** Returns the subject if it belongs in the heading. Otherwise the heading names the project's step. */
    public Optional<Assignment.Item> inHeading() {
        return subject().filter(task -> task.isPending() || found.assignment().isOfStep(task));
    }

    private Optional<Assignment.Item> first(Predicate<Assignment.Item> which) {
        return found.assignment().tasks().stream().filter(which).findFirst();
    }

    /** Returns true if the step's tasks have passed in this save, and no check has failed since. */
    private boolean hasPassed() {
        if (found.quick().needsWork() || isRed()) {
            return false;                           // even if lab check has opened the way
        }
        if (!found.quick().hasRun() && found.checked().isEmpty()) {
            return false;                           // without a quick test, only the checks can tell
        }
        return way() == Way.OPEN || way() == Way.END_OF_LAB;
    }

    private boolean isRed() {
        return found.checked().filter(Checks::isRed).isPresent();
    }

    private boolean isLabGreen() {
        return found.checked().filter(checks -> checks.report().isAllGreen()).isPresent();
    }

    public boolean showsBanner() {
        return hasPassed() && isLabGreen() && found.quick().failing().isEmpty();
    }

    /** The moment needs all of the lab's code, and each of its tasks. */
    public boolean offersMoment() {
        var hasAllCode = found.assignment().step() == found.assignment().lab().steps().size();
        return isLabGreen() || hasAllCode && hasPassed();
    }

    private Way way() {
        return found.outlook().way();
    }

    // ---- the offers ----

    /** Returns true if the offers say how to go on, so that they matter more than the task's text. */
    boolean leadsOn() {
        return hasPassed() || way() == Way.LACKS_CODE;
    }

    List<String> offers() {
        if (way() == Way.LACKS_CODE) {
            return List.of("Your project lacks some of this step's code. Press n to get it.");
        }
        var offers = new ArrayList<String>();
        if (!found.outlook().solved().isEmpty()) {
            offers.add("Press a to compare what has passed with our answer.");
        }
        if (hasPassed()) {
            found.outlook().example().ifPresent(offers::add);
            if (isLabGreen() && !found.outlook().isLabFinished() && way() == Way.OPEN) {    // otherwise, the advice says so
                offers.add(TaskRoute.notDoneYet(found.assignment().lab().lab()));
            }
            if (isLabGreen() && found.outlook().isLabFinished()) {
                offers.add(ChallengeRun.offerAfter(found.assignment().lab().lab()));
            }
            wayOn().ifPresent(offers::add);
        }
        return offers;
    }

    private Optional<String> wayOn() {
        if (way() == Way.OPEN) {
            return Optional.of(showsBanner() ? "Press n to go on, or c for the end of the chapter." : "Press n to go on.");
        }
        return isLabGreen() ? Optional.of(found.outlook().advice()) : Optional.empty();
    }

    // ---- the status line ----

    public String line(LocalDateTime now) {
        return switch (found.stage()) {
            case MOVING -> "Getting the next step's code" + waited(now) + " ...";
            case TESTING -> "Compiling and running the quick tests" + waited(now) + " ...";
            case WAITING -> "Waiting for the check in another terminal" + waited(now) + " ...";
            case CHECKING -> found.checks().map(checks -> "Network check %d of %d".formatted(checks.ended() + 1, checks.wanted()))
                .orElse("Compiling the network checks") + waited(now) + " ...";
            case BLOCKED -> "Nothing is tested until you've fixed this.";
            case TESTED -> "Tested at %s: %s.".formatted(found.time(), found.quick().inWords());
            case CHECKED -> "Checked at %s: %s.".formatted(found.time(), verdict());
            case NOT_JUDGED -> Findings.NOT_JUDGED;
        };
    }

    private String waited(LocalDateTime now) {
        var seconds = Duration.between(found.since(), now).toSeconds();
        return seconds < LONG_WAIT_SECONDS ? "" : " (" + seconds + " s)";
    }

    private String verdict() {
        if (isRed()) {
            return found.checked().flatMap(Checks::failure).isPresent() ? "a network check fails" : "no check could run";
        }
        if (!found.quick().failing().isEmpty()) {
            return "an earlier task fails";
        }
        return isLabGreen() ? "the lab's checks pass" : "the step's checks pass";
    }

    /** Says why the key n didn't go on. It's empty as soon as that reason no longer holds. */
    public Optional<String> refusal(LocalDateTime now) {
        if (found.stage() == Stage.BLOCKED || found.stage() == Stage.NOT_JUDGED) {
            return Optional.empty();                // the screen already says why
        }
        return switch (way()) {
            case OPEN, LACKS_CODE -> Optional.empty();
            case TASK_PENDING -> Optional.of("Not yet. To take our answer instead: " + LearnerContext.type("start --ours"));
            case END_OF_LAB -> refusalAtEndOfLab(now);
        };
    }

    private Optional<String> refusalAtEndOfLab(LocalDateTime now) {
        if (isLabGreen()) {
            return Optional.empty();                // the offers say what comes next
        }
        return Optional.of("The lab must pass first. "
            + (found.stage() == Stage.TESTED ? "To check it anyway: " + LearnerContext.type("check") : line(now)));
    }
}
