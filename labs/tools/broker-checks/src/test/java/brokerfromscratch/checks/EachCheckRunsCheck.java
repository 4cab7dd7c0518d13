package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** This module leaves the step checks to the layers. So a check that is in the wrong place would run nowhere, in silence. */
@DisplayName("The build runs")
class EachCheckRunsCheck {
    private static final Path ROOT = Path.of("../../..");

    @Test
    @DisplayName("the step checks of each lab, because its layer has the parent that runs them")
    void stepChecks() throws IOException {
        try (var folders = Files.list(ROOT.resolve("solutions"))) {
            assertThat(folders.filter(folder -> folder.getFileName().toString().matches("\\d\\d-\\D.*"))
                .map(layer -> layer.resolve("pom.xml")).filter(Files::exists)).isNotEmpty()
                .allSatisfy(pom -> assertThat(Files.readString(pom).contains("<artifactId>solutions<")).as("parent").isTrue());
        }
    }

    @Test
    @DisplayName("each check of this module, because its pom names those in other packages")
    void ownChecks() throws IOException {
        var poms = Files.readString(Path.of("pom.xml")) + Files.readString(ROOT.resolve("pom.xml"));
        try (var files = Files.walk(Path.of("src/test/java"))) {
            assertThat(files.filter(file -> file.toString().endsWith("Check.java")))
                .filteredOn(file -> !file.startsWith("src/test/java/brokerfromscratch/checks"))
                .allMatch(file -> poms.contains("**/" + file.getFileName())
                    || poms.contains("," + file.getParent().getFileName() + "/*Check.java"));
        }
    }
}
