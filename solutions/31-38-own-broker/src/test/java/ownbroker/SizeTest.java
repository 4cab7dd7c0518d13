package ownbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The small broker")
class SizeTest {
    /** The broker must stay readable in one evening. The room below this limit is for corrections only. */
    private static final int MAX_LINES_OF_CODE = 1_720;
    private static final Pattern NO_CODE = Pattern.compile("\\s*((//|/\\*|\\*|import |package ).*)?");

    @Test
    @DisplayName("stays within its limit of lines, not counting comments, imports and empty lines")
    void linesOfCode() throws IOException {
        var count = 0L;
        try (var files = Files.walk(Path.of("src/main/java"))) {
            for (var file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
                count += Files.readAllLines(file).stream().filter(NO_CODE.asMatchPredicate().negate()).count();
            }
        }

        assertThat(count).as("lines of code; see labs/MAKING-A-LAB.md").isPositive().isLessThanOrEqualTo(MAX_LINES_OF_CODE);
    }
}
