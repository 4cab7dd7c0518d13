package brokerfromscratch.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("lab run --secure")
@Tag("long")
class SecureOptionTest {
    @Test
    @DisplayName("keeps its keys and passwords from one start to the next, in files that only their owner can read")
    void keepsSecrets(@TempDir Path folder) throws IOException {
        var first = SecureOption.prepare(folder);
        var key = Files.readString(folder.resolve("broker.pem"));
        var server = Files.writeString(folder.resolve("server.properties"), "listeners=PLAINTEXT://127.0.0.1:0");

        SecureOption.secured(server, first);

        assertThat(SecureOption.prepare(folder).applyTo(NodeSettings.alone(0)).toMap())
            .isEqualTo(first.applyTo(NodeSettings.alone(0)).toMap());
        assertThat(folder.resolve("broker.pem")).hasContent(key);
        assertThat(Files.readString(server)).contains("listeners=SASL_SSL").doesNotContain("PLAINTEXT");
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            for (var name : List.of("server.properties", "admin.properties", "alice.properties", "broker.pem")) {
                var permissions = Files.getPosixFilePermissions(folder.resolve(name));
                assertThat(PosixFilePermissions.toString(permissions)).isEqualTo("rw-------");
            }
        }
    }
}
