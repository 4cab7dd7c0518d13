package brokerfromscratch.lab.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Compiling a learner's project")
class ProjectCompilationTest {
    @TempDir
    private Path root;

    @Test
    @DisplayName("puts its resources beside its classes")
    void resources() throws IOException {
        Folders.write(root.resolve("src/main/resources/texts/banner.txt"), "hello");

        assertThat(compile("class Mine {}")).isEmpty();
        assertThat(root.resolve("classes/texts/banner.txt")).usingCharset(UTF_8).hasContent("hello");
    }

    @Test
    @DisplayName("names the missing import of a class of the finished layers")
    void missingImport() throws IOException {
        Folders.write(root.resolve("solutions/01-records/src/main/java/minibroker/record/BatchFormat.java"),
            "package minibroker.record;\npublic class BatchFormat {}");

        assertThat(compile("class Mine { int size = BatchFormat.HEADER_BYTES; }"))
            .contains("Is `import minibroker.record.BatchFormat;` missing?");
    }

    private String compile(String source) throws IOException {
        Folders.write(root.resolve("src/main/java/Mine.java"), source);
        try (var compilation = new Compilation()) {
            var errors = compilation.compile(List.of(root.resolve("src/main/java")), List.of(), root.resolve("classes"));
            return errors.isEmpty() ? "" : String.join("\n", CompileError.show(errors, root));
        }
    }
}
