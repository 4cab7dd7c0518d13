package brokerfromscratch.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import brokerfromscratch.lab.steps.LabFile;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.util.Elements;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** If two imports with a star bring the same name, nobody can use it. An import by name settles that, and the last one wins. */
@DisplayName("Each class and command that lab jshell imports has one meaning")
@Tag("long")
class ShellImportsTest {
    private static final Path ROOT = Path.of(System.getProperty("book.root"));
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?([\\w.]+)\\.(\\w+|\\*)");
    private static final List<String> DEFAULT_PACKAGES = List.of("java.lang", "java.io", "java.math", "java.net", "java.nio.file",
        "java.util", "java.util.concurrent", "java.util.function", "java.util.prefs", "java.util.regex", "java.util.stream");
    private static final Elements ELEMENTS =
        ((JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null, null, null, null)).getElements();

    /** @param owner a package, or the class of a static import */
    private record Import(String owner, String name) {
        boolean hasStar() {
            return name.equals("*");
        }

        /** Returns the names that this brings. That of a method includes the types of its parameters. */
        Stream<String> names() {
            return members().filter(member -> member.getModifiers().contains(Modifier.PUBLIC))
                .filter(member -> hasStar() || member.getSimpleName().contentEquals(name))
                .map(member -> member.getKind() == ElementKind.METHOD ? member.toString() : member.getSimpleName().toString());
        }

        private Stream<? extends Element> members() {
            var type = ELEMENTS.getTypeElement(owner);
            if (type != null) {
                return type.getEnclosedElements().stream().filter(member -> member.getModifiers().contains(Modifier.STATIC));
            }
            return Stream.ofNullable(ELEMENTS.getPackageElement(owner)).flatMap(each -> each.getEnclosedElements().stream());
        }
    }

    @Test
    @DisplayName("without a lab")
    void withoutLab() throws IOException {
        var owners = ownersByName(commonImports());

        assertThat(commonImports()).allSatisfy(each -> assertThat(each.names()).isNotEmpty());
        assertThat(ambiguous(owners)).isEmpty();
        assertThat(owners.get("Predicate")).containsExactly("java.util.function");
    }

    @TestFactory
    @DisplayName("with a lab, whose own classes come first")
    Stream<DynamicTest> withLab() throws IOException {
        return Sources.of(ROOT).course().chapters().stream().map(chapter -> ROOT.resolve("labs").resolve(chapter.folder()))
            .filter(lab -> Files.exists(lab.resolve("explore.jsh")) && Files.exists(lab.resolve("lab.yaml")))
            .map(lab -> dynamicTest(lab.getFileName().toString(), () -> check(lab)));
    }

    private static void check(Path lab) throws IOException {
        var own = new Import(LabFile.read(lab.resolve("lab.yaml")).packageName(), "*");
        var imports = commonImports();
        imports.add(own);
        if (Files.exists(lab.resolve("commands.jsh"))) {
            imports.addAll(importsIn(lab.resolve("commands.jsh")));
        }
        var owners = ownersByName(imports);

        assertThat(ambiguous(owners)).as("ambiguous in %s", lab.getFileName()).isEmpty();
        assertThat(own.names().filter(name -> !owners.get(name).contains(own.owner()))).as("hidden in %s", own.owner()).isEmpty();
    }

    private static List<Import> commonImports() throws IOException {
        var imports = new ArrayList<>(DEFAULT_PACKAGES.stream().map(name -> new Import(name, "*")).toList());
        imports.addAll(importsIn(ROOT.resolve("labs/tools/lab-testkit/src/main/jshell/verbs.jsh")));
        return imports;
    }

    private static List<Import> importsIn(Path script) throws IOException {
        return IMPORT.matcher(Files.readString(script)).results().map(line -> new Import(line.group(1), line.group(2))).toList();
    }

    private static Map<String, Set<String>> ownersByName(List<Import> imports) {
        var owners = new TreeMap<String, Set<String>>();
        imports.stream().filter(Import::hasStar).forEach(each ->
            each.names().forEach(name -> owners.computeIfAbsent(name, any -> new TreeSet<>()).add(each.owner())));
        imports.stream().filter(each -> !each.hasStar())
            .forEach(each -> each.names().forEach(name -> owners.put(name, Set.of(each.owner()))));
        return owners;
    }

    private static List<String> ambiguous(Map<String, Set<String>> owners) {
        return owners.entrySet().stream().filter(each -> each.getValue().size() > 1).map(String::valueOf).toList();
    }
}
