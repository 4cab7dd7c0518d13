package brokerfromscratch.lab.publish;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Backup;
import brokerfromscratch.lab.course.StarterFiles;
import brokerfromscratch.lab.marks.MarkedLayer;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * The folder that is published. It may be a Git repository with files of the learner's own.
 *
 * <p><b>Invariant:</b> a file is replaced or deleted only if it is as the last run has left it, and a source is saved even then.
 * In the README, that rule holds for the text between two marks, and the rest is never changed.
 */
final class PublishedFolder {
    static final String README = "README.md";
    static final String BEGIN = "<!-- lab hand-in writes from here on. Your own text is safe above this line. -->";
    static final String END = "<!-- lab hand-in writes up to here. Your own text is safe below this line. -->";
    private static final String LIST = ".published.json";
    private static final JsonMapper JSON = new JsonMapper();

    private final Path root;
    private final List<String> labs = new ArrayList<>();
    private final Map<String, String> hashes = new TreeMap<>();

    PublishedFolder(Path root) throws IOException {
        this.root = root;
        if (Files.exists(root.resolve(LIST))) {
            try {
                var list = JSON.readTree(Files.readAllBytes(root.resolve(LIST)));
                list.path("labs").forEach(lab -> labs.add(lab.asText()));
                list.path("files").properties().forEach(file -> hashes.put(file.getKey(), file.getValue().asText()));
            } catch (JsonProcessingException e) {
                throw new LabException("%s cannot be read. Restore it, or choose a new folder".formatted(root.resolve(LIST)), e);
            }
        }
    }

    /** Returns the folder of the clone in which files are saved before they are replaced or deleted. */
    static Path aside(Repository repository) {
        return repository.learner().resolve("aside/published/" + LocalDate.now());
    }

    Path root() {
        return root;
    }

    /** Returns the numbers of the labs that the last run has published. */
    List<String> labs() {
        return List.copyOf(labs);
    }

    /**
     * Fails if the learner has changed something that would be replaced.
     *
     * @param places files and source folders that will contain only what is in {@code files}
     */
    void requireUnchanged(Collection<String> places, Map<String, byte[]> files) throws IOException {
        var changed = new ArrayList<String>();
        for (var name : outdated(places, files)) {
            if (!isAsWritten(name)) {
                changed.add(name);
            }
        }
        var marked = readme().marked();
        if (!marked.isEmpty() && !hash(marked.getBytes(ISO_8859_1)).equals(hashes.get(README))) {
            changed.add(README + ", between the two marks of lab hand-in");
        }
        if (!changed.isEmpty()) {
            throw new LabException(("nothing was written because it would overwrite your changes in %s:%n  %s%n"
                + "Copy any code changes into the lab, and move other changes out of the folder or outside the marks.")
                .formatted(root, String.join(System.lineSeparator() + "  ", changed)));
        }
    }

    /** Makes these files the only ones in their places. Returns the folder in which it has saved older sources, if any. */
    Optional<Path> replace(Collection<String> places, Map<String, byte[]> files, Path aside) throws IOException {
        requireUnchanged(places, files);
        if (Files.exists(root.resolve(LIST))) {
            writeList(labs);                        // a refusal at the end would make our new files look like the learner's
        }
        var outdated = outdated(places, files);
        var sources = outdated.stream().filter(name -> MarkedLayer.isSource(root.resolve(name))).toList();
        var saved = sources.isEmpty() ? Optional.<Path>empty() : Optional.of(StarterFiles.save(root, sources, aside));
        new Backup(saved, root).guard(() -> {
            delete(outdated);
            for (var file : files.entrySet()) {
                write(file.getKey(), file.getValue());
            }
        });
        return saved;
    }

    private void delete(Collection<String> names) throws IOException {
        for (var name : names) {
            Files.delete(root.resolve(name));
            hashes.remove(name);
        }
    }

