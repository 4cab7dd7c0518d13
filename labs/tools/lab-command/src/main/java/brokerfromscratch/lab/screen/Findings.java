package brokerfromscratch.lab.screen;

import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.tasks.Outlook;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Everything that {@code lab watch} knows about one save. Each save begins without results, so none ever has to be cleared.
 *
 * @param since      when this stage began
 * @param assignment null unless the learner goes task by task
 * @param remarks    why nothing was tested or judged, or else where failing code differs from the book's
 */
public record Findings(Save save, Stage stage, LocalDateTime since, Assignment assignment, QuickResult quick, Outlook outlook,
        Optional<Checks> checks, List<String> remarks) {
    public static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);
    /** The status line for {@link Stage#NOT_JUDGED}. */
    public static final String NOT_JUDGED = "Not judged. Save a file to try again.";

    /** @param news what {@code lab start} has printed, if it wrote these sources */
    public record Save(int number, List<Terminal.Said> news) {}

    public enum Stage {
        /** The key n is bringing the next step's code. */
        MOVING,
        /** The quick tests are running. */
        TESTING,
        /** The checks wait for those of another command. */
        WAITING,
        CHECKING,
        /** The files don't fit the project's record, so nothing was tested. */
        BLOCKED,
        /** The quick tests have left work to do, so no check follows. */
        TESTED,
        CHECKED,
        /** There is no verdict, for a reason that isn't in the learner's code. */
        NOT_JUDGED
    }

    public static Findings of(Save save, Assignment assignment) {
        return new Findings(save, Stage.TESTING, LocalDateTime.now(), assignment, QuickResult.NONE, Outlook.NONE,
            Optional.empty(), List.of());
    }

    /** Returns the empty findings with which the next save begins. */
    public Findings ofNextSave(List<Terminal.Said> news) {
        return of(new Save(save.number() + 1, news),
            assignment == null ? null : assignment.focusedOn(new TaskStatus(this).shown().map(Assignment.Item::piece)));
    }

    public Findings at(Stage next) {
        return new Findings(save, next, next == stage ? since : LocalDateTime.now(), assignment, quick, outlook, checks, remarks);
    }

    public Findings with(QuickResult quick) {
        return new Findings(save, stage, since, assignment, quick, outlook, checks, remarks);
    }

    public Findings with(Outlook outlook) {
        return new Findings(save, stage, since, assignment, quick, outlook, checks, remarks);
    }

    public Findings with(Checks checks) {
        return new Findings(save, stage, since, assignment, quick, outlook, Optional.of(checks), remarks);
    }

    public Findings withRemarks(List<String> remarks) {
        return new Findings(save, stage, since, assignment, quick, outlook, checks, remarks);
    }

    public boolean isRunning() {
        return switch (stage) {
            case MOVING, TESTING, WAITING, CHECKING -> true;
            case BLOCKED, TESTED, CHECKED, NOT_JUDGED -> false;
        };
    }

    public Checks.Part part() {
        return checks.map(Checks::part).orElse(Checks.Part.STEPS);
    }

    /** Returns the checks once they have ended. */
    public Optional<Checks> checked() {
        return checks.filter(any -> stage == Stage.CHECKED);
    }

    /** Returns the time of day at which this stage began. */
    public String time() {
        return since.format(TIME);
    }
}
