package brokerfromscratch.lab.project;

import brokerfromscratch.lab.pieces.Piece;
import brokerfromscratch.lab.project.Analysis.CompileError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes a project to a step, in memory. If the merged files don't compile, it gives up more and more of the reader's version
 * until they do. So the caller must look at what it took, and decide whether to write the files.
 */
public final class Move {
    /**
     * @param stubs      the tasks that get a stub if their method is added or written. The others get our answer
     * @param written    the tasks whose method is replaced
     * @param restores   true to restore all given code, which going back needs, too
     * @param mayReplace true to give up answers and anything else that doesn't compile
     * @param unproven   the answers to give up first
     */
    public record Plan(Stop target, List<Piece> stubs, List<Piece> written, boolean restores, boolean mayReplace,
            List<Piece> unproven) {
        /** Returns the plan that restores the given code and leaves each task as it is. */
        public static Plan restoring(Stop target) {
            return new Plan(target, List.of(), List.of(), true, false, List.of());
        }
    }

    private final Plan plan;
    private final Analysis analysis;
    private final Map<String, String> program;
    private final Set<Piece> written;
    private final Set<String> restored = new HashSet<>();
    private final List<Renaming> renamings = new ArrayList<>();
    private final List<Place> overlaps = new ArrayList<>();
    private final Optional<CompileError> causedError;
    private final boolean hasCompiled;
    private boolean undoesRenamings;
    private ReaderProject named;                    // the project after the renamings, which keep all line numbers
    private ReaderProject project;                  // the same without what was given up
    private Merge merge;
    private Map<String, String> files;
    private Optional<CompileError> error;

    public Move(ReaderProject original, Plan plan, Analysis analysis) {
        this.plan = plan;
        this.analysis = analysis;
        var target = plan.target();
        program = plan.restores() ? original.ours().pieces().programAfter(target.lab(), target.step())
            : original.position().programFrom(target);
        written = new HashSet<>(plan.written());
        restored.addAll(plan.restores() ? program.keySet() : Set.of());
        named = original;
        rename(Renaming.neededFor(original, program));
        attempt();
        hasCompiled = error.isEmpty() || analysis.firstError(original.files()).isEmpty();
        causedError = error.filter(any -> hasCompiled);
        overlaps.addAll(merge.overlaps());
        if (canUndoRenamings() && needsOurNames()) {
            undoRenamings();
            attempt();
        }
        retreatUntilItCompiles();
    }

    private boolean canUndoRenamings() {
        return !undoesRenamings && !named.renamed().isEmpty();
    }

    /** The reader's names for our members stay as long as they aren't in the way. */
    private boolean needsOurNames() {
        var writesRenamedTask = named.renamed().keySet().stream()
            .anyMatch(renaming -> written.stream().anyMatch(task -> task.task().method().equals(renaming.to())));
        return plan.restores() || error.isPresent() || !overlaps.isEmpty() || writesRenamedTask;
    }

    /** Gives our members their names back. That can also bring back an answer that seemed to be missing. */
    private void undoRenamings() {
        var before = named;
        undoesRenamings = true;
        overlaps.addAll(0, before.renamed().values());
        rename(List.copyOf(before.renamed().keySet()));
        written.removeIf(task -> before.method(task).isEmpty() && named.hasWorkIn(task) && plan.target().includes(task));
    }

    private void rename(List<Renaming> more) {
        for (var renaming : more) {
            named = named.with(renaming.applyTo(named.files(), analysis), named.record());
        }
        renamings.addAll(more);
        project = named;
    }

    private void attempt() {
        merge = new Merge(project, program, plan.stubs(), written, restored);
        files = merge.files();
        error = analysis.firstError(files);
    }

    private void retreatUntilItCompiles() {
        if (!hasCompiled && !plan.mayReplace()) {
            return;                                 // the error is the reader's own, and theirs to fix
        }
        while (error.isPresent()) {
            var retreat = smallestRetreatFrom(ErrorSite.of(error.get().place(), files));
            if (retreat.isEmpty()) {
                return;
            }
            retreat.get().run();
            attempt();
        }
    }

    /** Chooses the least that might remove an error and hasn't been tried yet. The cases are in the order of their cost. */
    private Optional<Runnable> smallestRetreatFrom(ErrorSite site) {
        var answer = site.taskIn(project).filter(task -> plan.mayReplace() && !written.contains(task));
        var ownMember = site.ownMemberIn(project);
        var givenMember = site.member().filter(member -> !restored.contains(member));
        if (canUndoRenamings()) {
            return Optional.of(this::undoRenamings);                            // this loses no code
        }
        if (answer.filter(plan.unproven()::contains).isPresent()) {
            return Optional.of(() -> written.add(answer.get()));                // it hasn't passed, so it's the likely cause
        }
        if (ownMember.isPresent()) {
            return Optional.of(() -> continueWith(without(ownMember.get())));
        }
        if (givenMember.isPresent()) {
            return Optional.of(() -> restored.add(givenMember.get()));
        }
        if (!restored.contains(site.path())) {
            return Optional.of(() -> restored.add(site.path()));                // the cause may be a field or an import
        }
        if (!restored.containsAll(program.keySet())) {
            return Optional.of(() -> restored.addAll(program.keySet()));        // or a declaration in another file
        }
        if (answer.isPresent()) {
            return Optional.of(() -> written.add(answer.get()));                // it has passed, but doesn't fit our code
        }
        if (!plan.mayReplace()) {
            return Optional.empty();
        }
        return Stream.of(Set.of(site.path()), project.files().keySet())
            .filter(paths -> !withOnlyAnswersIn(paths).equals(project.files())).findFirst()
            .map(paths -> () -> beginAfresh(paths));
    }

