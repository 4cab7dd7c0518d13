package brokerfromscratch.lab.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A layer with a mistake in it")
class FaultyLayerTest {
    @TempDir
    private Path root;

    private CourseLab lab;

    @BeforeEach
    void aLayerAndItsCatalogue() throws IOException {
        lab = Course.of(new Repository(root)).lab("02");
        write(lab.solution(), "src/main/java/minibroker/segment/Segment.java",
            "class Segment {\r\n    int cut() {\r\n        return 1;\r\n    }\r\n}\r\n");
        write(lab.answers(), "mistakes/cuts-too-much.yaml", mistake("Segment.java"));
        write(lab.answers(), "mistakes/astray.yaml", mistake("Nowhere.java"));
        write(lab.answers(), "mistakes/notes.txt", "no mistake");
    }

    private static String mistake(String file) {
        return "{seen: a reader, step: 1, file: %s, replace: return 1;, with: return 2;, caughtBy: A.b, message: m, breaks: b}"
            .formatted(file);
    }

    @Test
    @DisplayName("is the finished one but for the mistake, whatever the line ends; the original stays")
    void written() throws IOException {
        var copy = FaultyLayer.write(lab, CataloguedMistake.named(lab, "cuts-too-much"), root.resolve("target/copy"));

        assertThat(copy.resolve("minibroker/segment/Segment.java")).content(UTF_8).contains("return 2;")
            .doesNotContain("return 1;");
        assertThat(lab.solution().resolve("src/main/java/minibroker/segment/Segment.java")).content(UTF_8).contains("return 1;");
    }

    @Test
    @DisplayName("takes nothing over from what stood in its place before")
    void fresh() throws IOException {
        var old = Files.createDirectories(root.resolve("target/copy/old"));
        Files.writeString(old.resolve("Old.java"), "class Old {}");
        FaultyLayer.write(lab, null, root.resolve("target/copy"));

        assertThat(old).doesNotExist();
    }

    @Test
    @DisplayName("comes from a catalogue of YAML files, each of which must fit the layer")
    void catalogue() throws IOException {
        assertThat(CataloguedMistake.of(lab)).extracting(entry -> entry.yaml().getFileName().toString())
            .isEqualTo(List.of("astray.yaml", "cuts-too-much.yaml"));
        assertThatThrownBy(() -> FaultyLayer.write(lab, CataloguedMistake.named(lab, "astray"), root.resolve("target/copy")))
            .isInstanceOf(LabException.class).hasMessageContaining("Nowhere.java");
        assertThatThrownBy(() -> CataloguedMistake.named(lab, "unknown")).isInstanceOf(LabException.class);
    }

    @Test
    @DisplayName("cannot be made where the finished layer's sources are missing, and that is what it says")
    void withoutSources() throws IOException {
        Folders.delete(lab.solution().resolve("src"));
        assertThatThrownBy(() -> FaultyLayer.write(lab, null, root.resolve("target/copy")))
            .isInstanceOf(LabException.class).hasMessageContaining("the finished layer's sources are missing: ");
    }

    private void write(Path folder, String name, String text) throws IOException {
        var file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
