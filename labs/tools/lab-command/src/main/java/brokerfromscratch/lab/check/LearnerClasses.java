package brokerfromscratch.lab.check;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.marks.LessonRegion;
import brokerfromscratch.lab.steps.LabFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * The learner's compiled classes. The classes of each step have a folder of their own. Without this folder on the class path, the
 * finished classes are used.
 */
record LearnerClasses(Path work, LabFile lab) {

    /** The output folder of the compiler. */
    Path folder() {
        return work.resolve("classes");
    }

    /** The output folder for a whole program, in labs 31 to 38. */
    Path program() {
        return work.resolve("program");
    }

    private Path folderOf(int step) {
        return work.resolve("classes-of-step-" + step);
    }

    /** All folders with classes, except those of these steps. */
    List<Path> folders(Set<Integer> without) {
        var folders = new ArrayList<>(List.of(folder()));
        lab.steps().stream().map(LabFile.Step::number).filter(step -> !without.contains(step)).map(this::folderOf)
            .forEach(folders::add);
        return folders;
    }

    /** Moves the classes that contain these lessons out of the compiler's output. */
    void separate(List<LessonRegion> lessons) {
        try {
            for (var step : lab.steps()) {
                Folders.empty(folderOf(step.number()));
            }
            for (var lesson : lessons) {
                separate(lesson.file().replace(".java", ""), folderOf(lesson.step()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void separate(String name, Path to) throws IOException {
        for (var compiled : ChildLoader.classesIn(folder())) {
            var file = compiled.replace('.', '/');
            if (file.equals(name) || file.startsWith(name + "$")) {
                Files.createDirectories(to.resolve(file).getParent());
                Files.move(folder().resolve(file + ".class"), to.resolve(file + ".class"));
            }
        }
    }
}
