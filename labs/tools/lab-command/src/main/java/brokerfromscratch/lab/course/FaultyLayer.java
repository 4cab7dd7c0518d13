package brokerfromscratch.lab.course;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Copies sources of the repository into a folder where they can be changed and compiled. */
final class FaultyLayer {
    private FaultyLayer() {}

    /** Copies the finished layer, with a mistake if it is not null. {@code into} is emptied before. */
    static Path write(CourseLab lab, CataloguedMistake catalogued, Path into) throws IOException {
        var sources = lab.finishedRoot();
        if (!Files.isDirectory(sources)) {
            throw new LabException("the finished layer's sources are missing: " + sources);
        }
        copy(sources, into, file -> true);
        if (catalogued != null) {
            var file = fileOf(catalogued, into);
            var source = Files.readString(file).replace("\r\n", "\n");
            Files.writeString(file, catalogued.mistake().applyTo(source, catalogued.yaml()));
        }
        return into;
    }

    private static Path fileOf(CataloguedMistake catalogued, Path root) throws IOException {
        var name = catalogued.mistake().file();
        try (var files = Files.walk(root)) {
            return files.filter(file -> file.getFileName().toString().equals(name)).findFirst().orElseThrow(() ->
                new LabException(catalogued.yaml() + ": the layer has no file " + name));
        }
    }

    /** Copies the Java files that {@code which} accepts. {@code into} is emptied before. */
    static Path copy(Path from, Path into, Predicate<Path> which) throws IOException {
        Folders.delete(into);
        Files.createDirectories(into);
        try (var files = Files.walk(from)) {
            for (var file : files.filter(Files::isRegularFile).filter(which).sorted().toList()) {
                var copy = into.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        return into;
    }
}
