package brokerfromscratch.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A jar with libraries inside")
class LicencesCheck {
    private static final String OURS = "(minibroker|brokerfromscratch|ownbroker|wordcount|workbook|META-INF)/.*";

    @ParameterizedTest
    @ValueSource(strings = {"mini-broker/target/mini-broker.jar", "solutions/31-38-own-broker/target/own-broker.jar",
        "labs/tools/lab-command/target/lab-command.jar", "labs/tools/registry-server/target/registry.jar",
        "labs/tools/web-console/target/lab-console.jar", "labs/tools/zookeeper-server/target/zookeeper.jar"})
    @DisplayName("has our licence, and names that of each library")
    void namesEachLibrary(String path) throws IOException {
        try (var jar = new ZipFile("../../../" + path)) {
            var named = text(jar, "THIRD-PARTY.txt").lines().map(line -> line.split(" ")[0].replace('.', '/') + "/").toList();
            var packages = jar.stream().map(ZipEntry::getName).filter(name -> name.endsWith(".class") && !name.matches(OURS))
                .map(name -> name.substring(0, name.lastIndexOf('/') + 1)).distinct();

            assertThat(text(jar, "LICENSE")).contains("Apache License");
            assertThat(packages).isNotEmpty().filteredOn(name -> named.stream().noneMatch(name::startsWith))
                .as("packages that are missing in mini-broker/src/main/licenses/THIRD-PARTY.txt").isEmpty();
        }
    }

    private static String text(ZipFile jar, String name) throws IOException {
        var entry = jar.getEntry("META-INF/broker-from-scratch/" + name);
        assertThat(entry).as(name).isNotNull();
        return new String(jar.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
    }
}
