package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.pieces.ChangedPieces;
import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Earned;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.Pace;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import brokerfromscratch.lab.project.TaskState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Converts what earlier releases have saved about the small broker, once, when its project is opened. No other class knows those
 * formats.
 *
 * <ul>
 *   <li>Release 9 saved only which steps were green.
 *   <li>Release 10 kept the project's record in the progress file, with a hash of the whole file for each task that had passed.
 *   <li>Up to release 26, an answer's checksum covered every helper whose name was among its words.
 * </ul>
 */
public record EarlierProgress(LearnerContext context) {
    private static final int RELEASE = 27;
    private static final int FIRST_WITH_RECORD = 11;

    /** Returns the record that release 10 kept in this progress. It's empty, apart from the pace, for any other release. */
    public static ProjectRecord recordIn(Progress progress) {
        var saved = progress.read();
        var given = new TreeMap<String, Given>();
        saved.tasks.forEach((id, task) -> Stream.of(Given.values())
            .filter(what -> task.savedIn() == null && what.name().equals(task.unknown().get("given")))
            .forEach(what -> given.put(id, what)));
        var release = saved.unknown.get("piecesRelease") instanceof Integer number ? number : ChangedPieces.UNKNOWN_RELEASE;
        return new ProjectRecord(release, Pace.of(saved.pace).orElse(null), stopIn(saved.unknown.get("givenUpTo")), given,
            Earned.NOTHING);
    }

    private static Stop stopIn(Object field) {
        return field instanceof Map<?, ?> stop && stop.get("lab") instanceof Integer lab && String.valueOf(lab).matches("3[1-8]")
            && stop.get("step") instanceof Integer step ? new Stop(lab, step) : null;
    }

    /** Call this before anything else reads the project or its verdicts. It changes no source. */
    public void convert() {
        if (context.progress().read().convertedFor >= RELEASE || shared().isEmpty()) {
            return;
        }
        try {
            var project = ProjectRecord.in(shared().sources()).isPresent() ? shared().read() : withoutRecord();
            var settled = project.tasks().stream().filter(task -> wasSettled(task, project)).toList();
            saveRecord(project, !settled.isEmpty());
            context.progress().changeTasks(settled, (task, old) -> old.withGreen(project.checksum(task)));
            project.tasks().forEach(task -> renewChecksums(task, project));
            context.progress().change(saved -> {
                saved.unknown.clear();
                saved.tasks.replaceAll((_, task) -> new TaskRecord(task.quick(), task.green(), task.savedIn(), Map.of()));
                saved.convertedFor = RELEASE;
            });
        } catch (LabException | IOException _) {
            // This command may not need the project. One that does reports the same problem, and the next one converts it.
        }
    }

    /** The step that release 10 saved is only a hint, so the code decides. */
    private ReaderProject withoutRecord() {
        return new ReaderProject(shared().ours(), shared().read().files(), recordIn(context.progress()));
    }

    private void saveRecord(ReaderProject project, boolean hasOldVerdicts) throws IOException {
        var record = project.record();
        if (ProjectRecord.in(shared().sources()).isPresent()) {
            if (record.release() > ChangedPieces.UNKNOWN_RELEASE && record.release() < FIRST_WITH_RECORD) {
                shared().save(record.at(record.step(), ChangedPieces.UNKNOWN_RELEASE));
            }
            return;
        }
        var isFromBeforeRecords = hasOldVerdicts || !record.withPace(null).equals(ProjectRecord.NONE);
        if (isFromBeforeRecords && !context.progress().hasSeenRecord()) {
            shared().save(record.at(record.step() == null ? null : project.position().step(), ChangedPieces.UNKNOWN_RELEASE));
        }
    }

    /**
     * Returns true if release 9 or 10 let the learner go on with their answer. Their tests were weaker, so it doesn't count as
     * passed until {@code lab start} has run today's.
     */
    private boolean wasSettled(Piece task, ReaderProject project) {
        var wasRenamed = project.state(task) == TaskState.ABSENT && project.given(task) == Given.STUB;
        if (project.state(task) != TaskState.READERS && !wasRenamed) {
            return false;
        }
        var saved = context.progress().task(task);
        var passedFile = saved.unknown().get("passed");
        if (passedFile != null && passedFile.equals(hashOfFile(task))) {
            return true;
        }
        if (saved.green() != null || project.record().earned().hasAny(task)) {
            return false;                           // a later verdict says which code it was about
        }
        if (passedFile != null && Stop.of(task).comesBefore(project.position().step())) {
            return true;
        }
        return !saved.unknown().containsKey("untestedStep")
            && context.progress().lab(String.valueOf(task.lab())).wasEverGreen(task.step());
    }

    private String hashOfFile(Piece task) {
        try {
            return Integer.toHexString(Arrays.hashCode(Files.readAllBytes(shared().sources().resolve(task.path()))));
        } catch (IOException _) {
            return "";                              // the file is gone, and the answer with it
        }
    }

    private void renewChecksums(Piece task, ReaderProject project) {
        var before = project.checksumByWords(task);
        var now = project.checksum(task);
        if (before.equals(now)) {
            return;
        }
        context.progress().change(saved -> saved.tasks.computeIfPresent(task.id(), (_, old) -> old
            .withQuick(before.equals(old.quick()) ? now : old.quick())
            .withGreen(before.equals(old.green()) ? now : old.green())));
        for (var kind : Earned.Kind.values()) {
            shared().changeEarned(earned -> earned.has(task, kind, before) ? earned.with(task, kind, now) : earned);
        }
    }

    private OwnBrokerProject shared() {
        return context.course().ownBroker();
    }
}
