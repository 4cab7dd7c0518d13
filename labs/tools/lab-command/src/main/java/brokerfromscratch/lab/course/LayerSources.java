package brokerfromscratch.lab.course;

import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.check.Layers;
import brokerfromscratch.lab.marks.MarkedLayer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Puts the sources of the finished layers beside their jars in Maven's local repository, where an IDE finds them: so the learner
 * can read the classes that are given. Files that contain a lesson are left out.
 */
final class LayerSources {
    private static final String VERSION = "5-SNAPSHOT";

    private LayerSources() {}

    static void install(LearnerContext context) {
        var repository = Layers.localRepository(context.repository()).resolve("brokerfromscratch");
        for (var lab : context.course().layerLabs()) {
            var artifact = "solution-" + lab.folder();
            var folder = repository.resolve(artifact).resolve(VERSION);
            if (lab.hasSolution() && Files.isDirectory(folder)) {
                var name = artifact + "-" + VERSION;
                write(lab, folder.resolve(name + ".jar"), folder.resolve(name + "-sources.jar"));
            }
        }
    }

    /** Only after a build: the layer's jar is newer then. */
    private static void write(CourseLab lab, Path classes, Path jar) {
        try {
            if (Files.exists(jar) && Files.getLastModifiedTime(jar).compareTo(Files.getLastModifiedTime(classes)) >= 0) {
                return;
            }
            var sources = lab.finishedRoot();
            try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
                for (var file : MarkedLayer.sourceFiles(sources)) {
                    var text = MarkedLayer.text(file);
                    if (!text.contains("/ lesson") && !text.contains("# lesson")) {
                        zip.putNextEntry(new ZipEntry(sources.relativize(file).toString().replace('\\', '/')));
                        zip.write(text.getBytes(StandardCharsets.UTF_8));
                    }
                }
            }
        } catch (IOException e) {
            throw new LabException("the sources for your IDE cannot be written to " + jar + ": " + e, e);
        }
    }
}
