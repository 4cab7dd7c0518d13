package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import brokerfromscratch.lab.Folders;
import brokerfromscratch.lab.LabException;
import brokerfromscratch.lab.marks.SourceLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A source")
class SourceLimitsTest {
    @TempDir
    private Path folder;

    @ParameterizedTest(name = "{0}{1}{2}{3}{4}")
    @CsvSource(delimiter = '|', textBlock = """
        'x = '  | (               | x  | )       | ;  | 240
        'x = '  | ''              | x  | ' + x'  | ;  | 240
        'x = '  | ~               | x  | ''      | ;  | 240
        'x = '  | 'x > 0 ? x : '  | x  | ''      | ;  | 240
        'x = '  | Math.abs(       | x  | )       | ;  | 47
        's = '  | ''              | s  | .trim() | ;  | 120
        ''      | 'if (x > 0) { } else ' | '{ }' | '' | '' | 240
        ''      | {               | '' | }       | '' | 240
        """)
    @DisplayName("compiles just below the limit of nesting, and is refused far beyond it")
    void nesting(String start, String before, String middle, String after, String end, int allowed) throws IOException {
        write("Deep", start + before.repeat(allowed) + middle + after.repeat(allowed) + end);
        SourceLimits.require(folder);
        assertThat(compileErrors()).isEmpty();

        for (var count : List.of(300, 15_000)) {
            write("Deep", start + before.repeat(count) + middle + after.repeat(count) + end);
            expectRefusal("Deep.java", "the limit is 250 levels");
        }
    }

    @Test
    @DisplayName("is refused if it is too large, alone or together with the others")
    void size() throws IOException {
        for (int i = 0; i < 7; i++) {
            write("Part" + i, " ".repeat(450_000 + i));
        }
        expectRefusal("Part6.java", "at most 3000 kB in all");

        write("Part2", " ".repeat(500_000));
        expectRefusal("Part2.java", "is 501 kB, but lab accepts at most 500 kB");
    }

    @Test
    @DisplayName("may have any number of brackets in a comment or a string")
    void text() throws IOException {
        write("Text", "s = \"" + "(".repeat(5_000) + "\"; /* " + "{".repeat(5_000) + " */");

        assertThat(compileErrors()).isEmpty();
    }

    private void expectRefusal(String file, String reason) {
        assertThatThrownBy(() -> SourceLimits.require(folder)).isInstanceOf(LabException.class).hasMessageStartingWith(file)
            .hasMessageContaining(reason);
        assertThat(compileErrors()).satisfiesExactly(place -> assertThat(place).contains(file),
            sentence -> assertThat(sentence).contains(reason));
    }

    private void write(String name, String statements) throws IOException {
        Folders.write(folder.resolve("src/" + name + ".java"),
            "class " + name + " { void m(int x, String s) {\n" + statements + "} }");
    }

    private List<String> compileErrors() {
        try (var compilation = new Compilation()) {
            var errors = compilation.compile(List.of(folder.resolve("src")), List.of(), folder.resolve("classes"));
            return errors.isEmpty() ? List.of() : CompileError.show(errors, folder);
        }
    }
}
