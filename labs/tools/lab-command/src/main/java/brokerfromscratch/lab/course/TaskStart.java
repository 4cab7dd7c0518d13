package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.answers.Analysis;
import brokerfromscratch.lab.answers.AnswerTransfer;
import brokerfromscratch.lab.answers.AnswerTransfer.Result;
import brokerfromscratch.lab.answers.Given;
import brokerfromscratch.lab.answers.ReaderProject;
import brokerfromscratch.lab.answers.TaskState;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.marks.SourceLimits;
import brokerfromscratch.lab.pieces.Piece;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;

/**
 * Performs {@code lab start --tasks}: the learner gets our program at the end of a step and writes only its tasks.
 *
 * @param isAfterStep true to treat the step's own tasks like earlier ones, so that they get no stubs
 */
public record TaskStart(OwnBrokerLab lab, int step, LearnerContext context, boolean isAfterStep) {
    public TaskStart(OwnBrokerLab lab, int step, LearnerContext context) {
        this(lab, step, context, false);
    }

    /** @param catchesUp true to replace the earlier answers that have never been green, and whatever doesn't compile */
    public void run(boolean catchesUp) throws IOException {
        var project = read(catchesUp);
        Result result;
        try (var analysis = new Analysis(Analysis.jarsOf(Errors.class, Logger.class))) {
            result = withSavedAnswers(transfer(project, catchesUp, analysis), project, catchesUp, analysis);
        }
        var files = new StarterFiles(lab, result.files());
        var copy = new OwnBrokerStep(lab, step, context)
            .write(files, files.changed().stream().filter(name -> name.endsWith(".java")).toList());
        var text = new TaskStartText(this, project, result);
        new LabStart(lab, context).begin();
        text.sayWhatHappened();
        lab.noteLatestPieces(context.progress());
        record(project, result.kept(), copy);
        context.progress().codeGiven(new Stop(Integer.parseInt(lab.lab()), step));
        text.sayWhatToWrite();
    }

    private ReaderProject read(boolean catchesUp) throws IOException {
        if (ToolProvider.getSystemJavaCompiler() == null) {
            throw new LabException("this Java installation has no compiler, so lab can't find your answers. Use a JDK");
        }
        ReaderProject project;
        try {
            project = lab.readProject(lab.sourceRoot(), context.progress().tasksGiven());
        } catch (LabException beyondLimits) {
            if (!catchesUp) {
                throw beyondLimits;
            }
            project = new ReaderProject(lab.pieces(), filesWithinLimits(), context.progress().tasksGiven());
        }
        project.syntaxErrors().forEach((path, line) -> {
            if (!catchesUp && lab.pieces().tasks().stream().anyMatch(task -> task.path().equals(path))) {
                throw new LabException(("%s:%d has a syntax error, so your answers there can't be kept. Nothing has changed. "
                    + "Fix it, or add --ours to use our answers where needed").formatted(StarterFiles.simple(path), line));
            }
        });
        return project;
    }

    private Map<String, String> filesWithinLimits() throws IOException {
        var files = new TreeMap<>(OwnBrokerSource.read(lab.sourceRoot()).files());
        for (var path : List.copyOf(files.keySet())) {
            try {
                SourceLimits.require(lab.sourceRoot().resolve(path));
            } catch (LabException e) {
                context.terminal().say("Nothing is kept of %s.", e.getMessage());
                files.remove(path);
            }
        }
        return files;
    }

    private Result transfer(ReaderProject project, boolean catchesUp, Analysis analysis) {
        var ours = lab.oursAfter(step).files();
        var program = new TreeMap<>(ours);
        tasks().filter(this::isCurrent)
            .forEach(task -> program.compute(task.path(), (path, text) -> task.task().withStubIn(text)));
        var transfer = new AnswerTransfer(project, toKeep(tasks(), project, catchesUp), ours, program, analysis);
        var result = catchesUp ? transfer.compiling() : transfer.keepingAll();
        if (result.error().isPresent() && analysis.firstError(project.files()).isEmpty()) {
            throw new LabException(new TaskStartText(this, project, result).refusal());
        }
        return result;
    }

    /** Brings back the answers that had to leave the project when the learner went back to an earlier step. */
    private Result withSavedAnswers(Result first, ReaderProject project, boolean catchesUp, Analysis analysis)
            throws IOException {
        var result = first;
        var byCopy = tasks().filter(task -> savedCopy(task).isPresent() && !project.hasWorkIn(task))
            .collect(Collectors.groupingBy(task -> savedCopy(task).orElseThrow(), TreeMap::new, Collectors.toList()));
        for (var copy : byCopy.entrySet()) {
            var saved = lab.readProject(copy.getKey(),
                copy.getValue().stream().collect(Collectors.toMap(Piece::id, any -> Given.STUB)));
            var more = new AnswerTransfer(saved, toKeep(copy.getValue().stream(), saved, catchesUp), lab.oursAfter(step).files(),
                result.files(), analysis).compiling();
            result = more.kept().isEmpty() ? result : result.followedBy(more);
        }
        return result;
    }

    private List<Piece> toKeep(Stream<Piece> tasks, ReaderProject project, boolean catchesUp) {
        return tasks.filter(project::hasWorkIn)
            .filter(task -> !catchesUp || isCurrent(task) || project.state(task) == TaskState.READERS
                && context.progress().isProven(task)).toList();
    }

    private void record(ReaderProject before, List<Piece> kept, Optional<Path> copy) {
        context.progress().changeTasks(lab.pieces().tasks(), (task, old) -> {
            if (kept.contains(task)) {
                return before.state(task) == TaskState.OPEN ? TaskRecord.of(Given.STUB, task.step())
                    : old.withSavedIn(null);
            } else if (order(task) <= 0) {
                return TaskRecord.of(isCurrent(task) ? Given.STUB : Given.ANSWER, task.step());
            } else if (before.hasWorkIn(task) && copy.isPresent()) {
                return old.withSavedIn(copy.get().getFileName().toString());
            }
            return old.savedIn() == null ? TaskRecord.NONE : old;
        });
    }

    /** Returns the tasks up to the end of this step. */
    Stream<Piece> tasks() {
        return lab.pieces().tasks().stream().filter(task -> order(task) <= 0);
    }

    Optional<Path> savedCopy(Piece task) {
        return Optional.ofNullable(context.progress().task(task).savedIn()).map(lab.aside()::resolve);
    }

    boolean isCurrent(Piece piece) {
        return order(piece) == 0 && !isAfterStep;
    }

    int order(Piece piece) {
        return piece.compareToStep(Integer.parseInt(lab.lab()), step);
    }
}
