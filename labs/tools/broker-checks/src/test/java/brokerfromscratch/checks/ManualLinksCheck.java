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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The build of the site finds dead links and anchors. This checks what else a reader in the repository needs. */
@DisplayName("A page of the manual")
class ManualLinksCheck {
    private static final Path ROOT = Path.of("../../..").toAbsolutePath().normalize();
    private static final List<String> FOLDERS = List.of("", "book", "book/pictures", "book/src", "labs", "labs/tools",
        "labs/tools/lab-command", "labs/tools/incidents", "labs/tools/registry-server", "labs/tools/web-console",
        "labs/tools/kafka-tests", "mini-broker", "mini-broker/bench", "mini-broker/deploy", "mini-broker/deploy/kind");
    /** A relative link in Markdown or AsciiDoc. Its group is the file. */
    private static final Pattern LINK = Pattern.compile("(?:]\\(|(?<!`)link:)([\\w./-]*)(?:#[\\w-]+)?[)\\[]");
    private static final Pattern PATH =
        Pattern.compile("(?<![\\w./-])(?:book|labs|mini-broker|slides|solutions)/[\\w./*-]*[\\w*]");
    private static final Pattern NOT_IN_THE_REPOSITORY = Pattern.compile("NN|PACKAGE|\\*|/target");

    static List<Path> pages() throws IOException {
        var pages = new ArrayList<Path>();
        for (var folder : FOLDERS) {
            try (var files = Files.newDirectoryStream(ROOT.resolve(folder), "{*.md,README.adoc}")) {
                files.forEach(pages::add);
            }
        }
        return pages;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("pages")
    @DisplayName("names only paths that exist")
    void paths(Path page) throws IOException {
        var missing = PATH.matcher(Files.readString(page)).results().map(path -> path.group())
            .filter(path -> !NOT_IN_THE_REPOSITORY.matcher(path).find() && !Files.exists(ROOT.resolve(path)));

        assertThat(missing).isEmpty();
    }

    @Test
    @DisplayName("is at most two links away from the README")
    void reachable() throws IOException {
        var reached = new ArrayList<Path>();
        for (var page : linkedFrom(ROOT.resolve("README.md"))) {
            reached.add(page);
            reached.addAll(linkedFrom(page));
        }

        assertThat(pages()).isSubsetOf(reached);
    }

    private static List<Path> linkedFrom(Path page) throws IOException {
        return LINK.matcher(Files.readString(page)).results().map(link -> link.group(1))
            .filter(file -> file.endsWith(".md") || file.endsWith(".adoc"))
            .map(file -> page.resolveSibling(file).normalize()).toList();
    }
}