    private Map<String, String> without(OwnMember member) {
        var texts = new TreeMap<>(project.files());
        var part = member.part();
        texts.put(member.path(), part.source().substring(0, part.start()) + part.source().substring(part.end()));
        if (project.parts().get(member.path()).children().equals(List.of(part))) {
            texts.remove(member.path());
        }
        return texts;
    }

    private void beginAfresh(Set<String> paths) {
        project.tasks().stream().filter(task -> paths.contains(task.path()) && readableAnswer(task).isEmpty())
            .forEach(written::add);
        continueWith(withOnlyAnswersIn(paths));
    }

    /** Returns the project with these files as we gave them, apart from the reader's answers. */
    private Map<String, String> withOnlyAnswersIn(Set<String> paths) {
        var texts = new TreeMap<>(project.files());
        paths.forEach(path -> texts.compute(path, (any, text) -> Optional.ofNullable(project.given().get(path))
            .map(Part::source).orElse(null)));
        for (var task : project.tasks().stream().filter(each -> paths.contains(each.path())).toList()) {
            readableAnswer(task).ifPresent(theirs -> project.ours().methodIn(project.given(), task)
                .ifPresent(ours -> texts.compute(task.path(), (path, text) -> text.replace(ours.text(), theirs))));
        }
        return texts;
    }

    private Optional<String> readableAnswer(Piece task) {
        return project.method(task).map(Part::text).filter(SyntaxRepair::isMembers);
    }

    private void continueWith(Map<String, String> texts) {
        project = project.with(texts, project.record());
    }

    /** Writes the methods of these tasks, too. */
    public void replace(List<Piece> tasks) {
        if (!written.containsAll(tasks)) {
            written.addAll(tasks);
            attempt();
            retreatUntilItCompiles();
        }
    }

    /**
     * Adds the answers that had to leave the project when it went back, with what they need. Call this last.
     *
     * @return the tasks whose answers are back, which are none if they don't compile here
     */
    public List<Piece> addAnswers(ReaderProject saved, List<Piece> tasks) {
        var there = new Move(saved, new Plan(plan.target(), List.of(), List.of(), true, true, tasks), analysis);
        var back = tasks.stream().filter(task -> saved.hasWorkIn(task) && !there.written.contains(task)).toList();
        var here = project.with(files, project.record().at(plan.target(), project.record().release()));
        var withAnswers = new TreeMap<>(there.files);
        withAnswers.keySet().removeIf(path -> !program.containsKey(path) && files.containsKey(path));
        here.given().forEach((path, file) -> withAnswers.putIfAbsent(path, file.source()));
        var merged = new Merge(here, withAnswers, List.of(), back, Set.of()).files();
        if (error.isEmpty() && analysis.firstError(merged).isPresent()) {
            return List.of();
        }
        files = merged;
        return back;
    }

    public Map<String, String> files() {
        return files;
    }

    /** Returns true if the reader's method of this task is in the files, whether it has an answer or not. */
    public boolean keeps(Piece task) {
        var leaves = plan.restores() && !plan.target().includes(task);
        return project.method(task).isPresent() && !written.contains(task) && !leaves;
    }

    /** Returns the reader's edits that a plain merge can't keep. */
    public List<Place> overlaps() {
        return overlaps;
    }

    /** Returns the error of a plain merge, if the project compiled before it. */
    public Optional<CompileError> causedError() {
        return causedError;
    }

    /** Returns true if the project compiled before, and no longer does. */
    public boolean breaksProject() {
        return causedError.isPresent() && error.isPresent();
    }

    /** Returns the error that the files still have. */
    public Optional<CompileError> error() {
        return error;
    }

    /** Returns true if members that the reader had renamed have our names again. */
    public boolean undoesRenamings() {
        return undoesRenamings;
    }

    public List<Renaming> renamings() {
        return renamings;
    }

    /** Returns the reader's lines that the files lack, apart from whole answers and the helpers that return with them. */
    public List<Place> lost() {
        var gone = named.tasks().stream().filter(task -> named.hasWorkIn(task) && !keeps(task)).toList();
        var answers = gone.stream().flatMap(task -> named.method(task).stream());
        var returning = gone.stream().filter(task -> !plan.target().includes(task))
            .flatMap(task -> named.neededBy(task).stream()).map(OwnMember::part);
        return LostLines.in(named, files, Stream.concat(answers, returning).collect(Collectors.toSet()));
    }
}
