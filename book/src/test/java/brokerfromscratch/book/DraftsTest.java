package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A build with drafts")
class DraftsTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root")).toAbsolutePath().normalize();
    private static final String CHAPTER = "chapters/31-own-topics.html";

    @TempDir
    private Path root;

    @Test
    @DisplayName("is what lab book gets from Maven, because the pom passes its option on to the generator")
    void optionIsPassedOn() throws Exception {
        var pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(ROOT.resolve("book/pom.xml").toFile());
        var arguments = XPathFactory.newInstance().newXPath()
            .evaluate("/project/build/plugins/plugin/executions/execution[id='site']/configuration/arguments", pom);

        assertThat(arguments.split("\\s+")).containsSubsequence("-Dbook.drafts=${book.drafts}", Site.class.getName());
    }

    /** Runs the real generator until its first report, in a folder of links to the repository. */
    @Test
    @Tag("long")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it creates symbolic links")
    @DisplayName("begins with the wanted chapter, whose text is that of the finished site, and leaves no stamp if it is stopped")
    void wantedFirst() throws IOException {
        for (var part : List.of("book", "labs", "mini-broker", "slides", "solutions", "README.md", "CONTRIBUTING.md")) {
            Files.createSymbolicLink(root.resolve(part), ROOT.resolve(part));
        }
        Folders.write(root.resolve("target/wanted-page.txt"), CHAPTER);
        Folders.write(root.resolve("target/lab/book.stamp"), "of an earlier build");

        assertThat(firstReport()).startsWith("[site] 1 of ");

        assertThat(chapterIn(root.resolve("target/drafts"))).isEqualTo(chapterIn(ROOT.resolve("book/target/site")));
        assertThat(root.resolve("target/drafts/theme/playground.js"))
            .hasSameBinaryContentAs(ROOT.resolve("book/target/site/theme/playground.js"));
        assertThat(root.resolve("target/lab/book.stamp")).doesNotExist();
    }

    private String firstReport() throws IOException {
        var generator = new ProcessBuilder(Processes.java("-Dbook.drafts=true", "-Djava.awt.headless=true",
            "-cp", System.getProperty("java.class.path"), Site.class.getName(), root.toString(),
            root.resolve("target").toString())).redirectErrorStream(true).start();
        try {
            return generator.inputReader(StandardCharsets.UTF_8).lines().peek(System.out::println)
                .filter(line -> line.startsWith("[site]")).findFirst().orElseThrow();
        } finally {
            Processes.kill(generator);
        }
    }

    private static String chapterIn(Path folder) throws IOException {
        return Files.readString(folder.resolve(CHAPTER)).split("</?article>")[1];
    }
}
