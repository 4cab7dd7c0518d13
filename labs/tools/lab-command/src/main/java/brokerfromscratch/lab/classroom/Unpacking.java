package brokerfromscratch.lab.classroom;

import brokerfromscratch.lab.EditorText;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.zip.ZipException;

/**
 * Finds the submissions in one file or folder that somebody has sent. It copies each of them into the form of a small clone, in
 * UTF-8, so that they can all be read as {@code lab import} reads a clone.
 */
final class Unpacking {
    private static final int MB = 1 << 20;
    private static final int MAX_SOURCE_MB = 1;
    private static final int MAX_ALL_SOURCES_MB = 20;
    private static final int MAX_ALL_ZIPS_MB = 500;
    private static final int MAX_FILES = 5_000;
    private static final int MAX_NESTED_ZIPS = 3;

    private static final Pattern SOURCE = Pattern.compile("(?<folder>.*/|)(?<file>[^/:]+\\.(java|yaml))");
    private static final String OF_CLONE = "(?<clone>|.*?/)(?<path>hand-in\\.json|\\.lab/progress\\.json"
        + "|(labs/|solutions/)?(%s)/(lab\\.yaml|src/main/java/.+\\.(java|yaml)))";

    private final SubmissionReader reader;
    private final Pattern ofClone;
    private final Path work;
    private long sourceBytes;
    private long zipBytes;
    private int files;

    Unpacking(SubmissionReader reader, Path work) {
        this.reader = reader;
        this.ofClone = Pattern.compile(OF_CLONE.formatted(String.join("|", reader.labFolders())));
        this.work = work;
    }

    /** Returns at least one submission. If something cannot be read, its submission has the reason. */
    List<Submission> of(Path sent) {
        var name = sent.getFileName().toString();
        return orRejected(name, () -> {
            if (Files.isDirectory(sent)) {
                return in(Listing.of(sent), name, 0);
            }
            require(Files.isRegularFile(sent), "it is neither a file nor a folder");
            require(Files.size(sent) > 0, "the file is empty");
            Listing.Content content = () -> Files.newInputStream(sent);
            return MarkedLayer.isSource(sent) ? in(new Listing(Map.of(name, content)), name, 0) : inZip(content, name, 1);
        });
    }

    private static List<Submission> orRejected(String name, Callable<List<Submission>> reading) {
        try {
            return reading.call();
        } catch (Exception e) {
            var why = e instanceof LabException ? e.getMessage() : e instanceof ZipException
                ? "it is not a zip file, or it is damaged (" + e.getMessage() + ")" : "it cannot be read (" + e + ")";
            return List.of(Submission.rejected(name, CoverSheet.NONE, null, why));
        }
    }

    private List<Submission> inZip(Listing.Content content, String name, int depth) throws IOException {
        require(depth <= MAX_NESTED_ZIPS, "more than " + MAX_NESTED_ZIPS + " zip files are inside each other");
        var copy = Files.createTempFile(work, "sent", ".zip");
        try (var in = content.open(); var out = Files.newOutputStream(copy)) {
            for (var part = in.readNBytes(MB); part.length > 0; part = in.readNBytes(MB)) {
                zipBytes += part.length;
                require(zipBytes <= MAX_ALL_ZIPS_MB * MB, "it is larger than " + MAX_ALL_ZIPS_MB + " MB");
                out.write(part);
            }
        }
        try (var zip = Listing.open(copy)) {
            return in(Listing.of(zip), name, depth);
        }
    }

    /** Zip files and loose sources count only outside of clones, because a clone has answers and old hand-in files. */
    private List<Submission> in(Listing listing, String name, int depth) throws IOException {
        var clones = clonesIn(listing);
        var others = new TreeMap<>(listing.files());
        others.keySet().removeIf(path -> clones.keySet().stream().anyMatch(path::startsWith));
        clones.putAll(looseSourcesIn(others));
        others.keySet().removeIf(path -> !path.toLowerCase(Locale.ROOT).endsWith(".zip"));

        var count = clones.size() + others.size();
        require(count > 0, "it contains no sources of a lab");
        UnaryOperator<String> named = path -> count == 1 ? name : (name + "/" + path).replaceFirst("/$", "");
        var found = new ArrayList<Submission>();
        for (var clone : clones.entrySet()) {
            var folder = TextFiles.writeAll(Files.createTempDirectory(work, "clone"), clone.getValue());
            found.addAll(reader.read(new Repository(folder), named.apply(clone.getKey())));
        }
        others.forEach((path, zip) ->
            found.addAll(orRejected(named.apply(path), () -> inZip(zip, named.apply(path), depth + 1))));
        return found;
    }

    /** Returns the texts of each clone by its folder. The folder {@code labs} alone will do, or that of one lab. */
    private Map<String, Map<String, String>> clonesIn(Listing listing) throws IOException {
        var clones = new TreeMap<String, Map<String, String>>();
        for (var file : listing.files().entrySet()) {
            var found = ofClone.matcher(file.getKey());
            if (found.matches()) {
                clones.computeIfAbsent(found.group("clone"), any -> new TreeMap<>())
                    .put(found.group("path").replaceFirst("^\\d", "labs/$0"), text(file));
            }
        }
        return clones;
    }

    /** Makes a clone of each folder with sources that belong to a lab. */
    private Map<String, Map<String, String>> looseSourcesIn(Map<String, Listing.Content> others) throws IOException {
        var clones = new TreeMap<String, Map<String, String>>();
        for (var file : others.entrySet()) {
            var found = SOURCE.matcher(file.getKey());
            if (found.matches()) {
                var text = text(file);
                reader.placeOf(found.group("file"), text)
                    .ifPresent(path -> clones.computeIfAbsent(found.group("folder"), any -> new TreeMap<>()).put(path, text));
            }
        }
        return clones;
    }

    private String text(Map.Entry<String, Listing.Content> file) throws IOException {
        try (var in = file.getValue().open()) {
            var bytes = in.readNBytes(MAX_SOURCE_MB * MB + 1);
            sourceBytes += bytes.length;
            require(bytes.length <= MAX_SOURCE_MB * MB, file.getKey() + " is larger than " + MAX_SOURCE_MB + " MB");
            require(++files <= MAX_FILES && sourceBytes <= MAX_ALL_SOURCES_MB * MB,
                "it has more than " + MAX_FILES + " sources, or more than " + MAX_ALL_SOURCES_MB + " MB of them");
            return EditorText.decoded(bytes);
        }
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new LabException(otherwise);
        }
    }
}
