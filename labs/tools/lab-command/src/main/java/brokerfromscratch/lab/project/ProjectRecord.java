package brokerfromscratch.lab.project;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.marks.SourceLimits;
import brokerfromscratch.lab.pieces.JavaFile;
import brokerfromscratch.lab.pieces.Piece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file {@code ownbroker/position.yaml}. It counts as a source, so whatever copies the project copies this, too.
 *
 * @param release the oldest release whose given code the project may have, or 0 if that isn't known
 * @param pace    null if the reader hasn't chosen one
 * @param step    up to which {@code lab} has supplied the code; null if it hasn't
 * @param given   by the task's id
 * @param passed  by the task's id, the checksum of the answer that had passed when {@code lab start} last ran
 */
public record ProjectRecord(int release, Pace pace, Stop step, Map<String, Given> given, Map<String, String> passed) {
    public static final String PATH = JavaFile.PACKAGE + "/position.yaml";
    public static final ProjectRecord NONE = ofTasks(Map.of());

    private static final String HEADER =
        "# Where this project is. The lab command writes this file; commit it with your sources.\n";
    private static final Pattern ENTRY =
        Pattern.compile("(?m)^\\h*([\\w-]+)\\h*:\\h*[\"']?([\\w.]+)[\"']?(?:\\h*, passed (\\w+))?");

    /** Returns what a hand-in file says if its sources have no record. */
    public static ProjectRecord ofTasks(Map<String, Given> given) {
        return new ProjectRecord(0, null, null, given, Map.of());
    }

    /**
     * Reads the record below a folder such as {@code src/main/java}. It skips each line that it can't read, such as the marks of
     * a conflict in Git, because {@link Position} checks the rest against the code.
     */
    public static Optional<ProjectRecord> in(Path sources) {
        if (!Files.isRegularFile(sources.resolve(PATH))) {
            return Optional.empty();
        }
        try (var file = Files.newInputStream(sources.resolve(PATH))) {
            return Optional.of(parse(EditorText.decoded(file.readNBytes(SourceLimits.FILE_KB * 1_000))));
        } catch (IOException e) {
            throw new LabException("cannot read " + sources.resolve(PATH) + ": " + e, e);
        }
    }

    private static ProjectRecord parse(String text) {
        var values = new TreeMap<String, String>();
        var given = new TreeMap<String, Given>();
        var passed = new TreeMap<String, String>();
        ENTRY.matcher(text).results().forEach(entry -> {
            values.put(entry.group(1), entry.group(2));
            passed.compute(entry.group(1), (id, earlier) -> entry.group(3));
            Stream.of(Given.values()).filter(each -> each.name().equalsIgnoreCase(entry.group(2)))
                .forEach(each -> given.put(entry.group(1), each));
        });
        var release = values.getOrDefault("release", "");
        var step = values.getOrDefault("step", "");
        return new ProjectRecord(release.matches("\\d{1,4}") ? Integer.parseInt(release) : 0,
            Pace.of(values.get("pace")).orElse(null),
            step.matches("3[1-8]\\.\\d") ? new Stop(Integer.parseInt(step, 0, 2, 10), Integer.parseInt(step, 3, 4, 10)) : null,
            given, passed);
    }

    /** Writes the file, unless it already says the same. */
    public void writeTo(Path sources) throws IOException {
        var text = new StringBuilder(HEADER).append("release: " + release + "\n")
            .append(pace == null ? "" : "pace: " + pace.word() + "\n").append(step == null ? "" : "step: \"" + step + "\"\n");
        new TreeMap<>(given).forEach((id, what) -> text.append(id + ": " + what.name().toLowerCase(Locale.ROOT)
            + (passed.containsKey(id) ? ", passed " + passed.get(id) : "") + "\n"));
        if (!in(sources).equals(Optional.of(this))) {
            Folders.write(sources.resolve(PATH), text.toString());
        }
    }

    public ProjectRecord withPace(Pace other) {
        return new ProjectRecord(release, other, step, given, passed);
    }

    public ProjectRecord at(Stop otherStep, int otherRelease) {
        return new ProjectRecord(otherRelease, pace, otherStep, given, passed);
    }

    /** Returns the record after {@code lab} has written a task's method, or with null, has removed it. */
    public ProjectRecord withGiven(Piece task, Given whatOrNull) {
        return new ProjectRecord(release, pace, step, with(given, task, whatOrNull), with(passed, task, null));
    }

    public ProjectRecord withPassed(Piece task, String checksum) {
        return new ProjectRecord(release, pace, step, given, with(passed, task, checksum));
    }

    private static <T> Map<String, T> with(Map<String, T> values, Piece task, T valueOrNull) {
        var changed = new TreeMap<>(values);
        changed.compute(task.id(), (id, earlier) -> valueOrNull);
        return changed;
    }
}
