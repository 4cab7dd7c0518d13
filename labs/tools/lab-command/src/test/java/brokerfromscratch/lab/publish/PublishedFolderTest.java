package brokerfromscratch.lab.publish;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A published folder that is written again")
class PublishedFolderTest {
    @TempDir
    private Path root;
    @TempDir
    private Path aside;

    @Test
    @DisplayName("keeps the learner's files, and their text around the marks in its own encoding")
    void keepsOwn() throws IOException {
        Files.writeString(root.resolve("README.md"), "# Caf\u00e9", ISO_8859_1);
        Folders.write(root.resolve(".git/HEAD"), "main");
        Folders.write(root.resolve("pom.xml"), "mine");
        publish("A.java", "first");
        Files.writeString(root.resolve("README.md"), readme() + "Thanks!", ISO_8859_1);
        publish("A.java", "second");

        assertThat(readme()).startsWith("# Caf\u00e9\n").contains("second").doesNotContain("first").endsWith("Thanks!");
        assertThat(root.resolve(".git/HEAD")).usingCharset(UTF_8).hasContent("main");
        assertThat(root.resolve("pom.xml")).usingCharset(UTF_8).hasContent("mine");
    }

    @Test
    @DisplayName("has only the checked sources, and the older ones are saved")
    void renamed() throws IOException {
        publish("A.java", "first");
        publish("B.java", "second");

        assertThat(root.resolve("src").toFile().list()).containsExactly("B.java");
        assertThat(aside.resolve("src/A.java")).usingCharset(UTF_8).hasContent("first");
    }

    @Test
    @DisplayName("stays as it is if a source or the marked text was changed, or a source was added")
    void changed() throws IOException {
        publish("A.java", "first");
        Files.writeString(root.resolve("src/A.java"), "edited");
        Files.writeString(root.resolve("src/New.java"), "added");
        Files.writeString(root.resolve("README.md"), readme().replace("first", "great"));

        assertThatThrownBy(() -> publish("A.java", "second")).hasMessageContainingAll("src/A.java", "src/New.java", "README.md");
        assertThat(root.resolve("src/A.java")).usingCharset(UTF_8).hasContent("edited");
        assertThat(readme()).contains("great");
    }

    @Test
    @DisplayName("accepts an edit that is in the lab, too, and the line ends of Windows")
    void sameEdit() throws IOException {
        publish("A.java", "first");
        Files.writeString(root.resolve("src/A.java"), "second");
        Files.writeString(root.resolve("README.md"), readme().replace("\n", "\r\n"));
        publish("A.java", "second");

        assertThat(readme()).contains("second");
    }

    @Test
    @DisplayName("can be one of version 5")
    void sample() throws IOException {
        Folders.write(root.resolve("src/A.java"), "first");
        Folders.write(root.resolve(".published.json"), """
            {"files": {"src/A.java": "8b04d5e3-775d-398e-b845-5efc5ca404d5"}, "labs": ["02"], "schema": 1}""");

        assertThat(new PublishedFolder(root).labs()).containsExactly("02");
        publish("A.java", "second");
        assertThat(root.resolve("src/A.java")).usingCharset(UTF_8).hasContent("second");
    }

    private void publish(String name, String text) throws IOException {
        var folder = new PublishedFolder(root);
        folder.replace(List.of("src"), Map.of("src/" + name, text.getBytes(UTF_8)), aside);
        folder.offer("pom.xml", text.getBytes(UTF_8));
        folder.finish("Title", text, List.of("02"));
    }

    private String readme() throws IOException {
        return Files.readString(root.resolve("README.md"), ISO_8859_1);
    }
}
