package brokerfromscratch.book;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;

/**
 * Where the steps of a lab are described, and where the learner writes them.
 *
 * @param yaml  need not exist
 * @param place returns the words for a step of that file
 */
record LabSteps(Path yaml, Function<Map<?, ?>, String> place) {
    private static final String SHARED = "labs/31-38-own-broker";

    /** In Part VIII, the YAML file names our files, which the learner does not have. */
    static LabSteps of(Path root, String folder) {
        var inShared = root.resolve(SHARED).resolve("steps").resolve(folder + ".yaml");
        return Files.exists(inShared) ? new LabSteps(inShared, step -> "in `" + SHARED + "`, with classes of your own")
            : new LabSteps(root.resolve("labs").resolve(folder).resolve("lab.yaml"), LabSteps::inLayer);
    }

    private static String inLayer(Map<?, ?> step) {
        return "in `" + step.get("file") + "`" + (step.get("yours") != null ? ": the whole class is yours"
            : step.get("member") != null ? ": begin with `" + step.get("member") + "`" : "");
    }
}
