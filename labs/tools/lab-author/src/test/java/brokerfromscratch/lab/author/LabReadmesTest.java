package brokerfromscratch.lab.author;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import brokerfromscratch.lab.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Only the long command compares the starters and their signatures, because they must be compiled first. */
@DisplayName("The README.adoc of each lab")
class LabReadmesTest {
    private static final Repository REPOSITORY = new Repository(Path.of("../../..").toAbsolutePath().normalize());

    @TestFactory
    @DisplayName("has today's steps of its chapter")
    Stream<DynamicTest> isCurrent() {
        return LabPlaces.of(REPOSITORY, List.of()).stream().map(places -> dynamicTest(places.lab().folder(), () ->
            assertThat(places.readme())
                .as("%s is stale; run: ./lab author starters %s", places.inRepository(places.readme()), places.lab().lab())
                .usingCharset(UTF_8).hasContent(ReadmeText.of(places))));
    }
}
