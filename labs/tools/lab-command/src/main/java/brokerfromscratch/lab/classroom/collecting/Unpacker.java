package brokerfromscratch.lab.classroom.collecting;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.classroom.common.FullDisk;
import brokerfromscratch.lab.course.StarterFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import minibroker.text.EditorText;

/**
 * Finds the submissions in one file or folder that somebody has sent. It copies each of them into the form of a small clone, in
 * UTF-8, so that they can all be read as {@code lab import} reads a clone.
 *
 * <p>An object counts what it has read. The limits are for one submission, so each person in a download gets a new object.
 */
final class Unpacker {
    private static final int MB = 1 << 20;
    private static final int MAX_SOURCE_MB = 1;
    private static final int MAX_ALL_SOURCES_MB = 20;
    private static final int MAX_ALL_ZIPS_MB = 500;
    private static final int MAX_FILES = 5_000;
    private static final int MAX_NESTED_ZIPS = 3;
    private static final int FILES_IN_A_REASON = 5;

    private static final String COPY_NUMBER = "([ _-]*\\(?\\d+\\)?)?";
    private static final Pattern SOURCE = Pattern.compile("(?is).+\\.(java|ya?ml|txt)" + COPY_NUMBER);
    private static final Pattern ZIP = Pattern.compile("(?is).+\\.zip" + COPY_NUMBER);
    private static final Pattern OTHER_ARCHIVE = Pattern.compile("(?is).+\\.(tar(\\.\\w+)?|tgz|7z|rar)");
    private static final String NO_SOURCES = "it contains no sources of a lab";
    private static final String NO_ZIP = "it is an archive, but not a zip file. It must be unpacked, or sent again as a zip file";
    private static final String OF_CLONE = "(?<clone>|.*?/)(?<path>hand-in\\.json|\\.lab/progress\\.json"
        + "|(labs/|solutions/)?(%s)/(lab\\.yaml|src/(main/java|shipping)/.+\\.(java|yaml)))";

    private final SubmissionReader reader;
    private final Pattern ofClone;
    private final Path work;
    private final boolean isOnePerson;
    private long sourceBytes;
    private long zipBytes;
    private int files;

    /** A clone, a folder with loose sources, or an archive. */
    private interface Part {
        List<Submission> read(String name) throws Exception;
    }

    Unpacker(SubmissionReader reader, Path work) {
        this(reader, work, false);
    }

    private Unpacker(SubmissionReader reader, Path work, boolean isOnePerson) {
        this.reader = reader;
        this.ofClone = Pattern.compile(OF_CLONE.formatted(String.join("|", reader.labFolders())));
        this.work = work;
        this.isOnePerson = isOnePerson;
    }

    /** Returns at least one submission. If something cannot be read, its submission has the reason. */
    List<Submission> of(Path sent) {
        return orRejected(sent.getFileName().toString(), name -> {
            if (Files.isDirectory(sent)) {
                return in(FileListing.of(sent, any -> true), name, 0);
            }
            require(Files.isRegularFile(sent), "it is neither a file nor a folder");
            require(Files.size(sent) > 0, "the file is empty");
            var content = new FileListing.OnDisk(sent);
            return SOURCE.matcher(name).matches() ? in(new FileListing(Map.of(name, content)), name, 0) : inZip(content, name, 1);
        });
    }

    /** Returns the submissions of the people in a download. */
    List<Submission> of(Download download, String prefix) {
        return download.submissions(prefix,
            upload -> orRejected("", name -> new Unpacker(reader, work, true).in(upload, "", 0)));
    }

    private List<Submission> orRejected(String name, Part part) {
        try {
            return part.read(name);
        } catch (FullDisk e) {
            throw e;
        } catch (Exception e) {
            if (e instanceof IOException) {
                FullDisk.ruleOut(work);
            }
            return List.of(Submission.rejected(name, CoverSheet.NONE, null, whyUnreadable(e)));
        }
    }

    private static String whyUnreadable(Exception e) {
        if (e instanceof LabException) {
            return e.getMessage();
        } else if (e instanceof ZipException) {
            return "it is not a zip file, or it is damaged (" + e.getMessage() + ")";
        }
        return "it cannot be read (" + e + ")";
    }

    private List<Submission> inZip(FileListing.Content content, String name, int depth) throws IOException {
        require(!OTHER_ARCHIVE.matcher(name).matches(), NO_ZIP);
        require(depth <= MAX_NESTED_ZIPS, "more than " + MAX_NESTED_ZIPS + " zip files are nested inside each other");
        var copy = Files.createTempFile(work, "sent", ".zip");
        try (var zip = FileListing.open(content instanceof FileListing.OnDisk onDisk ? onDisk.file() : copied(content, copy))) {
            return in(FileListing.of(zip), name, depth);
        } finally {
            Files.delete(copy);
        }
    }

    private Path copied(FileListing.Content zip, Path copy) throws IOException {
        try (var in = zip.open(); var out = Files.newOutputStream(copy)) {
            for (var part = in.readNBytes(MB); part.length > 0; part = in.readNBytes(MB)) {
                zipBytes += part.length;
                require(zipBytes <= MAX_ALL_ZIPS_MB * MB, "it is larger than " + MAX_ALL_ZIPS_MB + " MB");
                write(part, out);
            }
        }
        require(Files.size(copy) > 0, "the file is empty");
        return copy;
    }

