package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.brokers.BrokerJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The class archive beside the broker's jar")
class ClassArchiveCheck {
    @Test
    @DisplayName("is used, but not if it is cut after its header")
    void onlyIfSound(@TempDir Path folder) throws IOException {
        var jar = Path.of(System.getProperty("mini-broker.jar")).toRealPath();
        var archive = jar.resolveSibling("mini-broker.jsa");
        assumeTrue(Files.exists(archive), "this JDK makes no class archive");
        var bytes = Files.readAllBytes(archive);
        Files.write(folder.resolve("mini-broker.jsa"), Arrays.copyOf(bytes, bytes.length / 2));
        var copy = Files.copy(jar, folder.resolve("mini-broker.jar"));

        assertThat(BrokerJar.of(jar).apply(folder)).contains("-XX:SharedArchiveFile=" + archive);
        assertThat(BrokerJar.of(copy).apply(folder)).noneMatch(word -> word.startsWith("-XX:SharedArchiveFile"));
    }
}
