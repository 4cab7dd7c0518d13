package brokerfromscratch.lab.classroom.book;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.check.WorkLock;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.classroom.common.TextFiles;
import brokerfromscratch.lab.classroom.deciding.Book;
import brokerfromscratch.lab.classroom.deciding.Corrections;
import brokerfromscratch.lab.classroom.deciding.LabRecord;
import brokerfromscratch.lab.classroom.deciding.People;
import brokerfromscratch.lab.classroom.deciding.Person;
import brokerfromscratch.lab.classroom.deciding.Version;
import brokerfromscratch.lab.classroom.deciding.WaitingFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Stores a {@link Book} in the folder {@code book}: one file for each lab, one for the people, and two for other files. */
public final class GradeBook {
    public static final String FOLDER = "book";
    /** It's beside that folder. Its name is hidden, so it's never taken for a submission, or opened as a part of one. */
    public static final String LOCK = ".grade.lock";

    private static final String PEOPLE = "people.json";
    private static final String STRAYS = "without-a-lab.json";
    private static final String SET_ASIDE = "set-aside.json";
    private static final String OF_LAB = "\\d\\d-[a-z-]+\\.json";
    static final String WITH_GRADES = OF_LAB + "|" + STRAYS;
    private static final String ALL = WITH_GRADES + "|" + SET_ASIDE + "|" + PEOPLE;
    /** Saving needs room for the book, and for the tables and pages, which repeat it. */
    private static final int COPIES_OF_BOOK = 3;
    private static final int BYTES_PER_PAGE = 24 << 10;

    private final Path folder;
    private final Map<String, String> asRead;                       // the texts, by the names of their files
    private final Book content;

    /** The content of {@code people.json}. */
    record Everybody(int schema, List<Person> people, List<Corrections.Row> corrections) {}

    /** The content of {@code without-a-lab.json}. */
    record Strays(int schema, List<Version> versions) {}

    /** The content of {@code set-aside.json}. */
    record SetAside(int schema, List<WaitingFile> files) {}

    record Head(int schema) {}

    /**
     * Reserves everything in {@code out} for one run, until the result is closed. A run reads the book only once, so it would
     * overwrite what another one saves after that.
     */
    public static WorkLock lock(Path out) {
        var lock = WorkLock.tryOn(out, LOCK).orElseThrow(() -> new LabException(("another run of grade is using the grade book "
            + "in %s.%nRepeat this command when that run has finished.").formatted(out)));
        lock.failure().ifPresent(why -> {
            throw new LabException(("%s can't be locked (%s), so two runs could overwrite each other's marks. No mark has "
                + "changed.%nCheck that you may write that file, or keep the grade book on a local disk.")
                .formatted(out.resolve(LOCK), why), why);
        });
        return lock;
    }

    /**
     * Reads the book in {@code out}, if there is one, and converts it if an earlier release has written it.
     *
     * @param stretchSteps returns those of a lab, because the oldest books do not have them
     */
    public GradeBook(Path out, Function<String, List<Integer>> stretchSteps) throws IOException {
        folder = out.resolve(FOLDER);
        var older = textsIn(folder, WITH_GRADES).keySet().stream().filter(name -> schemaOf(name) < LabRecord.SCHEMA).toList();
        if (!older.isEmpty() || Files.exists(folder.resolve(EarlierBook.ROSTER))) {
            convert(older, stretchSteps);
        }
        asRead = textsIn(folder, ALL);
        content = asRead.isEmpty() ? Book.EMPTY : readContent();
    }

    private Book readContent() {
        var labs = new TreeMap<String, LabRecord>();
        asRead.keySet().stream().filter(name -> name.matches(OF_LAB)).map(name -> read(folder.resolve(name), LabRecord.class))
            .forEach(record -> labs.put(record.lab(), EarlierNotes.converted(record)));
        var strays = asRead.containsKey(STRAYS) ? read(folder.resolve(STRAYS), Strays.class).versions : List.<Version>of();
        var setAside = asRead.containsKey(SET_ASIDE) ? read(folder.resolve(SET_ASIDE), SetAside.class).files
            : List.<WaitingFile>of();
        var everybody = read(folder.resolve(PEOPLE), Everybody.class);
        return new Book(everybody.people, labs, strays, setAside, everybody.corrections);
    }

