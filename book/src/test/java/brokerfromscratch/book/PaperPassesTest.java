package brokerfromscratch.book;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A real pass takes minutes, so these only print a line or return page numbers. */
@DisplayName("The build of the PDFs")
class PaperPassesTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream progress = new PrintStream(output, true, UTF_8);

    @Test
    @DisplayName("names each volume and pass before it begins, in a line that lab book shows")
    void announced() throws IOException {
        Paper.Pass pass = pages -> {
            progress.println("working");
            return pages;
        };

        Paper.runPasses(Volume.THIN, pass, progress);
        Paper.runPasses(Volume.LARGE, pass, progress);

        assertThat(output.toString(UTF_8).lines()).containsExactly(
            "[site] volume 1, pass 1 of 2", "working",
            "[site] volume 1, pass 2 of 2", "working",
            "[site] volume 2, pass 1 of 1", "working");
    }

    @Test
    @DisplayName("accepts volume 1 only if printing the page numbers has moved no section")
    void moved() throws IOException {
        assertThat(Paper.runPasses(Volume.THIN, pages -> Map.of("hints", 7), progress)).isTrue();
        assertThat(Paper.runPasses(Volume.THIN, pages -> Map.of("hints", pages.isEmpty() ? 7 : 8), progress)).isFalse();
    }
}
