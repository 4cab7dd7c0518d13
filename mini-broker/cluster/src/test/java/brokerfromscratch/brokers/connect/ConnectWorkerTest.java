package brokerfromscratch.brokers.connect;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A Connect worker")
class ConnectWorkerTest {
    @TempDir
    Path folder;

    @Test
    @DisplayName("searches a plugin.path in Kafka's default way, unless the reader chooses another")
    void withPlugins() throws IOException {
        assertThat(settingsWith(Map.of("plugin.path", "plugins"))).contains("plugin.path=").doesNotContain("plugin.discovery");
        assertThat(settingsWith(Map.of("plugin.path", "plugins", "plugin.discovery", "only_scan"))).contains("=only_scan");
    }

    @Test
    @DisplayName("scans no jars if it has only Kafka's own connectors")
    void withoutPlugins() throws IOException {
        assertThat(settingsWith(Map.of())).contains("plugin.discovery=service_load");
    }

    private String settingsWith(Map<String, String> more) throws IOException {
        try (var neverStarted = new ConnectWorker(folder, "127.0.0.1:0", 0, more)) {
            return Files.readString(neverStarted.settingsFile(), ISO_8859_1);
        }
    }
}
