package brokerfromscratch.lab.tasks;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.Backup;
import brokerfromscratch.lab.course.CarriedProgress;
import brokerfromscratch.lab.course.LabStart;
import brokerfromscratch.lab.course.LearnerContext;
import brokerfromscratch.lab.course.OwnBrokerLab;
import brokerfromscratch.lab.course.OwnBrokerProject;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Analysis;
import brokerfromscratch.lab.project.Earned;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Move;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;

/**
 * Takes the learner's project to the end of a step. {@link StartPlan} decides what happens to each task, and a {@link Move} works
 * that out in memory. This class then either refuses, or writes the files and the record. Each instance runs once.
 */
public final class TaskStart {
    /** Begins the printed line that says what to read. */
    public static final String READING = "  read    ";

    private final LearnerContext context;
    private final OwnBrokerLab lab;
    private final StartRequest request;
    private final Stop target;
    private final Passed passed;
    private final ReaderProject project;                            // as it was before
    private final StartPlan plan;
    private final List<Piece> elsewhere;                            // the answers that were set aside on another computer
    private final List<Piece> solved = new ArrayList<>();           // the answers that this command has tested with success
    private final List<Piece> returned = new ArrayList<>();         // those that it has brought back from a saved copy

    public TaskStart(LearnerContext context, StartRequest request) {
        this.context = context;
        this.request = request;
        target = request.target();
        lab = context.course().ownBrokerLab(target.lab());
        passed = Passed.of(context);
        project = passed.project();
        plan = new StartPlan(request, passed, context.hasPace(Pace.TASKS), new ProjectCheck(context).firstMishap());
        elsewhere = plan.tasks(task -> project.isSetAside(task) && savedIn(task) == null);
    }

    /** @param typed the command, for the advice to repeat it with {@code --ours} */
    public void run(String typed) throws IOException {
        var text = new TaskStartText(context, passed, target, plan::isCurrent);
        plan.obstacle().ifPresent(Mishap::refuse);
        requireReadable(typed);
        var displaced = elsewhere.stream().filter(task -> plan.fateOf(task) == StartPlan.Fate.GETS_OURS).toList();
        if (!displaced.isEmpty() && !request.withOurs()) {
            throw new LabException(text.refusalToDisplace(displaced, typed));
        }
        Move move;
        try (var analysis = new Analysis(Analysis.jarsOf(Errors.class, Logger.class))) {
            move = new Move(project, plan.forMove(), analysis);
            if (!plan.allows(move)) {
                throw new LabException(text.refusal(move, plan.forcing(typed)));
            }
            replaceFailing(move, analysis);
            bringBackSavedAnswers(move);
            if (plan.mustCompile() && move.error().isPresent()) {
                throw new LabException(text.refusalToLeaveError(move.error().get(), request.withOurs() ? null : typed));
            }
        }
        var after = project.with(move.files(), passed.asRecord().at(target, project.record().release()));
        var copy = lab.shared().write(project, move.files(), lab, saved -> saveRecord(after, move, saved));
        new Backup(copy, lab.sourceRoot()).guard(() -> {
            new CarriedProgress(context).save();
            new LabStart(lab, context).begin();
        });
        text.sayWhatHappened(move, returned, copy, plan.restores());
        text.sayWhatIsElsewhere(elsewhere.stream().filter(target::includes).toList());
        text.sayWhatToWrite();
    }

    private void requireReadable(String typed) {
        var excess = OwnBrokerProject.excessIn(lab.sourceRoot());
        if (excess.isPresent() && !request.withOurs()) {
            throw new LabException("%s.%nNothing has changed. To go on without that file: %s --ours"
                .formatted(excess.get(), typed));
        }
        excess.ifPresent(reason -> context.terminal().say("Nothing is kept of %s.", reason));
    }

