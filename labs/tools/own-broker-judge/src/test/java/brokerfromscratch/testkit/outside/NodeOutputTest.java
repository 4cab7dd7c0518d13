package brokerfromscratch.testkit.outside;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The output of a node")
class NodeOutputTest {
    private static final String FRAME = "\tat ownbroker.Log.read(Log.java:7)";

    @TempDir
    private Path folder;

    @Test
    @DisplayName("ends with the exception's own line, however deep its stack is, and its file has everything")
    void deepStack() {
        var text = "ready\njava.lang.StackOverflowError\n" + (FRAME + "\n").repeat(1024);

        assertThat(of(text).last(3)).containsExactly("java.lang.StackOverflowError", FRAME, FRAME);
        assertThat(folder.resolve("output.txt")).usingCharset(StandardCharsets.UTF_8).hasContent(text);
    }

    @Test
    @DisplayName("shows an exception with its cause, also if that needs more lines")
    void cause() {
        var output = of(String.join("\r\n", "ready", "Oops: outer", "\tat java.base/java.util.List.of(List.java:1)", FRAME,
            "Caused by: Oops: inner", FRAME, "\t... 3 more", "half a li"));

        assertThat(output.last(2)).containsExactly("Oops: outer", FRAME, "Caused by: Oops: inner", FRAME, "half a li");
    }

    private NodeOutput of(String text) {
        var output = new NodeOutput(folder.resolve("output.txt"));
        output.add(text.getBytes(StandardCharsets.UTF_8));
        return output;
    }
}
