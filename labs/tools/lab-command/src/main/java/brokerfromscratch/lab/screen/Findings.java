package brokerfromscratch.lab.screen;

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
    /** @param news what {@code lab start} has printed, if it wrote these sources */
    public record Save(int number, List<String> news) {}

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

    /** Returns the checks once they have ended. */
    public Optional<Checks> checked() {
        return checks.filter(any -> stage == Stage.CHECKED);
    }

    /** Returns the time of day at which this stage began. */
    public String time() {
        return since.format(DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT));
    }
}
