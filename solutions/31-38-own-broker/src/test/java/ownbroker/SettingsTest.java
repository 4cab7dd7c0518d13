package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The small broker's settings")
class SettingsTest {
    private static final String TEXT = "node.id=7\r\nlisteners=PLAINTEXT://127.0.0.1:9092\r\n# caf\u00e9\r\n";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("are read in UTF-8 with a byte order mark")
    void byteOrderMark() throws IOException {
        assertThat(new Settings(Files.writeString(folder.resolve("one.properties"), "\uFEFF" + TEXT)).self().id()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-16", "UTF-16LE"})
    @DisplayName("are refused in another encoding, and the message names the file and the fix")
    void otherEncoding(String encoding) throws IOException {
        var file = Files.write(folder.resolve("one.properties"), TEXT.getBytes(encoding));

        assertThatThrownBy(() -> new Settings(file)).hasMessage(file + " must be saved with the encoding UTF-8");
    }
}
