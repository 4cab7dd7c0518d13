package brokerfromscratch.lab.project;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.marks.SourceLimits;
import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Piece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import minibroker.text.EditorText;

/**
 * The file {@code ownbroker/position.yaml}. It counts as a source, so whatever copies the project copies this, too.
 *
 * @param release the oldest release whose given code the project may have, or 0 if that isn't known
 * @param pace    null if the reader hasn't chosen one
 * @param step    up to which {@code lab} has supplied the code; null if it hasn't
 * @param given   by the task's id
 */
public record ProjectRecord(int release, Pace pace, Stop step, Map<String, Given> given, Earned earned) {
    public static final String PATH = JavaFile.PACKAGE + "/position.yaml";
    public static final ProjectRecord NONE = ofTasks(Map.of());

    /** Returns what a hand-in file says if its sources have no record. */
    public static ProjectRecord ofTasks(Map<String, Given> given) {
        return new ProjectRecord(0, null, null, given, Earned.NOTHING);
    }

    /** Reads the record below a folder such as {@code src/main/java}. */
    public static Optional<ProjectRecord> in(Path sources) {
        return textIn(sources).map(text -> new RecordText(text).parse());
    }

    /** Returns false if the file is missing, or has been emptied or garbled. */
    public static boolean isIntactIn(Path sources) {
        return textIn(sources).filter(text -> !new RecordText(text).isDamaged()).isPresent();
    }

    private static Optional<String> textIn(Path sources) {
        if (!Files.isRegularFile(sources.resolve(PATH))) {
            return Optional.empty();
        }
        try (var file = Files.newInputStream(sources.resolve(PATH))) {
            return Optional.of(EditorText.decoded(file.readNBytes(SourceLimits.FILE_KB * 1_000)));
        } catch (NoSuchFileException e) {
            return Optional.empty();                // Git is replacing it
        } catch (IOException e) {
            throw new LabException("cannot read " + sources.resolve(PATH) + ": " + e, e);
        }
    }

    /** Writes the file, unless it already has this text. A running {@code lab watch} never sees half of it. */
    public void writeTo(Path sources) throws IOException {
        var text = RecordText.of(this);
        if (!textIn(sources).equals(Optional.of(text))) {
            RecordFile.replace(sources.resolve(PATH), text);
        }
    }

    /** Returns true if only {@code lab} moves this project on, so that the recorded step is where it is. */
    public boolean bindsStep() {
        return pace == Pace.TASKS && step != null;
    }

    public ProjectRecord withPace(Pace other) {
        return new ProjectRecord(release, other, step, given, earned);
    }

    public ProjectRecord at(Stop otherStep, int otherRelease) {
        return new ProjectRecord(otherRelease, pace, otherStep, given, earned);
    }

    /** Returns the record after {@code lab} has written a task's method, or with null, has removed it. */
    public ProjectRecord withGiven(Piece task, Given whatOrNull) {
        var changed = new TreeMap<>(given);
        changed.compute(task.id(), (id, earlier) -> whatOrNull);
        return new ProjectRecord(release, pace, step, changed, earned.without(task));
    }

    public ProjectRecord with(Earned other) {
        return new ProjectRecord(release, pace, step, given, other);
    }
}
