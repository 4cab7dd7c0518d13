package brokerfromscratch.lab.author;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Saves a person's answers before {@link Starters#write} replaces or deletes them. An outdated starter needs no copy, so a file
 * is saved only if it differs from the new starter, from the one that was last written, and from the commit HEAD.
 */
record EditedStarters(Starters starters) {

    /** Returns the folder with the copies, or empty if no file was edited. */
    Optional<Path> save() throws IOException {
        var names = MarkedLayer.sourceFiles(root()).stream().filter(this::isAtRisk).filter(this::isEdited)
            .map(file -> MarkedLayer.name(root(), file)).toList();
        var folder = places().course().aside().resolve("before-author-starters");
        return names.isEmpty() ? Optional.empty() : Optional.of(StarterFiles.save(root(), names, folder));
    }

    /** Keeps the new starters for the next run, because an author may generate them several times before a commit. */
    void rememberWritten() throws IOException {
        var texts = new TreeMap<String, String>();
        for (var file : MarkedLayer.sourceFiles(root())) {
            newText(file).ifPresent(text -> texts.put(MarkedLayer.name(root(), file), text));
        }
        Folders.fill(lastWritten(), texts);
    }

    /** Only a file with the name of a finished class is replaced or deleted. */
    private boolean isAtRisk(Path file) {
        return Files.exists(places().finished().resolve(root().relativize(file)));
    }

    private boolean isEdited(Path file) {
        var lines = OpenTodo.linesOf(file);
        var last = lastWritten().resolve(root().relativize(file));
        var isAsWritten = Files.exists(last) && OpenTodo.linesOf(last).equals(lines);
        return !isAsWritten && !hasLines(newText(file), lines) && !hasLines(committedText(file), lines);
    }

    private static boolean hasLines(Optional<String> text, List<String> lines) {
        return text.filter(present -> present.lines().toList().equals(lines)).isPresent();
    }

    private Optional<String> newText(Path file) {
        return Optional.ofNullable(starters.texts().get(places().inRepository(file)));
    }

    private Optional<String> committedText(Path file) {
        try {
            return new GitHead(places().repository()).text(places().inRepository(file));
        } catch (LabException withoutGit) {
            return Optional.empty();
        }
    }

    private Path lastWritten() {
        return places().tried().resolve("last-starters");
    }

    private Path root() {
        return places().starters();
    }

    private LabPlaces places() {
        return starters.places();
    }
}
