package brokerfromscratch.lab.check;

import brokerfromscratch.lab.marks.MarkedLayer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the package of a class of the finished layers, which a learner has used without importing it. */
final class MissingImport {
    private MissingImport() {}

    /** Returns the class's full name if exactly one layer has a public class with this simple name. */
    static Optional<String> of(String name, Path source) {
        var names = Stream.iterate(source.toAbsolutePath(), path -> path != null, Path::getParent)
            .map(folder -> folder.resolve("solutions")).filter(Files::isDirectory).limit(1)
            .flatMap(solutions -> Stream.ofNullable(solutions.toFile().listFiles()).flatMap(Stream::of))
            .map(layer -> layer.toPath().resolve("src/main/java"))
            .flatMap(root -> MarkedLayer.sourceFiles(root.resolve("minibroker")).stream()
                .filter(file -> file.endsWith(name + ".java") && MarkedLayer.text(file).contains("\npublic "))
                .map(file -> MarkedLayer.name(root, file).replace(".java", "").replace('/', '.')))
            .toList();
        return names.size() == 1 ? Optional.of(names.get(0)) : Optional.empty();
    }
}
