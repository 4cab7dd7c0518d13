package brokerfromscratch.lab.course;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.RecordFile;
import brokerfromscratch.lab.WrongUse;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OpenTodo;
import brokerfromscratch.lab.marks.SourceLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The original files of a lab, to compare them with the learner's.
 *
 * @param texts by path below {@code src/main/java}, with slashes
 */
public record StarterFiles(CourseLab lab, Map<String, String> texts) {
    /**
     * Makes these files what they are here. A file of the learner's that is not here is deleted. First it saves the learner's
     * files.
     *
     * @return the folder with the saved files; empty if there was nothing to save
     */
    public Optional<Path> restore(List<String> names) throws IOException {
        return restore(names, asideNow());
    }

    /** The same, with the folder to save them in. */
    public Optional<Path> restore(List<String> names, Path folder) throws IOException {
        var saved = names.stream().allMatch(this::isMissing) ? Optional.<Path>empty()
            : Optional.of(save(root(), names.stream().filter(name -> !isMissing(name)).toList(), folder));
        new Backup(saved, root()).guard(() -> write(names));
        return saved;
    }

    /** Copies all sources of the learner, and returns the folder with the copies. */
    Path saveAll() throws IOException {
        var names = MarkedLayer.sourceFiles(root()).stream().map(file -> MarkedLayer.name(root(), file)).toList();
        return save(root(), names, asideNow());
    }

    private Path asideNow() {
        return lab.aside().resolve(LocalDateTime.now().format(DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss")));
    }

    /** Makes these files what they are here, without saving anything. */
    private void write(List<String> names) throws IOException {
        for (var name : names) {
            if (texts.containsKey(name)) {
                Folders.write(path(name), texts.get(name));
            } else {
                RecordFile.delete(path(name));
            }
        }
    }

    /**
     * Copies files into a folder. If it has other files with these names, it is the next free folder beside it, so that nothing
     * that was saved before is overwritten.
     */
    public static Path save(Path root, List<String> names, Path folder) throws IOException {
        var saved = folder;
        for (int more = 2; differs(root, names, saved); more++) {
            saved = folder.resolveSibling(folder.getFileName() + "-" + more);
        }
        copy(root, names, saved);
        return saved;
    }

    public static void copy(Path root, List<String> names, Path folder) throws IOException {
        for (var name : names) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.write(folder.resolve(name), Files.readAllBytes(root.resolve(name)));      // not read-only, even if the source is
            Folders.keepExecutable(root.resolve(name), folder.resolve(name));
        }
    }

    /** True if one of these files exists in both folders, with another content. */
    public static boolean differs(Path root, List<String> names, Path folder) throws IOException {
        for (var name : names) {
            if (Files.exists(folder.resolve(name)) && Files.mismatch(root.resolve(name), folder.resolve(name)) >= 0) {
                return true;
            }
        }
        return false;
    }

    public Path root() {
        return lab.sourceRoot();
    }

    Path path(String name) {
        return root().resolve(name);
    }

    /** Returns the files that the learner has changed, deleted or added. */
    public List<String> changed() {
        var names = new TreeSet<>(texts.keySet());
        MarkedLayer.sourceFiles(root()).forEach(file -> names.add(root().relativize(file).toString().replace('\\', '/')));
        return names.stream().filter(this::isChanged).toList();
    }

    public boolean isMissing(String name) {
        return !Files.exists(path(name));
    }

    public boolean isChanged(String name) {
        var file = path(name);
        return isMissing(name) || !texts.containsKey(name) || !SourceLimits.isSmallEnough(file)
            || !OpenTodo.linesOf(file).equals(texts.get(name).lines().toList());
    }

    /** Returns the name of the file that the learner has typed with or without its folder. */
    public String named(String typed) {
        var wanted = typed.replace('\\', '/');
        var names = new TreeSet<>(texts.keySet());
        names.addAll(changed());
        return names.stream().filter(name -> ("/" + name).endsWith("/" + wanted) || wanted.endsWith("/" + name)).findFirst()
            .orElseThrow(() -> new WrongUse("lab %s has no file '%s'. Its files: %s".formatted(lab.folder(), typed,
                names.stream().map(StarterFiles::simple).collect(Collectors.joining(", ")))));
    }

    /** {@code Segment.java}. */
    public static String simple(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }
}
