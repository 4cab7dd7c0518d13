package brokerfromscratch.lab.answers;

import brokerfromscratch.lab.answers.Analysis.CompileError;
import brokerfromscratch.lab.pieces.Piece;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Carries a reader's answers into another version of our program, and compiles the result. */
public final class AnswerTransfer {
    /**
     * @param kept     the tasks that have the reader's answer
     * @param replaced the other places of the reader's project that the files lack
     * @param error    empty if the files compile
     */
    public record Result(Map<String, String> files, List<Piece> kept, List<Place> replaced, List<Renaming> renamed,
                         Optional<CompileError> error) {
        /** Returns the result of a second transfer, which has added answers from a saved copy to these files. */
        public Result followedBy(Result next) {
            return new Result(next.files, Stream.concat(kept.stream(), next.kept.stream()).toList(), replaced,
                Stream.concat(renamed.stream(), next.renamed.stream()).toList(), next.error);
        }
    }

    private final Analysis analysis;
    private final List<Piece> tasks;
    private final List<Renaming> renamings;
    private final List<Place> unreadable;
    private final Changes changes;

    /**
     * @param tasks   those whose answers to carry. The project has work in each
     * @param ours    our program of the new step
     * @param program gets the answers. It is ours, but may already have stubs and other answers
     */
    public AnswerTransfer(ReaderProject project, List<Piece> tasks, Map<String, String> ours, Map<String, String> program,
            Analysis analysis) {
        this.analysis = analysis;
        unreadable = project.unreadable();
        renamings = Renaming.neededFor(new Changes(project, project.given()).neededBy(tasks, false), project, ours);
        Map<String, String> files = new TreeMap<>();
        for (var file : project.parts().entrySet()) {
            files.put(file.getKey(), file.getValue().source());
        }
        for (var renaming : renamings) {
            files = renaming.applyTo(files, analysis);
        }
        var renamed = renamings.isEmpty() ? project : project.with(files);
        this.tasks = tasks.stream().filter(renamed::hasWorkIn).toList();
        changes = new Changes(renamed, program);
    }

    /** Keeps all answers. The reader's other members and classes stay too, unless the program only compiles without them. */
    public Result keepingAll() {
        var all = attempt(tasks, true);
        if (all.error().isEmpty()) {
            return all;
        }
        var needed = attempt(tasks, false);
        return needed.error().isEmpty() ? needed : all;
    }

    /** Keeps as many answers as compile, and only what they need. */
    public Result compiling() {
        var all = attempt(tasks, false);
        if (all.error().isEmpty()) {
            return all;
        }
        var best = attempt(List.of(), false);
        for (var task : tasks) {
            var more = new ArrayList<>(best.kept());
            more.add(task);
            var result = attempt(more, false);
            best = result.error().isEmpty() ? result : best;
        }
        return best;
    }

    private Result attempt(List<Piece> kept, boolean withUnused) {
        var merged = changes.merge(kept, withUnused);
        var replaced = Stream.concat(unreadable.stream(), merged.replaced().stream()).distinct()
            .sorted(Comparator.comparing(Place::path).thenComparing(Place::line)).toList();
        return new Result(merged.files(), kept, replaced, renamings, analysis.firstError(merged.files()));
    }
}
