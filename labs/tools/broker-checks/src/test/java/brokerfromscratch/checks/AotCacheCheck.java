package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import brokerfromscratch.brokers.BrokerJar;
import brokerfromscratch.brokers.machine.AotCache;
import brokerfromscratch.brokers.machine.BrokerCache;
import brokerfromscratch.brokers.machine.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The AOT cache beside the broker's jar")
class AotCacheCheck {
    private static final Path JAR = Path.of(System.getProperty("mini-broker.jar"));
    private static final Path CACHE = BrokerCache.beside(JAR).file();

    @TempDir
    private Path folder;

    @Test
    @DisplayName("is on the broker's command line, and the JVM accepts it")
    void isUsed() throws IOException {
        assumeTrue(Files.exists(CACHE), "this JDK makes no cache");
        var command = BrokerJar.withOption("-XX:AOTMode=on", BrokerJar.of(JAR)).apply(Path.of("--jvm-options"));

        assertThat(command).contains("-XX:AOTCache=" + CACHE);
        assertThat(Processes.run(command).exitCode()).isZero();
    }

    @Test
    @DisplayName("isn't used with another jar, or if it's damaged or cut")
    void onlyIfCurrent() throws IOException {
        assumeTrue(Files.exists(CACHE), "this JDK makes no cache");
        var bytes = Files.readAllBytes(CACHE);
        var copy = Files.write(folder.resolve("copy.aot"), bytes);
        Files.copy(Path.of(CACHE + ".stamp"), Path.of(copy + ".stamp"));
        var otherJar = Files.copy(JAR, folder.resolve("mini-broker.jar"), StandardCopyOption.COPY_ATTRIBUTES);
        var cache = new AotCache(copy, List.of(JAR));

        assertThat(cache.options()).isNotEmpty();
        assertThat(new AotCache(copy, List.of(otherJar)).options()).isEmpty();
        Files.write(copy, Arrays.copyOf(bytes, bytes.length / 2));
        assertThat(cache.options()).isEmpty();
        bytes[bytes.length / 2]++;
        Files.write(copy, bytes);
        assertThat(cache.options()).isEmpty();
    }

    @Test
    @DisplayName("isn't tried again after a failure, until the jar changes")
    void failure() throws IOException {
        var jar = Files.writeString(folder.resolve("a.jar"), "one");
        var cache = new AotCache(folder.resolve("a.aot"), List.of(jar));

        cache.make(Processes.java("-XX:+NoSuchOption"), "Main");

        assertThat(cache.options()).isEmpty();
        assertThat(cache.isCurrent()).isTrue();
        Files.writeString(jar, "another");
        assertThat(cache.isCurrent()).isFalse();
    }
}
