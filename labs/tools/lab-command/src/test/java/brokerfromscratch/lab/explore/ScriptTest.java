package brokerfromscratch.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.LabException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.prefs.Preferences;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A script for JShell")
class ScriptTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    @Test
    @Tag("long")
    @DisplayName("is played line by line, and shown as if somebody had typed it")
    void played() throws Exception {
        assertThat(play("int x = 3\n// a comment\nSystem.out.println(\"|  Error: said by the script, \" + x)\n"
            + "int y =\n\t'\t'")).isTrue();
        assertThat(text()).contains("x ==> 3", "|  Error: said by the script, 3", "y ==> 9");
    }

    @Test
    @Tag("long")
    @DisplayName("has failed if one of its lines was refused, or threw")
    void failed() throws Exception {
        assertThat(play("int x = \"three\"\n")).isFalse();
        assertThat(play("int y = 1 / 0\n")).isFalse();
    }

    @Test
    @Tag("long")
    @DisplayName("has failed if an open brace swallows its last lines, but not if they follow /exit")
    void incomplete() throws Exception {
        assertThat(play("// a comment\nif (true) {\n\nint x = 3;\n")).isFalse();
        assertThat(text()).contains("script.jsh:2: ");
        assertThat(play("/exit (1 -\n1)\nif (true) {\n")).isTrue();
    }

    @Test
    @Tag("long")
    @DisplayName("can have a line that wouldn't fit into the user's own history")
    void longLine() throws Exception {
        assertThat(play("int size = \"" + "x".repeat(Preferences.MAX_VALUE_LENGTH) + "\".length()\n")).isTrue();
        assertThat(text()).contains("size ==> 8192");
    }

    @Test
    @DisplayName("is refused if it is larger than a megabyte")
    void tooLarge() {
        assertThatThrownBy(() -> play(" ".repeat((1 << 20) + 1))).isInstanceOf(LabException.class)
            .hasMessageContaining("at most 1 MB");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1252"})
    @DisplayName("is typed alike in any encoding, with tabs, with Windows' line ends, and without the last one")
    void saved(String encoding) throws Exception {
        var file = new ByteArrayInputStream("var a =\r\n\t\"caf\u00e9\t\"".getBytes(encoding));

        assertThat(new ScriptKeys("script.jsh", file)).hasBinaryContent(
            "var a =\n    \"caf\u00e9\\u0009\"\n".getBytes(StandardCharsets.UTF_8));
    }

    @Test
    @Timeout(30)
    @DisplayName("is typed line by line while its pipe is still open")
    void openPipe() throws Exception {
        try (var pipe = new PipedOutputStream(); var keys = new ScriptKeys("the input", new PipedInputStream(pipe))) {
            pipe.write("1 + 1\n".getBytes(StandardCharsets.UTF_8));

            assertThat(keys.read(new byte[100])).isEqualTo(6);
        }
    }

    private boolean play(String lines) throws Exception {
        var script = new Script("script.jsh", new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)));
        return script.play(new PrintStream(said, true, StandardCharsets.UTF_8), List.of("--no-startup")) == 0;
    }

    private String text() {
        return said.toString(StandardCharsets.UTF_8);
    }
}
