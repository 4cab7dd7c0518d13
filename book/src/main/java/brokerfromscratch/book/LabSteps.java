package brokerfromscratch.book;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** Finds where the steps of a lab are described. */
final class LabSteps {
    /** The labs of the small broker share this folder. */
    static final String OWN_BROKER = "labs/31-38-own-broker";

    private LabSteps() {}

    /** Returns the YAML file, which does not exist if the chapter has no lab. */
    static Path yaml(Path root, String folder) {
        var shared = root.resolve(OWN_BROKER).resolve("steps").resolve(folder + ".yaml");
        return Files.exists(shared) ? shared : root.resolve("labs").resolve(folder).resolve("lab.yaml");
    }

    /** Returns the steps in that file, or none. */
    static List<Map<?, ?>> of(Path root, String folder) throws IOException {
        var yaml = yaml(root, folder);
        Map<?, ?> lab = Files.exists(yaml) ? new Yaml().load(Files.readString(yaml)) : Map.of("steps", List.of());
        return ((List<?>) lab.get("steps")).stream().<Map<?, ?>>map(step -> (Map<?, ?>) step).toList();
    }

    static String chapter(Path root, String folder) throws IOException {
        return Sources.written(root.resolve("book/chapters/" + folder + ".adoc"));
    }
}
