package brokerfromscratch.lab.explore;

import static java.nio.charset.StandardCharsets.UTF_8;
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
        assertThat(folder.resolve("broker.pem")).usingCharset(UTF_8).hasContent(key);
        assertThat(folder.resolve("alice.properties")).content(UTF_8).startsWith("# lab run --secure replaces this file");
        assertThat(Files.readString(server)).contains("listeners=SASL_SSL").doesNotContain("PLAINTEXT");
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            for (var name : List.of("server.properties", "admin.properties", "alice.properties", "broker.pem")) {
                var permissions = Files.getPosixFilePermissions(folder.resolve(name));
                assertThat(PosixFilePermissions.toString(permissions)).isEqualTo("rw-------");
            }
        }
    }

    @Test
    @DisplayName("has a second authority with a certificate, and a client that trusts both authorities")
    void secondAuthority(@TempDir Path folder) throws IOException {
        SecureOption.prepare(folder);

        var oldAuthority = Files.readString(folder.resolve("ca.pem"));
        var newAuthority = Files.readString(folder.resolve("new/ca.pem"));
        var trusted = NodeSettings.read(folder.resolve("new/admin.properties")).toMap().get("ssl.truststore.location");
        assertThat(Path.of(trusted)).content(UTF_8).contains(oldAuthority, newAuthority);
        assertThat(folder.resolve("new/broker.pem")).content(UTF_8).contains(newAuthority).doesNotContain(oldAuthority);
    }
}