    /** A large zip file can fill the disk, and then leave room again when its copy is deleted. */
    private void write(byte[] part, OutputStream copy) {
        try {
            copy.write(part);
        } catch (IOException e) {
            throw new FullDisk(work, e);
        }
    }

    private List<Submission> in(FileListing listing, String name, int depth) {
        var download = isOnePerson ? new Download(Map.of(), listing) : Download.in(listing);
        var found = new ArrayList<>(of(download, name + "/"));
        var parts = partsOf(download.rest(), depth);
        if (!isOnePerson && parts.size() > 1) {
            download.rest().foldersBeside(parts.keySet())
                .forEach(folder -> parts.put(folder, failing(new LabException(NO_SOURCES))));
        }
        var isAlone = found.isEmpty() && parts.size() == 1 && !name.isEmpty();
        parts.forEach((path, part) ->
            found.addAll(orRejected(isAlone ? name : (name + "/" + path).replaceAll("^/|/$", ""), part)));
        require(!found.isEmpty(), NO_SOURCES + only(listing));
        return found;
    }

    private static String only(FileListing listing) {
        var names = listing.names();
        if (names.isEmpty()) {
            return "";
        }
        return names.stream().limit(FILES_IN_A_REASON).map(StarterFiles::simple)
            .collect(Collectors.joining(", ", ", only ", names.size() > FILES_IN_A_REASON ? " and more" : ""));
    }

    /** Archives and loose sources count only outside of clones, because a clone has answers and old hand-in files. */
    private Map<String, Part> partsOf(FileListing listing, int depth) {
        var parts = new TreeMap<String, Part>(FileListing.IN_ORDER_OF_UPLOAD);
        var clones = clonesIn(listing);
        clones.forEach((folder, clone) -> parts.put(folder, name -> forPart(depth).copyOf(clone).read(work, name)));
        var loose = new TreeMap<String, FileListing>();
        for (var path : listing.names().stream().filter(each -> clones.keySet().stream().noneMatch(each::startsWith)).toList()) {
            var content = listing.files().get(path);
            if (OTHER_ARCHIVE.matcher(path).matches()) {
                parts.put(path, failing(new LabException(NO_ZIP)));
            } else if (ZIP.matcher(path).matches()) {
                parts.put(path, name -> forPart(depth).inZip(content, name, depth + 1));
            } else if (SOURCE.matcher(path).matches()) {
                loose.computeIfAbsent(path.substring(0, path.lastIndexOf('/') + 1), any -> FileListing.empty()).files()
                    .put(path, content);
            }
        }
        loose.forEach((folder, sources) -> forPart(depth).addLoose(sources, folder, parts));
        return parts;
    }

    /** Returns a new object, with its own limits, for a part that may be another person's submission. */
    private Unpacker forPart(int depth) {
        return isOnePerson || depth > 1 ? this : new Unpacker(reader, work);
    }

    private static Part failing(Exception failure) {
        return name -> {
            throw failure;
        };
    }

    /** Returns the files of each clone by its folder. The folder {@code labs} alone will do, or that of one lab. */
    private Map<String, FileListing> clonesIn(FileListing listing) {
        var clones = new TreeMap<String, FileListing>();
        listing.files().forEach((path, content) -> {
            var found = ofClone.matcher(path);
            if (found.matches()) {
                clones.computeIfAbsent(found.group("clone"), any -> FileListing.empty()).files()
                    .put(found.group("path").replaceFirst("^\\d", "labs/$0"), content);
            }
        });
        return clones;
    }

    private SmallClone copyOf(FileListing listing) throws IOException {
        var clone = new SmallClone(reader);
        for (var file : listing.files().entrySet()) {
            clone.add(file.getKey(), text(file.getKey(), start(file.getValue())));
        }
        return clone;
    }

    /** A text file is a source only if it declares a class. A large one is a log. */
    private void addLoose(FileListing sources, String folder, Map<String, Part> parts) {
        try {
            var clone = new SmallClone(reader);
            for (var path : sources.names().stream().sorted(FileListing.IN_ORDER_OF_UPLOAD).toList()) {
                var bytes = start(sources.files().get(path));
                if (bytes.length <= MAX_SOURCE_MB * MB || !path.endsWith(".txt")) {
                    clone.addLoose(StarterFiles.simple(path), text(path, bytes));
                }
            }
            if (!clone.isEmpty()) {
                parts.put(folder, name -> clone.read(work, name));
            }
        } catch (IOException | LabException e) {
            parts.put(folder, failing(e));
        }
    }

    private static byte[] start(FileListing.Content file) throws IOException {
        try (var in = file.open()) {
            return in.readNBytes(MAX_SOURCE_MB * MB + 1);
        }
    }

    private String text(String path, byte[] bytes) {
        sourceBytes += bytes.length;
        require(bytes.length <= MAX_SOURCE_MB * MB, path + " is larger than " + MAX_SOURCE_MB + " MB");
        require(++files <= MAX_FILES && sourceBytes <= MAX_ALL_SOURCES_MB * MB,
            "it has more than " + MAX_FILES + " sources, or more than " + MAX_ALL_SOURCES_MB + " MB of them");
        return EditorText.decoded(bytes);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new LabException(otherwise);
        }
    }
}
