package brokerfromscratch.lab.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Undoing a step")
class FileUndoTest {
    private final FileUndo files = new FileUndo(Files::write);

    @TempDir
    private Path folder;

    @Test
    @DisplayName("restores changed and deleted files and the record, and removes new files")
    void everything() throws IOException {
        files.write(saved("Changed.java", "mine"), "ours".getBytes(UTF_8));
        files.write(folder.resolve("New.java"), "ours".getBytes(UTF_8));
        files.delete(saved("Deleted.java", "mine"));
        files.include(saved("position.yaml", "mine"));
        saved("position.yaml", "ours");

        files.undo();

        assertThat(folder.toFile().listFiles()).hasSize(3)
            .allSatisfy(file -> assertThat(file).usingCharset(UTF_8).hasContent("mine"));
    }

    @Test
    @DisplayName("keeps what an editor has saved in the meantime")
    void laterSave() throws IOException {
        files.write(saved("Topics.java", "mine"), "ours".getBytes(UTF_8));
        var file = saved("Topics.java", "just typed");

        files.undo();

        assertThat(file).usingCharset(UTF_8).hasContent("just typed");
    }

    @Test
    @DisplayName("restores a file that a full disk has cut short")
    void fullDisk() throws IOException {
        var file = saved("Topics.java", "mine");
        var almostFull = new FileUndo((path, content) -> {
            Files.write(path, Arrays.copyOf(content, Math.min(content.length, 6)));
            if (content.length > 6) {
                throw new IOException("No space left on device");
            }
        });

        assertThatIOException().isThrownBy(() -> almostFull.write(file, "ours and mine".getBytes(UTF_8)));
        almostFull.undo();

        assertThat(file).usingCharset(UTF_8).hasContent("mine");
    }

    private Path saved(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }
}
