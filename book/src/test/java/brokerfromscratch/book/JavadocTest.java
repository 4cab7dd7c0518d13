package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The Javadoc in the site")
@Tag("long")
class JavadocTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final Path JAVADOC = ROOT.resolve("book/target/site/javadoc");
    private static final Pattern NAME = Pattern.compile("`((?:minibroker|brokerfromscratch)\\.[\\w.]+)`");

    @Test
    @DisplayName("has a page for each type that the last release has promised")
    void types() throws IOException {
        var pages = Files.readAllLines(ROOT.resolve("labs/tools/lab-proofs/promised-signatures.txt")).stream()
            .filter(line -> !line.startsWith("labs/")).map(line -> line.split(" ")[0]).distinct()
            .map(type -> type.replace('.', '/').replace('$', '.') + ".html");

        assertThat(pages).isNotEmpty().filteredOn(page -> !Files.exists(JAVADOC.resolve(page)))
            .as("missing pages; did you build with -Djavadoc?").isEmpty();
    }

    @Test
    @DisplayName("has exactly the packages and classes that CONTRIBUTING.md promises")
    void nothingElse() throws IOException {
        var promised = Files.readAllLines(ROOT.resolve("CONTRIBUTING.md")).stream()
            .dropWhile(line -> !line.equals("## What is promised")).skip(1).takeWhile(line -> !line.startsWith("## "))
            .filter(line -> line.startsWith("|")).flatMap(row -> NAME.matcher(row).results()).map(name -> name.group(1)).toList();

        assertThat(documentedTypes()).map(type -> promised.contains(type) ? type : type.replaceFirst("\\.[A-Z].*", ""))
            .hasSameElementsAs(promised);
    }

    @Test
    @DisplayName("begins with the test broker and JShell, and then has the kit for authors")
    void order() throws IOException {
        assertThat(Html.text(Files.readString(JAVADOC.resolve("index.html"))))
            .containsSubsequence("TestCluster", "EmbeddedBroker", "BrokerConfig", "ShellCommands", "The kit for authors");
    }

    private static List<String> documentedTypes() throws IOException {
        try (var files = Files.walk(JAVADOC)) {
            return files.filter(file -> file.getFileName().toString().matches("[A-Z].*\\.html"))
                .map(file -> Sources.slashes(JAVADOC.relativize(file)).replaceFirst("\\.html$", "").replace('/', '.')).toList();
        }
    }
}