    /** Writes a file about which the README claims nothing. Returns false if the learner has their own, which stays. */
    boolean offer(String name, byte[] content) throws IOException {
        var isFree = !Files.exists(root.resolve(name)) || isAsWritten(name) || hashOf(name).equals(hash(content));
        if (isFree) {
            write(name, content);
        }
        return isFree;
    }

    /** Moves these files of earlier runs away, unless the learner has changed them. Returns the folder that has them, if any. */
    Optional<Path> withdraw(Predicate<String> isOutdated, Path aside) throws IOException {
        var names = new ArrayList<String>();
        for (var name : hashes.keySet()) {
            var file = root.resolve(name).normalize();
            if (isOutdated.test(name) && file.startsWith(root) && Files.isRegularFile(file) && isAsWritten(name)) {
                names.add(name);
            }
        }
        var saved = names.isEmpty() ? Optional.<Path>empty() : Optional.of(StarterFiles.save(root, names, aside));
        new Backup(saved, root).guard(() -> delete(names));
        return saved;
    }

    /** Writes the README's text between the marks, and then the list of what was written. A new README gets the title. */
    void finish(String title, String text, List<String> publishedLabs) throws IOException {
        var old = readme();
        var marked = (BEGIN + "\n\n" + text + "\n" + END).getBytes(UTF_8);
        var above = old.above().isEmpty() && old.marked().isEmpty() ? "# " + title + "\n\n" : old.above();
        Files.writeString(root.resolve(README), above + new String(marked, ISO_8859_1) + old.below(), ISO_8859_1);
        hashes.put(README, hash(marked));
        writeList(publishedLabs);
    }

    /** Writes in place, which Windows refuses less often than a replacement. */
    private void writeList(List<String> publishedLabs) throws IOException {
        var list = new TreeMap<>(Map.of("schema", 1, "labs", publishedLabs, "files", hashes));
        var text = JSON.writerWithDefaultPrettyPrinter().writeValueAsString(list) + "\n";
        RecordFile.retry(root.resolve(LIST), () -> Folders.write(root.resolve(LIST), text));
    }

    /** Each byte is one character, so that the learner's text keeps its encoding. */
    private record Parts(String above, String marked, String below) {}

    private Parts readme() throws IOException {
        var text = Files.exists(root.resolve(README)) ? Files.readString(root.resolve(README), ISO_8859_1) : "";
        var begin = text.lastIndexOf(BEGIN);
        var end = text.indexOf(END, begin);
        if (begin < 0 || end < 0) {
            return new Parts(text.isEmpty() ? "" : text + "\n\n", "", "\n");
        }
        return new Parts(text.substring(0, begin), text.substring(begin, end + END.length()), text.substring(end + END.length()));
    }

    private List<String> outdated(Collection<String> places, Map<String, byte[]> files) throws IOException {
        var outdated = new ArrayList<String>();
        for (var place : places.stream().map(root::resolve).toList()) {
            for (var file : Files.isRegularFile(place) ? List.of(place) : MarkedLayer.sourceFiles(place)) {
                var name = MarkedLayer.name(root, file);
                if (!files.containsKey(name) || !hashOf(name).equals(hash(files.get(name)))) {
                    outdated.add(name);
                }
            }
        }
        return outdated;
    }

    private void write(String name, byte[] content) throws IOException {
        Files.createDirectories(root.resolve(name).getParent());
        Files.write(root.resolve(name), content);
        hashes.put(name, hash(content));
    }

    private boolean isAsWritten(String name) throws IOException {
        return hashOf(name).equals(hashes.get(name));
    }

    private String hashOf(String name) throws IOException {
        return hash(Files.readAllBytes(root.resolve(name)));
    }

    /** Returns a hash that ignores carriage returns, because Git may add or remove them. */
    private static String hash(byte[] content) {
        return UUID.nameUUIDFromBytes(new String(content, ISO_8859_1).replace("\r", "").getBytes(ISO_8859_1)).toString();
    }
}
