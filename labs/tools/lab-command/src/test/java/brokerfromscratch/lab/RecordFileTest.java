package brokerfromscratch.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A record of the lab command")
class RecordFileTest {
    private final AtomicInteger pauses = new AtomicInteger();

    @TempDir
    private Path folder;

    @Test
    @DisplayName("is created with its folder, and replaced without a second file")
    void replaced() throws IOException {
        var file = folder.resolve(".lab/progress.json");

        RecordFile.replace(file, "old");
        RecordFile.replace(file, "new");

        assertThat(file).usingCharset(UTF_8).hasContent("new");
        assertThat(file.getParent().toFile().list()).containsExactly("progress.json");
    }

    @Test
    @DisplayName("is changed as soon as another program has closed it")
    void briefRefusal() throws IOException {
        var file = folder.resolve("position.yaml");

        RecordFile.retry(file, refusedUntilPause(3, file), pauses::incrementAndGet);

        assertThat(file).exists();
        assertThat(pauses).hasValue(3);
    }

    @Test
    @DisplayName("is named, with the remedy, if the refusal lasts")
    void lastingRefusal() {
        var file = folder.resolve("position.yaml");

        assertThatThrownBy(() -> RecordFile.retry(file, refusedUntilPause(Integer.MAX_VALUE, file), pauses::incrementAndGet))
            .isInstanceOf(LabException.class).hasMessageContainingAll(file.toString(), "Close any program", "try again");
    }

    @Test
    @Tag("long")
    @DisplayName("leaves no temporary file if it can't be replaced")
    void noTemporaryFile() throws IOException {
        var file = folder.resolve("position.yaml");
        Folders.write(file.resolve("in the way"), "no system renames a file over a folder with content");

        assertThatThrownBy(() -> RecordFile.replace(file, "new")).isInstanceOf(LabException.class);

        assertThat(folder.toFile().list()).containsExactly("position.yaml");
    }

    private RecordFile.Change refusedUntilPause(int pause, Path file) {
        return () -> {
            if (pauses.get() < pause) {
                throw new AccessDeniedException(file.toString());
            }
            Files.createFile(file);
        };
    }
}
