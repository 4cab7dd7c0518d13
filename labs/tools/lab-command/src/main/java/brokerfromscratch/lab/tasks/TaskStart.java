package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.LabStart;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Analysis;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Move;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;

/**
 * Takes the learner's project to the end of a step, with a stub for each of that step's tasks. Going forward adds only what the
 * steps in between change. Naming the current step or an earlier one also restores the given code.
 */
public final class TaskStart {
    private final LearnerContext context;
    private final OwnBrokerLab lab;
    private final Stop target;
    private final boolean withOurs;
    private final Passed passed;
    private final ReaderProject project;
    private final boolean isForward;
    private final boolean opensStep;                // otherwise the project stays at its step, whose tasks are like earlier ones
    private final boolean restores;

    /**
     * @param isNamed  true if the learner has typed the step's number
     * @param withOurs true to replace the answers that don't pass, and whatever else is in the way
     */
    public TaskStart(LearnerContext context, Stop target, boolean isNamed, boolean withOurs) {
        this.context = context;
        this.target = target;
        this.withOurs = withOurs;
        lab = context.course().ownBrokerLab(target.lab());
        passed = Passed.of(context);
        project = passed.project();
        isForward = project.position().step().comesBefore(target);
        opensStep = isForward || isNamed;
        restores = isNamed && !isForward || project.hasOtherDesign() || withOurs && !context.hasPace(Pace.TASKS);
    }

    /** @param typed the command, for the advice to repeat it with {@code --ours} */
    public void run(String typed) throws IOException {
        var text = new TaskStartText(context, passed, target, this::isCurrent);
        requireReadable(typed);
        Move move;
        var returned = new ArrayList<Piece>();
        var solved = new ArrayList<Piece>();
        try (var analysis = new Analysis(Analysis.jarsOf(Errors.class, Logger.class))) {
            move = new Move(project, new Move.Plan(target, tasks(this::getsStub), tasks(this::isWritten), restores, withOurs,
                tasks(task -> !passed.has(task))), analysis);
            if (!withOurs && !isHarmless(move)) {
                var remedy = opensStep ? typed + " --ours" : OwnBrokerProject.restoring(target, true);
                throw new LabException(text.refusal(move, remedy));
            } else if (withOurs && context.hasPace(Pace.TASKS)) {
                solved.addAll(replaceFailing(move, analysis));
            }
            for (var copy : savedAnswers().entrySet()) {
                returned.addAll(move.addAnswers(lab.shared().read(lab.aside().resolve(copy.getKey()),
                    copy.getValue().stream().collect(Collectors.toMap(Piece::id, any -> Given.STUB))), copy.getValue()));
            }
        }
        var record = passed.asRecord();
        var copy = lab.shared().write(project, move.files(), lab);
        save(record, move, returned, solved, copy);
        new LabStart(lab, context).begin();
        text.sayWhatHappened(move, returned, copy, restores);
        text.sayWhatToWrite();
    }

    private void requireReadable(String typed) {
        var excess = OwnBrokerProject.excessIn(lab.sourceRoot());
        if (excess.isPresent() && !withOurs) {
            throw new LabException("%s.%nNothing has changed. To go on without that file: %s --ours"
                .formatted(excess.get(), typed));
        }
        excess.ifPresent(reason -> context.terminal().say("Nothing is kept of %s.", reason));
    }

    /** Code from an earlier release is no reason to refuse, as long as none of the learner's own is lost with it. */
    private boolean isHarmless(Move move) {
        var isBroken = move.causedError().isPresent() && move.error().isPresent();
        var mayHideAnswer = project.tasks().stream().anyMatch(task -> project.syntaxErrors().containsKey(task.path())
            && project.position().has(task) && project.state(task) == TaskState.ABSENT);
        if (isBroken || mayHideAnswer) {
            return false;
        }
        return restores || move.overlaps().isEmpty() && move.causedError().isEmpty()
            || project.isFromEarlierRelease() && !move.undoesRenamings() && move.lost().isEmpty();
    }

    private boolean isCurrent(Piece task) {
        return opensStep && Stop.of(task).equals(target);
    }

