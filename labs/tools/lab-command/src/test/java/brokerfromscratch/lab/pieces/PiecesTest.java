package brokerfromscratch.lab.pieces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.marks.MarkedLayer;
import brokerfromscratch.lab.marks.OwnBrokerSource;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The pieces of a program")
class PiecesTest {
    private static final Path OURS = Path.of("../../../solutions/31-38-own-broker");
    private static final String SOURCE = """
        package ownbroker;

        import java.util.Set;

        class Names {
            Set<String> names;

            /** Counts them, as a List would. */
            int size() {
                return names.size();
            }
        }
        """;
    private static final String PIECES = """
        1:
          - {name: names, file: Names.java, imports: [java.util.List]}
        2:
          - {name: size, file: Names.java, from: "int size("}
          - name: set
            file: Names.java
            from: "Set<"
            replaces: |
              List<String> names;
        """;

    private static final String TASK = """
        1:
          - {name: names, file: Names.java}
          - {name: size, file: Names.java, from: "int size(", task: true, test: SizeTest,
             alternative: "var all = names;\\nreturn all.size();"}
        """;

    @TempDir
    private Path module;

    @Test
    @DisplayName("give the program after each step, with the imports that it needs")
    void programs() throws IOException {
        var pieces = read(SOURCE, PIECES);

        assertThat(pieces.programAfter(31, 0)).isEmpty();
        assertThat(pieces.programAfter(31, 1)).containsEntry("ownbroker/Names.java",
            "package ownbroker;\n\nimport java.util.List;\n\nclass Names {\n    List<String> names;\n}\n");
        assertThat(pieces.programAfter(31, 2)).containsEntry("ownbroker/Names.java", SOURCE);
        assertThat(pieces.all()).filteredOn(Piece::runs).extracting(Piece::name).containsExactly("names", "set");
    }

    @Test
    @DisplayName("have the lines and imports that they add and remove")
    void changes() throws IOException {
        var piece = read(SOURCE, PIECES).named(31, "set");

        assertThat(piece.above()).containsExactly("class Names {");
        assertThat(piece.removed()).containsExactly("    List<String> names;");
        assertThat(piece.added()).containsExactly("    Set<String> names;");
        assertThat(piece.removedImports()).containsExactly("import java.util.List;");
        assertThat(piece.addedImports()).containsExactly("import java.util.Set;");
    }

    @Test
    @DisplayName("are the same with the line ends of Windows")
    void lineEnds() throws IOException {
        assertThat(read(SOURCE.replace("\n", "\r\n"), PIECES.replace("\n", "\r\n"))).isEqualTo(read(SOURCE, PIECES));
    }

    @Test
    @DisplayName("keep a task's stub or other answer through the later pieces")
    void tasks() throws IOException {
        var source = SOURCE.replace("    }\n", "    }\n\n    int later;\n");
        var pieces = read(source, TASK + "2: [{name: later, file: Names.java, from: later}]");
        var other = pieces.withAlternatives();

        assertThat(pieces.withStubs().programAfter(31, 2).values()).containsExactly(
            source.replace("return names.size()", "// TODO: write this method. Its test is SizeTest.\n"
                + "        throw new UnsupportedOperationException(\"Your turn: size\")"));
        assertThat(other.named(31, "size").added()).endsWith("        var all = names;", "        return all.size();", "    }");
        assertThat(other.named(31, "later").before()).isEqualTo(other.named(31, "size").after());
    }

    @Test
    @DisplayName("are rejected if one edits the reader's answer to a task")
    void editedTask() {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> read(SOURCE, TASK + "2: [{name: fix, file: Names.java, from: return, replaces: return 0;}]"))
            .withMessageContaining("piece fix: it edits size");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {name: a, file: Names.java, from: absent}          | piece a: one line must contain "absent", but 0 do
        {name: a, file: Names.java, from: size}            | piece a: one line must contain "size", but 2 do
        {name: a, file: Names.java, from: return, to: Set} | piece a: no later line contains "Set"
        {name: a, file: Names.java, from: Set, lines: 99}  | piece a: it cannot have 99 lines
        {name: a, file: Names.java, form: Set}             | the known fields are
        {name: a, file: Other.java}                        | piece a: there is no Other.java
        {name: a, file: Names.java, task: true}            | a task must add exactly one method
        {name: a, file: Names.java, from: int, task: true} | a second correct answer
        {name: a, file: Names.java, from: int, task: true, alternative: b} | the class of its quick tests
        {name: a}, {name: a}                               | a name of its own, but one has 'a'
        {file: Names.java}                                 | needs a name
        a text                                             | a list of pieces for each step
        """)
    @DisplayName("are rejected with the place and the reason if one does not fit")
    void errors(String pieces, String reason) {
        assertThatIllegalArgumentException().isThrownBy(() -> read(SOURCE, "1: [" + pieces + "]"))
            .withMessageContainingAll("31.yaml", reason);
    }

    @Test
    @DisplayName("lead from the empty Main to exactly the finished source of our broker")
    void ourBroker() {
        var pieces = Pieces.read(OURS);
        var sources = OURS.resolve("src/main/java");

        assertThat(pieces.programAfter(31, 0)).isEqualTo(OwnBrokerSource.EMPTY.files());
        assertThat(pieces.programAfter(38, 3)).hasSameSizeAs(MarkedLayer.sourceFiles(sources))
            .allSatisfy((name, text) -> assertThat(sources.resolve(name)).usingCharset(UTF_8).hasContent(text));
    }

    @Test
    @DisplayName("name in each stub of our broker the class that tests it")
    void ourTests() {
        var tests = OURS.resolve("../../labs/31-38-own-broker/src/test/java/ownbroker/checks/rules");

        assertThat(Pieces.read(OURS).tasks()).allSatisfy(task ->
            assertThat(tests.resolve(task.task().test() + ".java")).content(UTF_8).contains("@Tag(\"" + task.id() + "\")"));
    }

    private Pieces read(String source, String pieces) throws IOException {
        Folders.write(module.resolve("src/main/java/ownbroker/Names.java"), source);
        Folders.write(module.resolve("pieces/31.yaml"), pieces);
        return Pieces.read(module);
    }
}
