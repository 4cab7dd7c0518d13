package brokerfromscratch.lab.classroom.showing;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.Terminal;
import brokerfromscratch.lab.classroom.book.Backups;
import brokerfromscratch.lab.classroom.book.GradeBook;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Writes and deletes the files that people open: the tables, the files to import and the feedback pages. Any thread may call it.
 *
 * <p><b>Invariant:</b> a file is replaced or deleted only if it is what we last wrote, or if it has a copy. Its hash is recorded
 * after it's written, so a kill in between costs a needless copy, and never an edit.
 */
public final class OutputFiles implements AutoCloseable {
    private static final int SCHEMA = 1;
    private static final String TABLES = "{%s,%s,%s,%s,canvas-%5$s,moodle-%5$s,moodle-worksheet-%5$s}"
        .formatted(GradeTable.CSV, GradeTable.TOTALS, GradeTable.PAGE, TaskTable.CSV, "[0-9][0-9]-[a-z]*.csv");

    private final Path out;
    private final Terminal terminal;
    private final Backups backups;
    private final Map<String, String> hashes = new TreeMap<>();     // guarded by this, like the next two
    private final List<String> reminders = new ArrayList<>();
    private boolean isClosed;

    /**
     * The content of {@code book/written.json}.
     *
     * @param files the hash of what was last written, by the path below {@code --out}
     */
    record Written(int schema, Map<String, String> files) {}

    /** Opens the folder of a grade book. If it has files, but no record of them, they are all copied. */
    public OutputFiles(Path out, Terminal terminal) throws IOException {
        this.out = out;
        this.terminal = terminal;
        this.backups = new Backups(out);
        var written = readRecord();
        if (written.isPresent()) {
            hashes.putAll(written.get().files);
        } else {
            backUpAll();
        }
    }

    private Path record() {
        return out.resolve(GradeBook.FOLDER).resolve("written.json");
    }

    private Optional<Written> readRecord() {
        try {
            return Optional.ofNullable(TextFiles.JSON.readValue(record().toFile(), Written.class))
                .filter(written -> written.schema == SCHEMA && written.files != null);
        } catch (IOException missingOrDamaged) {
            return Optional.empty();
        }
    }

    private void writeRecord() throws IOException {
        TextFiles.write(record(), TextFiles.JSON.writeValueAsBytes(new Written(SCHEMA, hashes)));
    }

    private void backUpAll() throws IOException {
        var contents = new TreeMap<String, byte[]>();
        Stream.concat(list("", TABLES).stream(), feedbackPages().stream())
            .forEach(name -> read(pathOf(name)).ifPresent(content -> contents.put(name, content)));
        contents.forEach((name, content) -> {
            backups.save(pathOf(name), content);
            hashes.put(name, hash(content));
        });
        if (!hashes.isEmpty()) {
            terminal.say("This folder has no record of what grade last wrote, so its tables and pages were saved once, in %s.",
                backups.folder());
            writeRecord();
        }
    }

    /** Returns the paths below {@code --out} of the pages that exist. */
    List<String> feedbackPages() throws IOException {
        return list(Feedback.FOLDER + "/", Feedback.PREFIX + "*.html");
    }

    private List<String> list(String folder, String glob) throws IOException {
        var names = new ArrayList<String>();
        if (Files.isDirectory(out.resolve(folder))) {
            try (var files = Files.newDirectoryStream(out.resolve(folder), glob)) {
                files.forEach(file -> names.add(folder + file.getFileName()));
            }
        }
        return names;
    }

    Path pathOf(String name) {
        return out.resolve(name);
    }

    /** @param name the path below {@code --out}, with slashes */
    void write(String name, String text) throws IOException {
        write(name, text.getBytes(StandardCharsets.UTF_8));
    }

    synchronized void write(String name, byte[] content) throws IOException {
        if (isClosed) {
            return;
        }
        var guard = new Guard(name);
        RecordFile.replace(pathOf(name), content, guard::saveEdits);
        guard.remind("");
        if (!hash(content).equals(hashes.put(name, hash(content)))) {
            writeRecord();
        }
    }

    /** Returns false if there is no such file. */
    synchronized boolean delete(String name) throws IOException {
        if (isClosed || !Files.exists(pathOf(name))) {
            return false;
        }
        var guard = new Guard(name);
        RecordFile.retry(pathOf(name), () -> {
            guard.saveEdits();
            Files.deleteIfExists(pathOf(name));
        });
        guard.remind(", which is now deleted,");
        hashes.remove(name);
        writeRecord();
        return true;
    }

    /** Repeats which edits were saved. After Ctrl-C, it waits for the file that is being written, and no other one follows. */
    @Override
    public synchronized void close() {
        if (!isClosed && !reminders.isEmpty()) {
            terminal.say("");
            terminal.say("Each run writes its files anew, so the new files lack your edits. The edited versions were saved:");
            reminders.forEach(terminal::say);
            terminal.say("To make a correction last, put it into %s.", pathOf(Corrections.FILE));
        }
        isClosed = true;
    }

    /** Returns nothing if the file doesn't exist. */
    private static Optional<byte[]> read(Path file) {
        try {
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new LabException(("%s stays as it is, because it can't be read to look for edits (%s). Close any program "
                + "that has it open, check its permissions, and run this command again").formatted(file, e), e);
        }
    }

    private static String hash(byte[] content) {
        return UUID.nameUUIDFromBytes(content).toString();
    }

    /** Protects one file during one change. Windows may refuse that change until a spreadsheet has saved and closed the file. */
    private final class Guard {
        private final Path file;
        private final Set<String> safe = new HashSet<>();           // hashes of the versions that may be replaced
        private final List<Path> copies = new ArrayList<>();

        Guard(String name) {
            file = pathOf(name);
            safe.add(hashes.get(name));
        }

        /** Reads the file again after each copy, because it may have been saved again meanwhile. */
        void saveEdits() {
            for (var edited = unsaved(); edited.isPresent(); edited = unsaved()) {
                var copy = backups.save(file, edited.get());
                safe.add(hash(edited.get()));
                copies.add(copy);
                terminal.say("%s was edited. That version is saved as %s.", file, copy);
            }
        }

        private Optional<byte[]> unsaved() {
            return read(file).filter(content -> !safe.contains(hash(content)));
        }

        void remind(String remark) {
            copies.forEach(copy -> reminders.add("  " + file + remark + " as " + copy));
        }
    }
}