    /** An answer that fails gets a second try beside the restored given code, because an edit there can fail a right answer. */
    private void replaceFailing(Move move, Analysis analysis) throws IOException {
        var moved = project.with(move.files(), project.record().at(target, project.record().release()));
        var answers = plan.tasks(task -> target.includes(task) && move.keeps(task) && moved.state(task) == TaskState.READERS);
        var doubtful = answers.stream().filter(task -> plan.ofTheirAnswer(task) == StartPlan.Fate.MUST_PASS).toList();
        if (doubtful.isEmpty()) {
            return;
        }
        // The current answers are tested, too, so that the judge doesn't blame their faults on an earlier one.
        var judge = judgeOf(moved);
        solved.addAll(judge.solvedOf(answers.stream().filter(task -> doubtful.contains(task) || plan.isCurrent(task)).toList()));
        if (!solved.containsAll(doubtful)) {
            var restored = new Move(moved, Move.Plan.restoring(target), analysis).files();
            if (!restored.equals(moved.files())) {
                solved.addAll(judgeOf(moved.with(restored, moved.record())).solvedOf(unsolvedOf(doubtful)));
            }
        }
        // Only --ours also replaces an answer that couldn't be tested.
        move.replace(unsolvedOf(doubtful).stream().filter(task -> request.withOurs() || judge.hasFailed(task)).toList());
    }

    private TaskJudge judgeOf(ReaderProject candidate) {
        return new TaskJudge(lab, candidate, lab.home().resolve("target/lab/start"));
    }

    private List<Piece> unsolvedOf(List<Piece> tasks) {
        return tasks.stream().filter(task -> !solved.contains(task)).toList();
    }

    /** Adds the answers that left the project when it went back, unless the learner has written new ones. */
    private void bringBackSavedAnswers(Move move) throws IOException {
        var byCopy = plan.tasks(task -> target.includes(task) && !project.hasWorkIn(task) && savedIn(task) != null).stream()
            .collect(Collectors.groupingBy(this::savedIn, TreeMap::new, Collectors.toList()));
        for (var copy : byCopy.entrySet()) {
            var given = copy.getValue().stream().collect(Collectors.toMap(Piece::id, any -> Given.STUB));
            returned.addAll(move.addAnswers(lab.shared().read(lab.aside().resolve(copy.getKey()), given), copy.getValue()));
        }
    }

    /** Returns the name of the copy on this computer that has an answer which was set aside, or null. */
    private String savedIn(Piece task) {
        var name = context.progress().task(task).savedIn();
        return name != null && Files.isDirectory(lab.aside().resolve(name)) ? name : null;
    }

    // ---- the record ----

    private void saveRecord(ReaderProject after, Move move, Optional<Path> copy) throws IOException {
        var record = after.record();
        var copies = new HashMap<Piece, String>();
        for (var task : project.tasks()) {
            copyWithAnswer(task, move, copy).ifPresent(name -> copies.put(task, name));
            record = move.keeps(task) ? withKept(record, task, after)
                : withReplaced(record, task, after, copies.containsKey(task) || elsewhere.contains(task));
        }
        if (plan.restores() || after.outdated().isEmpty()) {
            record = record.at(target, lab.shared().ours().changes().latest());
        }
        lab.shared().save(record.withPace(context.pace().orElse(null)));
        context.progress().changeTasks(plan.tasks(task -> target.includes(task) || copies.containsKey(task)),
            (task, old) -> old.afterStart(copies.get(task)));
    }

    /** Returns the name of the saved copy from which the learner's answer is still to come back. */
    private Optional<String> copyWithAnswer(Piece task, Move move, Optional<Path> newCopy) {
        var isKept = project.hasWorkIn(task) && move.keeps(task);
        if (isKept || returned.contains(task)) {
            return Optional.empty();                // it's in the project
        }
        if (project.hasWorkIn(task) && !target.includes(task)) {
            return newCopy.map(folder -> folder.getFileName().toString());      // it has just left
        }
        return Optional.ofNullable(savedIn(task));
    }

    /** A verdict follows the answer, whose checksum changes if one of its helpers had to be renamed. */
    private ProjectRecord withKept(ProjectRecord record, Piece task, ReaderProject after) {
        if (solved.contains(task)) {
            return record.with(record.earned().with(task, Earned.Kind.PASSED, after.checksum(task)));
        }
        return record.with(passed.withVerdict(record.earned(), task, after.checksum(task)));
    }

    private ProjectRecord withReplaced(ProjectRecord record, Piece task, ReaderProject after, boolean isSetAside) {
        if (returned.contains(task)) {
            return after.given(task) == null ? record.withGiven(task, Given.STUB) : record;     // with its old verdict
        }
        return switch (after.state(task)) {
            case OPEN -> record.withGiven(task, Given.STUB);
            case OURS, READERS -> record.withGiven(task, Given.ANSWER);
            case ABSENT -> target.includes(task) || isSetAside ? record : record.withGiven(task, null);
        };
    }
}
