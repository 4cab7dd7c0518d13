package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.steps.Mistake;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A mistake and its file. */
public record CataloguedMistake(Path yaml, Mistake mistake) {
    /** Returns all mistakes of a lab, sorted by name. */
    public static List<CataloguedMistake> of(CourseLab lab) throws IOException {
        var folder = lab.answers().resolve("mistakes");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted()
                .map(file -> new CataloguedMistake(file, Mistake.read(file))).toList();
        }
    }

    static CataloguedMistake named(CourseLab lab, String name) {
        var yaml = lab.answers().resolve("mistakes").resolve(name + ".yaml");
        if (!Files.isRegularFile(yaml)) {
            throw new LabException("lab.yaml of %s names the mistake %s, but there is no %s".formatted(lab.folder(), name, yaml));
        }
        return new CataloguedMistake(yaml, Mistake.read(yaml));
    }
}
