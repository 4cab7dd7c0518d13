package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A coloured listing")
class ListingCacheTest {
    private final Problems problems = new Problems();

    @TempDir
    private Path target;

    @ParameterizedTest(name = "version {0}, {1}")
    @CsvSource({"1, int a, grün", "1, int b, blue", "2, int a, blue"})
    @DisplayName("is reused by the next build unless its source or the highlighter has changed")
    void reused(String version, String source, String expected) {
        cache("1").html("int a", any -> "grün");

        assertThat(cache(version).html(source, any -> "blue")).isEqualTo(expected);
    }

    @Test
    @DisplayName("is not reused if it caused a problem")
    void withProblem() {
        cache("1").html("int a", any -> {
            problems.add("README.md:3", "include file not found");
            return "broken";
        });

        assertThat(cache("1").html("int a", any -> "blue")).isEqualTo("blue");
    }

    private ListingCache cache(String version) {
        return new ListingCache(target.resolve("cache"), version, problems);
    }
}
