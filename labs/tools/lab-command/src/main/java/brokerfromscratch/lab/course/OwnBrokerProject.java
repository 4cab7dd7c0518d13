package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import brokerfromscratch.lab.marks.SourceLimits;
import brokerfromscratch.lab.pieces.ChangedPieces;
import brokerfromscratch.lab.pieces.Pieces;
import brokerfromscratch.lab.project.Earned;
import brokerfromscratch.lab.project.Given;
import brokerfromscratch.lab.project.OurCode;
import brokerfromscratch.lab.project.ProjectRecord;
import brokerfromscratch.lab.project.ReaderProject;
import brokerfromscratch.lab.project.Stop;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import minibroker.text.EditorText;

/** The project that labs 31 to 38 share, on the disk. What it reads is kept, because that is too slow to repeat. Thread-safe. */
public final class OwnBrokerProject {
    static final String FOLDER = "31-38-own-broker";

    private final Repository repository;
    private final Path sources;
    private final Path solution;
    private Pieces pieces;                          // each is null until it is needed
    private OurCode ours;
    private ReaderProject last;

    private interface Reading<T> {
        T get() throws IOException;
    }

    /** Saves the record and the progress that belong to new code. It gets what {@link #write} returns. */
    public interface Recording {
        void save(Optional<Path> copy) throws IOException;
    }

    OwnBrokerProject(Repository repository) {
        this.repository = repository;
        sources = repository.root().resolve("labs").resolve(FOLDER).resolve("src/main/java");
        solution = repository.root().resolve("solutions").resolve(FOLDER);
    }

    public Path sources() {
        return sources;
    }

    public synchronized Pieces pieces() {
        pieces = pieces == null ? ofOurs(() -> Pieces.read(solution)) : pieces;
        return pieces;
    }

    public synchronized OurCode ours() {
        ours = ours == null ? ofOurs(() -> new OurCode(pieces(), solution)) : ours;
        return ours;
    }

    int latestRelease() {
        return ofOurs(() -> ChangedPieces.read(solution)).latest();
    }

    private <T> T ofOurs(Reading<T> reading) {
        try {
            return reading.get();
        } catch (IllegalArgumentException | IOException | UncheckedIOException e) {
            throw new LabException("our broker in %s was changed or is incomplete: %s"
                .formatted(repository.show(solution), e.getMessage()), e);
        }
    }

    /** Returns the project's record. If that is missing or damaged, the progress file still has the pace. */
    public ProjectRecord record() {
        var record = ProjectRecord.in(sources).orElse(ProjectRecord.NONE);
        var hasLostPace = record.pace() == null && !ProjectRecord.isIntactIn(sources);
        return hasLostPace ? record.withPace(Progress.of(repository).pace().orElse(null)) : record;
    }

    public synchronized void save(ProjectRecord record) throws IOException {
        record.writeTo(sources);
        Progress.of(repository).paceChosen(record.pace());
        Progress.of(repository).noteRecord(record);
    }

    /**
     * Writes the record if this changes what it says, so that a repeated check leaves nothing to commit. A record that is
     * missing, damaged or from a newer release stays as it is.
     */
    public synchronized void changeEarned(UnaryOperator<Earned> change) {
        var record = record();
        var changed = record.with(change.apply(record.earned()));
        if (changed.equals(record) || !ProjectRecord.isIntactIn(sources) || record.release() > latestRelease()) {
            return;
        }
        try {
            changed.writeTo(sources);
        } catch (IOException e) {
            throw new LabException("cannot write " + sources.resolve(ProjectRecord.PATH) + ": " + e, e);
        }
    }

    /** Returns true as long as the learner has only the empty {@code main}. */
    public boolean isEmpty() {
        return MarkedLayer.sourceFiles(sources).stream().filter(file -> file.toString().endsWith(".java"))
            .allMatch(file -> SourceLimits.isSmallEnough(file) && OpenTodo.linesOf(file)
                .equals(OwnBrokerSource.EMPTY.files().getOrDefault(MarkedLayer.name(sources, file), "").lines().toList()));
    }

    /** Returns true until the learner has started one of its labs, or has written to it. */
    public boolean isUnbegun() {
        return ProjectRecord.in(sources).isEmpty() && isEmpty();
    }

    /** In a new clone, a project that has lost its record can look just like one that never had any. */
    public Optional<String> remarkOnNoRecord() {
        var isUnexplained = ProjectRecord.in(sources).isEmpty() && record().equals(ProjectRecord.NONE) && !isEmpty();
        return isUnexplained ? Optional.of("Your project has no position.yaml. To go on task by task: "
            + LearnerContext.type("start --tasks")) : Optional.empty();
    }

