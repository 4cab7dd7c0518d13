package brokerfromscratch.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Repository;
import brokerfromscratch.lab.course.Course;
import brokerfromscratch.lab.course.ExerciseLab;
import brokerfromscratch.lab.steps.Mistake;
import brokerfromscratch.lab.steps.YamlFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** With {@code -Dmonitors.update}, this first writes the monitors. It's tagged, because readers may edit their source. */
@Tag("long")
@DisplayName("The monitors of the failure tests")
class ExerciseMonitorsCheck {
    private static final Repository REPOSITORY = new Repository(Path.of("../../.."));
    private static final Pattern TAG = Pattern.compile("(?m)^ *// (?:tag|end)::([\\w-]+)\\[]\n");

    /** The file {@code answers/bugs.yaml}, which explains the fields. */
    record Bugs(String source, List<Mistake> editsOfAll, List<Copy> copies) {}

    record Copy(String name, List<String> tags, List<Mistake> edits) {}

    static List<ExerciseLab> editions() {
        return Course.of(REPOSITORY).exercises().stream().filter(ExerciseLab::exists).toList();
    }

    @ParameterizedTest
    @MethodSource("editions")
    @DisplayName("are the correct monitor with one bug each")
    void generated(ExerciseLab lab) throws IOException {
        var yaml = lab.answers().resolve("bugs.yaml");
        var bugs = YamlFile.read(yaml, Bugs.class);

        assertThat(bugs.copies()).hasSize(3).allSatisfy(copy -> {
            var file = "shipping/" + copy.name() + ".java";
            var text = textOf(copy, bugs, yaml);
            if (System.getProperty("monitors.update") != null) {
                update(lab, file, text);
            }
            assertThat(lab.starters().texts().get(file)).as("%s is stale; CONTRIBUTING.md has the command", file).isEqualTo(text);
        });
    }

    private static String textOf(Copy copy, Bugs bugs, Path yaml) throws IOException {
        var source = REPOSITORY.root().resolve(bugs.source());
        var className = source.getFileName().toString().replace(".java", "");
        var renamed = (String.join("\n", Files.readAllLines(source)) + "\n").replaceAll("\\b" + className + "\\b", copy.name());
        var text = TAG.matcher(renamed).replaceAll(tag -> copy.tags().contains(tag.group(1)) ? "$0" : "");
        for (var edit : Stream.concat(bugs.editsOfAll().stream(), copy.edits().stream()).toList()) {
            text = edit.applyTo(text, yaml);
        }
        return text;
    }

    private static void update(ExerciseLab lab, String file, String text) throws IOException {
        if (!lab.starters().changed().contains(file)) {
            Files.writeString(lab.sourceRoot().resolve(file), text);
        }
        Files.writeString(lab.finishedRoot().resolve(file), text);
    }
}
