package brokerfromscratch.incidents.scene;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsFileTest {
    @TempDir
    private Path folder;

    @Test
    @DisplayName("a byte order mark, CRLF and blanks make no difference")
    void asEditorsSaveIt() throws IOException {
        var file = Files.writeString(folder.resolve("a"), "\uFEFFkey = ship \r\nacks=all\t\r\n");

        assertThat(new SettingsFile(file).read()).isEqualTo(Map.of("key", "ship", "acks", "all"));
    }

    @Test
    @DisplayName("a change keeps the comments and the order, and a path with backslashes and accents comes back as it was")
    void change() throws IOException {
        var path = "C:\\users\\Ren\u00e9e M\\data";
        var settings = new SettingsFile(folder.resolve("a")).add("# why\nkey=ship\nacks=all").set("key", "none").set("dir", path);

        assertThat(Files.readAllLines(settings.path())).startsWith("# why", "key=none", "acks=all").hasSize(4);
        assertThat(settings.read()).containsEntry("dir", path);
    }
}