    private int schemaOf(String name) {
        var schema = read(folder.resolve(name), Head.class).schema;
        if (schema < 1 || schema > LabRecord.SCHEMA) {
            throw new LabException(folder.resolve(name) + " is not a grade book of this version. Update this clone, or choose "
                + "another --out");
        }
        return schema;
    }

    /** It converts a copy, so after a crash, the next run gets the same result for the files that are left. */
    private void convert(List<String> older, Function<String, List<Integer>> stretchSteps) throws IOException {
        var copy = new Backups(folder.getParent()).folder().resolve("book-before-schema-" + LabRecord.SCHEMA);
        var isBegun = Files.exists(folder.resolve(PEOPLE));
        if (!isBegun) {
            TextFiles.writeAll(Folders.empty(copy), textsIn(folder, ".*\\.json"));
        }
        for (var text : texts(new EarlierBook(copy, stretchSteps).converted(folder.getParent())).entrySet()) {
            if (text.getKey().equals(PEOPLE) ? !isBegun : older.contains(text.getKey())) {
                TextFiles.write(folder.resolve(text.getKey()), text.getValue());
            }
        }
        RecordFile.delete(folder.resolve("imported.json"));
        RecordFile.delete(folder.resolve(EarlierBook.ROSTER));
    }

    static Map<String, String> textsIn(Path folder, String names) throws IOException {
        var texts = new TreeMap<String, String>();
        try (var files = Files.isDirectory(folder) ? Files.list(folder) : Stream.<Path>empty()) {
            for (var file : files.filter(each -> each.getFileName().toString().matches(names)).toList()) {
                texts.put(file.getFileName().toString(), new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
            }
        }
        return texts;
    }

    static <T> T read(Path file, Class<T> type) {
        try {
            return TextFiles.JSON.readValue(file.toFile(), type);
        } catch (IOException e) {
            throw new LabException(file + " cannot be read. Restore it; or, if it's a lab's, delete it and grade that again", e);
        }
    }

    public Book content() {
        return content;
    }

    public Path fileOf(String lab) {
        return folder.resolve(lab + ".json");
    }

    /** The people come first, so that no lab is ever written before those whom it names. */
    private Map<String, String> texts(Book book) throws IOException {
        var texts = new LinkedHashMap<String, String>();
        texts.put(PEOPLE, TextFiles.JSON.writeValueAsString(new Everybody(LabRecord.SCHEMA, book.people(), book.corrections())));
        for (var record : book.labs().values()) {
            texts.put(fileOf(record.lab()).getFileName().toString(), TextFiles.JSON.writeValueAsString(record));
        }
        if (!book.strays().isEmpty()) {
            texts.put(STRAYS, TextFiles.JSON.writeValueAsString(new Strays(LabRecord.SCHEMA, book.strays())));
        }
        if (!book.setAside().isEmpty()) {
            texts.put(SET_ASIDE, TextFiles.JSON.writeValueAsString(new SetAside(LabRecord.SCHEMA, book.setAside())));
        }
        return texts;
    }

    /** Call it once. */
    public void save(Book book) throws IOException {
        if (!textsIn(folder, ALL).equals(asRead)) {
            throw new LabException(("%s has changed during this run, perhaps on another computer, where our lock doesn't reach. "
                + "This run has changed no mark.%nRepeat this command; it keeps its test results.").formatted(folder));
        }
        // A guest who has no file anymore stays until the labs have been written.
        var withGuests = new People(Stream.concat(content.people().stream(), book.people().stream()).toList()).all();
        var texts = texts(book.withPeople(withGuests));
        FullDisk.ruleOut(folder.getParent(), COPIES_OF_BOOK * texts.values().stream().mapToInt(String::length).sum()
            + BYTES_PER_PAGE * (book.people().size() + 2));
        for (var text : texts.entrySet()) {
            if (!text.getValue().equals(asRead.get(text.getKey()))) {
                TextFiles.write(folder.resolve(text.getKey()), text.getValue());
            }
        }
        for (var name : asRead.keySet().stream().filter(each -> !texts.containsKey(each)).toList()) {
            RecordFile.delete(folder.resolve(name));
        }
        if (withGuests.size() > book.people().size()) {
            TextFiles.write(folder.resolve(PEOPLE), texts(book).get(PEOPLE));
        }
    }
}
