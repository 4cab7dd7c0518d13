package brokerfromscratch.lab.marks;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The sources of a finished layer that contain lessons.
 *
 * @param sources sorted by file
 */
public record MarkedLayer(List<MarkedSource> sources) {
    public MarkedLayer {
        sources = List.copyOf(sources);
    }

    /**
     * Reads the layer of a lab. The exception for wrong marks lists one error for each file.
     *
     * @param finished the source folder of the layer
     * @param rules    may throw an exception that names a line
     */
    public static MarkedLayer read(Path finished, LabFile lab, Consumer<MarkedSource> rules) {
        var sources = new ArrayList<MarkedSource>();
        var wrong = new ArrayList<String>();
        var root = finished.resolve("../../../../..").normalize();
        for (var file : sourceFiles(finished)) {
            try {
                var source = MarkedSource.of(name(finished, file), name(root, file), text(file), lab);
                rules.accept(source);
                if (!source.regions().isEmpty()) {
                    sources.add(source);
                }
            } catch (LabException e) {
                wrong.add(e.getMessage());
            }
        }
        if (!wrong.isEmpty()) {
            throw new LabException(String.join(System.lineSeparator(), wrong));
        }
        return new MarkedLayer(sources);
    }

    /** Returns the regions of a step, file by file. */
    public List<LessonRegion> regionsOf(int step) {
        return regions().stream().filter(region -> region.step() == step).toList();
    }

    /** Returns the regions of all steps, file by file. */
    public List<LessonRegion> regions() {
        return sources.stream().flatMap(source -> source.regions().stream()).toList();
    }

    /** Generates the starters. Returns their texts by file. */
    public Map<String, String> starters() {
        return starters(Set.of());
    }

    /** The same, with the finished code of these steps. */
    public Map<String, String> starters(Set<Integer> done) {
        var starters = new TreeMap<String, String>();
        sources.forEach(source -> starters.put(source.file(), StarterSource.of(source, done)));
        return starters;
    }

    /**
     * Returns all sources in a folder, sorted: Java files, and the manifests (YAML) of lab 26. The folder can also be a file, and
     * need not exist.
     */
    public static List<Path> sourceFiles(Path folder) {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (var files = Files.walk(folder)) {
            return files.filter(MarkedLayer::isSource).sorted().toList();
        } catch (IOException e) {
            throw new LabException("cannot read " + folder + ": " + e, e);
        }
    }

    /** False for files that begin with a dot, because editors create them: Emacs, for example, a link {@code .#Segment.java}. */
    public static boolean isSource(Path file) {
        return file.getFileName().toString().matches("[^.].*\\.(java|yaml)");
    }

    /** The path below {@code root}, with slashes. */
    public static String name(Path root, Path file) {
        return root.relativize(file).toString().replace('\\', '/');
    }

    public static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new LabException("cannot read " + file + ": " + e, e);
        }
    }
}
