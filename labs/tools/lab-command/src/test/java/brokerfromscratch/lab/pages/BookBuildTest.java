package brokerfromscratch.lab.pages;

import static org.assertj.core.api.Assertions.assertThat;

import brokerfromscratch.brokers.machine.Processes;
import brokerfromscratch.brokers.machine.Stamp;
import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.Repository;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Maven is a script that writes one draft if it is asked for drafts, as the book's generator does. Then it waits until the test
 * sends it an exit code through a named pipe.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "it uses a shell script and a named pipe")
@DisplayName("lab book, during a build")
class BookBuildTest {
    private static final String MAVEN = """
        #!/bin/sh
        mkdir -p book/target/drafts book/target/site
        mkfifo exit-code
        case " $* " in
            *' -Dbook.drafts '*) printf draft > "book/target/drafts/$(cat book/target/wanted-page.txt)" ;;
        esac
        printf finished > book/target/site/index.html
        printf chapter > book/target/site/chapter.html
        printf index > book/target/site/search-index.js
        echo '[site] 1 of 2 pages'
        read -r code < exit-code
        exit "$code"
        """;

    @TempDir
    private Path root;

    private final List<Process> started = new ArrayList<>();
    private Process lab;
    private String url;

    @BeforeEach
    void openFirstPage() throws IOException {
        Folders.write(root.resolve("book/target/drafts/outdated.html"), "");
        var repository = new Repository(root);
        Folders.write(repository.testkitJar(), "");
        Folders.write(repository.listOfJars(), "library.jar");
        Folders.write(repository.testkitJar().resolveSibling("library.jar"), "");
        assertThat(Files.writeString(root.resolve("mvn"), MAVEN).toFile().setExecutable(true)).isTrue();
        lab = start();
        url = restOfLine(lab, "Open in a browser: ");
    }

    @AfterEach
    void stop() {
        started.forEach(Processes::kill);
    }

    @Test
    @DisplayName("shows a draft and the progress, and then the finished site, for which a second command has waited")
    void finished() throws IOException {
        assertThat(page(url)).as("the first page, during the build").isEqualTo("draft");
        assertThat(restOfLine(lab, "  ")).isEqualTo("1 of 2 pages");
        assertThat(root.resolve("book/target/drafts/outdated.html")).doesNotExist();
        var second = start();
        restOfLine(second, "Another terminal is building");

        Files.writeString(root.resolve("exit-code"), "0");

        assertThat(page(restOfLine(second, "Open in a browser: ") + "chapter.html")).as("a page of the finished book")
            .isEqualTo("chapter");
        assertThat(page(url + "search-index.js")).isEqualTo("index");
        assertThat(page(url)).isEqualTo("finished");
    }

    @Test
    @Tag("long")
    @DisplayName("exits if the build fails, and doesn't count the site as built")
    void failed() throws Exception {
        Files.writeString(root.resolve("exit-code"), "1");

        assertThat(lab.waitFor()).isEqualTo(1);
        assertThat(Stamp.ofPages(root, "book").isCurrent()).isFalse();
    }

    @Test
    @Tag("long")
    @DisplayName("ends Maven if it is stopped, and doesn't count the site as built")
    void stopped() throws Exception {
        var maven = lab.children().findFirst().orElseThrow();

        lab.toHandle().destroy();
        lab.waitFor();

        assertThat(maven.isAlive()).isFalse();
        assertThat(Stamp.ofPages(root, "book").isCurrent()).isFalse();
    }

    private Process start() throws IOException {
        var builder = new ProcessBuilder(Processes.java("-Dlab.root=" + root, "-cp", System.getProperty("java.class.path"),
            "brokerfromscratch.lab.main.Lab", "book", "--port", "0")).redirectErrorStream(true);
        builder.environment().merge("PATH", root + ":", (path, first) -> first + path);
        var process = builder.start();
        started.add(process);
        return process;
    }

    private static String restOfLine(Process process, String beginning) {
        return process.inputReader(StandardCharsets.UTF_8).lines().peek(System.out::println)
            .filter(line -> line.startsWith(beginning)).findFirst().orElseThrow().substring(beginning.length());
    }

    private static String page(String address) throws IOException {
        var connection = (HttpURLConnection) URI.create(address).toURL().openConnection();
        if (connection.getResponseCode() != HttpURLConnection.HTTP_OK) {
            return "HTTP status " + connection.getResponseCode();
        }
        try (var content = connection.getInputStream()) {
            return new String(content.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