    /** A task that the learner was once given as a stub never gets our answer unless they ask for it or jump over it. */
    private boolean getsStub(Piece task) {
        var isLost = project.state(task) == TaskState.ABSENT && project.position().step().includes(task);
        return isCurrent(task) || !withOurs && isLost
            && (project.given(task) == Given.STUB || project.given(task) == null && Stop.of(task).equals(target));
    }

    private boolean isWritten(Piece task) {
        if (!target.includes(task)) {
            return restores;
        }
        return switch (project.state(task)) {
            case ABSENT -> project.position().has(task)
                && (restores || project.given(task) == null || withOurs && !passed.has(task));
            case OURS -> isCurrent(task) || restores && project.outdated().contains(task.path());
            case OPEN -> !isCurrent(task) && (withOurs || isForward && !project.hasWorkIn(task));
            case READERS -> !isCurrent(task) && withOurs && !context.hasPace(Pace.TASKS) && !passed.hadOnce(task);
        };
    }

    /**
     * Tests each answer that is new or was edited since it passed, and returns those that pass. One that fails gets a second try
     * beside the restored given code, because an edit there can fail a right answer.
     */
    private List<Piece> replaceFailing(Move move, Analysis analysis) throws IOException {
        var moved = project.with(move.files(), project.record().at(target, project.record().release()));
        var failing = new ArrayList<>(tasks(task -> target.includes(task) && !isCurrent(task) && move.keeps(task)
            && moved.state(task) == TaskState.READERS && !passed.has(task)));
        var tested = List.copyOf(failing);
        var work = lab.home().resolve("target/lab/start");
        failing.removeAll(new TaskJudge(lab, moved, work).solvedOf(tested));
        if (!failing.isEmpty()) {
            var restored = new Move(moved, new Move.Plan(target, List.of(), List.of(), true, false, List.of()), analysis).files();
            failing.removeAll(new TaskJudge(lab, moved.with(restored, moved.record()), work)
                .solvedOf(restored.equals(moved.files()) ? List.of() : List.copyOf(failing)));
        }
        move.replace(failing);
        return tested.stream().filter(task -> !failing.contains(task)).toList();
    }

    /** Returns the tasks whose answers left the project when it went back, by the copy that has them. */
    private Map<String, List<Piece>> savedAnswers() {
        return tasks(task -> target.includes(task) && !project.hasWorkIn(task) && context.progress().task(task).savedIn() != null)
            .stream().collect(Collectors.groupingBy(task -> context.progress().task(task).savedIn(), TreeMap::new,
                Collectors.toList()));
    }

    private void save(ProjectRecord before, Move move, List<Piece> returned, List<Piece> solved, Optional<Path> copy)
            throws IOException {
        var after = project.with(move.files(), before.at(target, before.release()));
        var record = after.record();
        var savedIn = new HashMap<Piece, String>();
        for (var task : project.tasks()) {
            var earlierCopy = returned.contains(task) || move.keeps(task) && project.hasWorkIn(task) ? null
                : context.progress().task(task).savedIn();
            var leaves = !target.includes(task) && project.hasWorkIn(task) && !move.keeps(task);
            savedIn.put(task, leaves ? copy.map(folder -> folder.getFileName().toString()).orElse(null) : earlierCopy);
            if (move.keeps(task) && (solved.contains(task) || passed.isTheirs(task) && passed.has(task))) {
                record = record.withPassed(task, after.checksum(task));
            } else if (returned.contains(task)) {
                record = after.given(task) == null ? record.withGiven(task, Given.STUB) : record;
            } else if (!move.keeps(task) && after.state(task) != TaskState.ABSENT) {
                record = record.withGiven(task, after.state(task) == TaskState.OPEN ? Given.STUB : Given.ANSWER);
            } else if (!target.includes(task) && savedIn.get(task) == null) {
                record = record.withGiven(task, null);
            }
        }
        var isRefreshed = restores || after.outdated().isEmpty();
        record = record.at(target, isRefreshed ? lab.shared().ours().changes().latest() : record.release());
        lab.shared().save(record.withPace(context.pace().orElse(null)));
        context.progress().changeTasks(project.tasks().stream().filter(task -> target.includes(task) || savedIn.get(task) != null)
            .toList(), (task, old) -> old.afterStart(savedIn.get(task)));
    }

    private List<Piece> tasks(Predicate<Piece> which) {
        return project.tasks().stream().filter(which).toList();
    }
}
