package brokerfromscratch.lab.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.Diagnostic;
import javax.tools.JavaFileObject;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A compiler error")
class CompileErrorTest {
    @AutoClose
    private static final Compilation COMPILATION = new Compilation();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @DisplayName("is not reported for what Java 25 allows")
    @ValueSource(strings = {"list.getLast()", "Math.clamp(1, 2, 3)", "new LinkedHashSet<>(list).getFirst()",
        "List.of(list).forEach(List::reversed)", "SequencedMap<String, String> map", "IO.println(1)", "list.forEach(_ -> {})",
        "switch (any) { case String text -> {} default -> {} }", "if (any instanceof Box(int size)) {}"})
    void java25(String statement) throws IOException {
        assertThat(compile(statement)).isEmpty();
    }

    @ParameterizedTest
    @DisplayName("suggests a misspelling if a name is unknown")
    @ValueSource(strings = {"list.getLats()", "new Box(1).getLast()", "var size = list.size"})
    void misspelled(String statement) throws IOException {
        assertThat(errorOf(statement)).contains("misspelled");
    }

    @ParameterizedTest
    @DisplayName("blames a stub for an unreachable line only if that stub is next to it")
    @CsvSource(delimiter = '|', textBlock = """
        return; throw new UnsupportedOperationException("Your turn: use")            | left over from the stub
        return; throw todo("walk")                                                   | left over from the stub
        throw new UnsupportedOperationException("Your turn: use"); /* mine */ return | new UnsupportedOperationException(...)`
        throw todo("walk"); list.clear()                                             | `throw todo(...)`
        if (any == null) { throw todo("walk"); } throw new Error(); list.clear()     | always return, throw or loop
        """)
    void unreachable(String statements, String advice) throws IOException {
        assertThat(errorOf(statements + "; } Error todo(String what) { return null")).contains("never reached", advice);
    }

    @ParameterizedTest
    @DisplayName("names a method outside its class, although javac blames the package line")
    @ValueSource(strings = {"class Box {\n}\nvoid use() {}", "class Box {\n}\nvoid use() {}\n}", "\n\nvoid use() {}"})
    void outsideClass(String code) throws IOException {
        var file = Files.writeString(folder.resolve("Box.java"), "package boxes;\n" + code + "\n");
        var errors = COMPILATION.compile(List.of(file), List.of(), folder.resolve("classes"));

        assertThat(String.join("\n", CompileError.show(errors, folder))).contains("Box.java:4", "use()", "outside any class");
    }

    private String errorOf(String statement) throws IOException {
        return String.join("\n", CompileError.show(compile(statement), folder));
    }

    private List<Diagnostic<? extends JavaFileObject>> compile(String statement) throws IOException {
        var sources = Files.createDirectory(folder.resolve("sources"));
        Files.writeString(sources.resolve("Box.java"),
            "import java.util.*; record Box(int size) { void use(List<String> list, Object any) { " + statement + "; } }");
        return COMPILATION.compile(List.of(sources), List.of(), folder.resolve("classes"));
    }
}
