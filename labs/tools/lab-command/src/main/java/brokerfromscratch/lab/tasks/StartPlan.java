package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Move;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides what {@code lab start} does with the given code, and with the method of each task. It changes nothing itself.
 *
 * <p>A task is <i>current</i> if this command hands it to the learner, <i>later</i> if the target step doesn't have it yet, and
 * otherwise <i>earlier</i>.
 */
record StartPlan(StartRequest request, Passed passed, boolean isAtTaskPace, Optional<Mishap> mishap) {
    /** What happens to the method of a task. */
    enum Fate {
        STAYS,
        /** It stays if it passes its quick tests now. Otherwise it gets our answer. */
        MUST_PASS,
        GETS_STUB,
        GETS_OURS,
        /** It leaves the project. An answer is set aside, and returns with its step in place of the stub or ours. */
        LEAVES
    }

    /** Returns what the learner has to sort out first. {@code --ours} makes no difference here. */
    Optional<Mishap> obstacle() {
        return request.namesStep() ? mishap.filter(found -> !found.yieldsToNamedStep()) : mishap;
    }

    /** Returns true if the learner's edits of the given code are undone. Otherwise only the new steps' changes are applied. */
    boolean restores() {
        if (request.namesStep() && !isForward()) {
            return true;                            // that is how the learner asks for it
        }
        if (has(Mishap.Kind.OTHER_DESIGN) || has(Mishap.Kind.MISSING_CLASS)) {
            return true;                            // the code that the new steps build on isn't there
        }
        return request.withOurs() && !isAtTaskPace; // at the other paces, --ours means our whole program
    }

    private boolean has(Mishap.Kind kind) {
        return mishap.filter(found -> found.kind() == kind).isPresent();
    }

    /** A repair must leave a project that compiles. A plain move forward may keep an error that was there before. */
    boolean mustCompile() {
        return restores() || request.withOurs();
    }

    Fate fateOf(Piece task) {
        if (!request.target().includes(task)) {
            return restores() ? Fate.LEAVES : Fate.STAYS;
        }
        return switch (project().state(task)) {
            case OPEN -> ofStub(task);
            case READERS -> ofTheirAnswer(task);
            case OURS -> ofOurAnswer(task);
            case ABSENT -> ofAbsentMethod(task);
        };
    }

    private Fate ofStub(Piece task) {
        if (isCurrent(task)) {
            return Fate.STAYS;
        }
        if (request.wantsOurAnswers()) {
            return Fate.GETS_OURS;
        }
        if (project().hasWorkIn(task)) {
            return Fate.STAYS;                      // they have begun it, so a jump leaves it to them
        }
        return isForward() ? Fate.GETS_OURS : Fate.STAYS;
    }

    /** Also decides about an answer that turns up when a renamed method gets its name back. */
    Fate ofTheirAnswer(Piece task) {
        if (restores() && isAtTaskPace && !passed.isTheirs(task)) {
            return Fate.MUST_PASS;                  // they have edited it as given code, and may have broken it
        }
        if (isCurrent(task) || !request.wantsOurAnswers()) {
            return Fate.STAYS;
        }
        if (isAtTaskPace) {
            return passed.isSettled(task) ? Fate.STAYS : Fate.MUST_PASS;
        }
        return passed.wasEverSettled(task) ? Fate.STAYS : Fate.GETS_OURS;       // at the other paces, start runs no tests
    }

    private Fate ofOurAnswer(Piece task) {
        if (isCurrent(task) && opensStep()) {
            return Fate.GETS_STUB;                  // they have come to this step to write it
        }
        var isRefreshed = restores() && project().outdated().contains(task.path());
        return isRefreshed ? Fate.GETS_OURS : Fate.STAYS;
    }

    private Fate ofAbsentMethod(Piece task) {
        var supplied = prefersStub(task) ? Fate.GETS_STUB : Fate.GETS_OURS;
        var isNew = !project().position().has(task) || project().given(task) == null;
        if (isNew || restores()) {
            return supplied;
        }
        if (request.wantsOurAnswers() && !isCurrent(task) && !passed.isSettled(task)) {
            return supplied;
        }
        return Fate.STAYS;                          // they have renamed or inlined it, which is their right
    }

    /** Chooses between a stub and our answer for a method that has to be supplied, because it's absent or doesn't compile. */
    private boolean prefersStub(Piece task) {
        if (isCurrent(task)) {
            return true;
        }
        if (request.wantsOurAnswers()) {
            return false;
        }
        var isLost = project().state(task) == TaskState.ABSENT && project().position().step().includes(task);
        if (!isLost) {
            return false;                           // they jump over it
        }
        if (project().given(task) == null) {
            return Stop.of(task).equals(request.target());                      // they have typed the book's code up to it
        }
        return project().given(task) == Given.STUB; // it comes back as it was given
    }

    boolean isCurrent(Piece task) {
        if (!Stop.of(task).equals(request.target())) {
            return false;
        }
        if (request.namedTask().isPresent()) {
            return task.number() >= request.namedTask().get().number();         // that task and the rest of its step
        }
        return opensStep();
    }

    /** Returns false if the project stays at its step, as with {@code --ours} after a lab's last task. */
    private boolean opensStep() {
        return isForward() || request.namesStep();
    }

    private boolean isForward() {
        return project().position().step().comesBefore(request.target());
    }

    /** Returns false if a move costs the learner more than they have asked for, so that nothing may be written. */
    boolean allows(Move move) {
        if (request.withOurs()) {
            return true;
        }
        if (move.breaksProject()) {
            return false;
        }
        if (!failingBySyntax().containsAll(tasks(project()::mayBeHiddenBySyntaxError))) {
            return false;                           // one missing brace must not cost an answer
        }
        if (restores()) {
            return true;                            // they have asked for our code
        }
        return mergesCleanly(move) || replacesOnlyOurOldCode(move);
    }

    private boolean mergesCleanly(Move move) {
        var expected = failingBySyntax().stream().map(task -> project().syntaxErrors().get(task.path())).toList();
        return expected.containsAll(move.overlaps()) && move.causedError().isEmpty();
    }

    /** Returns the earlier answers that have a syntax error, if failing answers are to be replaced anyway. */
    private List<Piece> failingBySyntax() {
        return tasks(task -> request.wantsOurAnswers() && !isCurrent(task) && project().hasSyntaxErrorIn(task));
    }

    /** If we don't know which release gave the code, a merge takes our old code for the learner's edits. */
    private boolean replacesOnlyOurOldCode(Move move) {
        return project().isFromUnknownRelease() && !move.undoesRenamings() && move.lost().isEmpty();
    }

    /** Returns the command that does the same as a refused one, whatever it costs. */
    String forcing(String typed) {
        var wouldGoFurther = !opensStep() && request.namedTask().isEmpty();
        return wouldGoFurther ? OwnBrokerProject.restoring(request.target(), true) : typed + " --ours";
    }

    Move.Plan forMove() {
        var written = tasks(task -> Set.of(Fate.GETS_STUB, Fate.GETS_OURS, Fate.LEAVES).contains(fateOf(task)));
        return new Move.Plan(request.target(), tasks(this::prefersStub), written, restores(), request.withOurs(),
            tasks(task -> !passed.isSettled(task)));
    }

    List<Piece> tasks(Predicate<Piece> which) {
        return project().tasks().stream().filter(which).toList();
    }

    private ReaderProject project() {
        return passed.project();
    }
}
