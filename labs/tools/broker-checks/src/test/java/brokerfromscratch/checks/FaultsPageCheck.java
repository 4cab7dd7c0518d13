package brokerfromscratch.checks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A table of answers is worth as much as the tests behind it. */
@DisplayName("FAULTS.md")
class FaultsPageCheck {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
    private static final String HEADER = "| Fault | What happens | Test |";
    private static final Pattern CLASS_NAME = Pattern.compile("`(\\w+)`");
    private static final Pattern TEST = Pattern.compile("^\\s*@(Test|ParameterizedTest)\\b", Pattern.MULTILINE);

    @Test
    @DisplayName("names a test class in each row, and each of these classes exists and has tests")
    void testsExist() throws IOException {
        var sources = testSources();
        var rows = Files.readAllLines(ROOT.resolve("mini-broker/FAULTS.md")).stream()
                .filter(line -> line.startsWith("|") && !line.startsWith("|---") && !line.equals(HEADER)).toList();
        assertThat(rows).as("rows").hasSizeGreaterThan(30);
        for (var row : rows) {
            var cells = row.split("\\|");
            var names = CLASS_NAME.matcher(cells[cells.length - 1]).results().map(name -> name.group(1)).toList();
            assertThat(names).as("the test classes in %s", row).isNotEmpty();
            for (var name : names) {
                var source = sources.stream().filter(file -> file.endsWith(name + ".java")).findFirst()
                        .orElseThrow(() -> new AssertionError("there is no test class " + name));
                assertThat(TEST.matcher(Files.readString(source)).find()).as("%s has tests", name).isTrue();
            }
        }
    }

    private static List<Path> testSources() throws IOException {
        var modules = new ArrayList<>(List.of(ROOT.resolve("mini-broker"), ROOT.resolve("labs/tools/broker-checks"),
                ROOT.resolve("labs/tools/simulator")));
        try (var layers = Files.list(ROOT.resolve("solutions"))) {
            modules.addAll(layers.sorted().toList());
        }
        var sources = new ArrayList<Path>();
        for (var folder : modules.stream().map(module -> module.resolve("src/test/java")).filter(Files::isDirectory).toList()) {
            try (var files = Files.walk(folder)) {
                sources.addAll(files.toList());
            }
        }
        return sources;
    }
}