    /** Reads the learner's project, without any file that exceeds our limits. */
    public synchronized ReaderProject read() {
        try {
            var files = new TreeMap<>(OwnBrokerSource.read(sources, SourceLimits::isSmallEnough).files());
            var record = record();
            var isBound = record.bindsStep() && ProjectRecord.isIntactIn(sources);
            if (last == null || !last.files().equals(files) || !last.record().equals(record) || last.isBound() != isBound) {
                if (excessIn(sources).isPresent()) {
                    files.keySet().removeIf(path -> excessIn(sources.resolve(path)).isPresent());
                }
                last = new ReaderProject(ours(), files, record, isBound);
            }
            return last;
        } catch (NoSuchFileException e) {
            return read();                          // an editor is replacing a file
        } catch (IOException e) {
            throw new LabException("cannot read your project: " + e, e);
        }
    }

    /**
     * Reads any small broker.
     *
     * @param folder such as {@code src/main/java}
     * @param given  what {@code lab} gave for each task, in case the sources have no record
     */
    public ReaderProject read(Path folder, Map<String, Given> given) throws IOException {
        SourceLimits.require(folder);
        return new ReaderProject(ours(), OwnBrokerSource.read(folder).files(),
            ProjectRecord.in(folder).orElse(ProjectRecord.ofTasks(given)));
    }

    /** Returns the limit that a file or a folder exceeds, in words. */
    public static Optional<String> excessIn(Path path) {
        try {
            SourceLimits.require(path);
            return Optional.empty();
        } catch (LabException | IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * Saves a copy of the sources, and then writes the files that differ, each in the encoding that it had. If that or the
     * recording fails, it puts the code and the record back, so that they fit each other and the command can be repeated.
     *
     * @param before the project from which the files were made. If an editor has saved since, nothing is written
     * @return the copy, unless there was nothing to save or to write
     */
    public Optional<Path> write(ReaderProject before, Map<String, String> files, OwnBrokerLab lab, Recording recording)
            throws IOException {
        var old = OwnBrokerSource.read(sources).files();
        var changed = new TreeMap<String, byte[]>();
        for (var path : files.keySet().stream().filter(path -> !files.get(path).equals(old.get(path))).toList()) {
            changed.put(path, encoded(path, files.get(path)));
        }
        var copy = old.equals(files) || isEmpty() ? Optional.<Path>empty() : Optional.of(lab.starters().saveAll());
        if (!read().files().equals(before.files())) {
            throw new LabException("a file was saved while this command ran, so it has changed nothing. Run it again");
        }
        var removed = old.keySet().stream().filter(path -> !files.containsKey(path)).toList();
        new Backup(copy, sources).guard(() -> changeOrUndo(removed, changed, () -> recording.save(copy)));
        return copy;
    }

    /** Deletes and writes files, by their paths, and records that. After a failure, code and record are as they were. */
    void changeOrUndo(List<String> removed, Map<String, byte[]> changed, RecordFile.Change recording) throws IOException {
        var files = new FileUndo(Files::write);
        try {
            // Delete first, because on Windows and macOS, their server.java is the same file as our Server.java.
            for (var path : removed) {
                files.delete(sources.resolve(path));
            }
            for (var file : changed.entrySet()) {
                files.write(sources.resolve(file.getKey()), file.getValue());
            }
            files.include(sources.resolve(ProjectRecord.PATH));
            recording.make();
        } catch (IOException | LabException e) {
            files.undo();
            throw e;
        }
    }

    private byte[] encoded(String path, String text) throws IOException {
        var file = sources.resolve(path);
        if (Files.exists(file) && !Files.isWritable(file)) {
            throw new LabException("nothing has changed, because %s is read-only. Make it writable".formatted(path));
        }
        var bytes = EditorText.encodedLike(Files.exists(file) ? Files.readAllBytes(file) : new byte[0], text);
        if (!EditorText.decoded(bytes).equals(text)) {
            throw new LabException("nothing has changed, because the encoding of %s lacks some characters. Save it as UTF-8"
                .formatted(path));
        }
        return bytes;
    }

    /** Returns false if {@link #write} would damage characters that a file has now. */
    public boolean survivesRewriting(String path) {
        try {
            return EditorText.survivesRewriting(Files.readAllBytes(sources.resolve(path)));
        } catch (NoSuchFileException e) {
            return true;                            // an editor is replacing it
        } catch (IOException e) {
            throw new LabException("cannot read your project: " + e, e);
        }
    }

    /** Returns the command that restores the given code of a step, at any pace. */
    public static String restoring(Stop step, boolean isAtTaskPace) {
        return LearnerContext.type("start", step.lab(), Math.max(1, step.step())) + (isAtTaskPace ? "" : " --tasks");
    }
}
